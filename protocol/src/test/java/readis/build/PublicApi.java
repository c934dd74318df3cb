package readis.build;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A type's public API, one line per member, in the format of `released/api.txt`: the JVM's type name,
/// `type#method(parameters) result`, `type#new(parameters)`, `type#field type`.
public final class PublicApi {

    private PublicApi() {
    }

    /// The lines of `released` that the class path no longer offers.
    public static List<String> missing(List<String> released) {
        Set<String> offered = released.stream().filter(line -> !line.contains("#")).flatMap(PublicApi::of)
                .collect(Collectors.toSet());
        return released.stream().filter(line -> !offered.contains(line)).toList();
    }

    /// The type itself and its public members. Nothing when there is no such type.
    private static Stream<String> of(String type) {
        try {
            return of(Class.forName(type, false, PublicApi.class.getClassLoader()));
        } catch (ClassNotFoundException gone) {
            return Stream.empty();
        }
    }

    private static Stream<String> of(Class<?> type) {
        Stream<String> constructors = Arrays.stream(type.getConstructors())
                .map(each -> "new" + parameters(each.getParameterTypes()));
        Stream<String> methods = Arrays.stream(type.getMethods()).filter(each -> !each.isSynthetic()).map(PublicApi::line);
        Stream<String> fields = Arrays.stream(type.getFields())
                .map(each -> each.getName() + " " + kind(each.getModifiers()) + each.getType().getName());
        Stream<String> members = Stream.of(constructors, methods, fields).flatMap(lines -> lines);
        return Stream.concat(Stream.of(type.getName()), members.map(member -> type.getName() + "#" + member));
    }

    private static String line(Method method) {
        return method.getName() + parameters(method.getParameterTypes()) + " " + kind(method.getModifiers())
                + method.getReturnType().getName();
    }

    private static String kind(int modifiers) {
        return Modifier.isStatic(modifiers) ? "static " : "";
    }

    private static String parameters(Class<?>[] types) {
        return Arrays.stream(types).map(Class::getName).collect(Collectors.joining(",", "(", ")"));
    }
}
