package readis.testing.spring;

import java.lang.reflect.Field;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.mockito.Mockito;
import org.springframework.aop.TargetSource;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.target.AbstractBeanFactoryBasedTargetSource;
import org.springframework.aop.target.SingletonTargetSource;
import org.springframework.core.ResolvableType;
import org.springframework.util.ClassUtils;

/// Finds the Redis clients in a bean. A connection factory need not be a bean itself, so the search follows the fields that
/// have a client's type or one of Spring Data Redis, such as a template, also inside collections.
final class ClientSearch {

    static final String SPRING_DATA_REDIS = "org.springframework.data.redis.";

    private static final boolean HAS_MOCKITO =
            ClassUtils.isPresent("org.mockito.Mockito", ClientSearch.class.getClassLoader());

    private final List<AddressReader> readers;

    ClientSearch(List<AddressReader> readers) {
        this.readers = readers;
    }

    /// Leaves out what opens no connection of its own: mocks, and proxies and wrappers for other objects that are checked.
    List<Object> clientsIn(Object bean) {
        Set<Object> reachable = Collections.newSetFromMap(new IdentityHashMap<>());
        collect(bean, reachable);
        return reachable.stream().filter(found -> isClient(found.getClass()) && !isProxy(found) && !isWrapper(found))
                .filter(found -> !isMock(found)).toList();
    }

    private void collect(Object object, Set<Object> reachable) {
        if (object != null && reachable.add(object)) {
            parts(object).forEach(part -> collect(part, reachable));
        }
    }

    /// Only the JDK's collections are iterated: others may load their elements from a database, or from Redis.
    private Stream<?> parts(Object object) {
        boolean isOfJdk = object.getClass().getName().startsWith("java.util.");
        return switch (object) {
            case Map<?, ?> map when isOfJdk -> relevant(map.values());
            case Collection<?> collection when isOfJdk -> relevant(collection);
            case Advised proxy when proxy.getTargetSource() instanceof SingletonTargetSource source ->
                    Stream.of(source.getTarget());
            default -> AddressReader.fieldValues(object, this::isRelevant).stream();
        };
    }

    private Stream<?> relevant(Collection<?> elements) {
        return Stream.of(elements.toArray()).filter(element -> element != null && isRelevant(element.getClass()));
    }

    /// Spring Data Redis's own collections hold no factories, and its threads may be changing them.
    private boolean isRelevant(Field field) {
        boolean isCollection = Map.class.isAssignableFrom(field.getType())
                || Collection.class.isAssignableFrom(field.getType());
        boolean isOfSpringData = field.getDeclaringClass().getName().startsWith(SPRING_DATA_REDIS);
        return isRelevant(field.getType()) || (isCollection && !isOfSpringData && hasRelevantElements(field));
    }

    private boolean hasRelevantElements(Field collection) {
        try {
            return Stream.of(ResolvableType.forField(collection).resolveGenerics(Object.class)).anyMatch(this::isRelevant);
        } catch (TypeNotPresentException ofAnOptionalLibrary) {
            return false;
        }
    }

    private boolean isRelevant(Class<?> type) {
        return type.getName().startsWith(SPRING_DATA_REDIS) || isClient(type);
    }

    private boolean isClient(Class<?> type) {
        return readers.stream().anyMatch(reader -> reader.isClient(type));
    }

    /// A spy calls the real methods, so it does not count. Mockito is asked only about objects without state of their own,
    /// because its first use attaches an agent to the JVM.
    private static boolean isMock(Object client) {
        boolean hasState = !AddressReader.fieldValues(client, field -> !field.getType().isPrimitive()
                && !field.getDeclaringClass().getName().contains("$MockitoMock$")).isEmpty();
        return HAS_MOCKITO && !hasState && Mockito.mockingDetails(client).isMock()
                && !Mockito.mockingDetails(client).isSpy();
    }

    /// Redisson's connection factory connects through a client or a configuration in its fields. The search reaches that.
    private boolean isWrapper(Object client) {
        return !AddressReader.fieldValues(client, field -> isClient(field.getType())
                && field.getDeclaringClass().getName().startsWith("org.redisson.spring.")).isEmpty();
    }

    /// Whether it stands for a fixed target, which the search has reached, or for a bean: a scoped or a `@Lazy` one.
    private static boolean isProxy(Object client) {
        if (!(client instanceof Advised proxy)) {
            return false;
        }
        TargetSource source = proxy.getTargetSource();
        return source instanceof SingletonTargetSource || source instanceof AbstractBeanFactoryBasedTargetSource
                || source.getClass().getName().startsWith("org.springframework.context.annotation.");
    }
}
