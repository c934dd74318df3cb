package readis.site.recording;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Objects;
import java.util.stream.Stream;

/// Reads an object's instance fields by reflection, including private and inherited ones.
final class Fields {

    private Fields() {
    }

    static Stream<Field> of(Object owner) {
        return Stream.<Class<?>>iterate(owner.getClass(), Objects::nonNull, Class::getSuperclass)
                .flatMap(type -> Stream.of(type.getDeclaredFields()))
                .filter(field -> !Modifier.isStatic(field.getModifiers()));
    }

    static Object read(Object owner, String name) {
        return read(owner, of(owner).filter(field -> field.getName().equals(name)).findFirst().orElseThrow());
    }

    static Object read(Object owner, Field field) {
        try {
            field.setAccessible(true);
            return field.get(owner);
        } catch (IllegalAccessException refused) {
            throw new IllegalStateException(refused);
        }
    }
}
