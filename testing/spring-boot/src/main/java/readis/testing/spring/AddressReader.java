package readis.testing.spring;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.springframework.util.ReflectionUtils;

/// Reads the addresses that the clients of one library connect to, without connecting.
///
/// It reads fields, because getters are missing: for a cache manager's factory, for Lettuce's static master with replicas,
/// and for the mode of a Redisson configuration.
interface AddressReader {

    /// Whether objects of this type connect to Redis, and so have to be checked.
    boolean isClient(Class<?> type);

    /// Each as `host:port`, or as the path of a Unix socket. Empty if this reader cannot determine them.
    Optional<List<String>> addresses(Object client);

    /// The database that the client selects. Empty if this reader cannot determine it.
    Optional<Integer> database(Object client);

    /// The values of the readable instance fields of `object` that are `wanted` and not null.
    static List<Object> fieldValues(Object object, Predicate<Field> wanted) {
        List<Object> values = new ArrayList<>();
        ReflectionUtils.doWithFields(object.getClass(),
                field -> Optional.ofNullable(ReflectionUtils.getField(field, object)).ifPresent(values::add),
                field -> !Modifier.isStatic(field.getModifiers()) && wanted.test(field) && field.trySetAccessible());
        return values;
    }
}
