package readis.testing.spring;

import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;
import readis.testing.TestCluster;
import readis.testing.TestRedis;

/// Fails the creation of a bean that has a Redis client for anything but a test server, so that a test cannot write to a
/// real Redis. It fails closed: a client whose address cannot be read is refused too.
///
/// The check precedes the bean's initialization, and is repeated for clients that were created in it.
final class ClientCheck implements BeanPostProcessor, SmartInitializingSingleton {

    /// The property that lists further servers, as `host:port`.
    private static final String ALLOWED_SERVERS = "readis.testing.allowed-servers";
    /// The property that lists the beans whose clients may have unknown addresses.
    private static final String ALLOWED_BEANS = "readis.testing.allowed-beans";

    private static final String ADVICE = "Build its client from the spring.data.redis properties, or set your own properties"
            + " to ${spring.data.redis.host} and ${spring.data.redis.port} in the test.";

    private final ConfigurableListableBeanFactory beans;
    private final Environment environment;
    private final List<AddressReader> readers = availableReaders();
    private final ClientSearch search = new ClientSearch(readers);
    /// Other beans may hold the clients of allowed beans.
    private final Set<Object> allowedClients =
            Collections.synchronizedSet(Collections.newSetFromMap(new IdentityHashMap<>()));
    private final Set<Integer> databases = ConcurrentHashMap.newKeySet();

    ClientCheck(ConfigurableListableBeanFactory beans, Environment environment) {
        this.beans = beans;
        this.environment = environment;
    }

    private static List<AddressReader> availableReaders() {
        List<AddressReader> available = new ArrayList<>();
        ClassLoader loader = ClientCheck.class.getClassLoader();
        if (hasSpringData(loader)) {
            available.add(new SpringDataAddresses());
        }
        if (ClassUtils.isPresent("org.redisson.config.Config", loader)) {
            available.add(new RedissonAddresses());
        }
        return available;
    }

    @Override
    public Object postProcessBeforeInitialization(Object bean, String name) {
        check(bean, name, ADVICE);
        return bean;
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        return postProcessBeforeInitialization(bean, name);
    }

    /// Post-processors do not see the beans that were created before them, nor objects that were registered ready-made.
    @Override
    public void afterSingletonsInstantiated() {
        for (String name : beans.getSingletonNames()) {
            check(beans.getSingleton(name), name, ADVICE);
        }
    }

    /// Throws unless every client in `bean` is allowed.
    ///
    /// @param advice how to direct a client to the test's server
    void check(Object bean, String name, String advice) {
        for (Object client : search.clientsIn(bean)) {
            Optional<List<String>> addresses = readers.stream().flatMap(reader -> reader.addresses(client).stream())
                    .findFirst();
            addresses.ifPresentOrElse(known -> checkAddresses(known, name, advice), () -> checkUnknown(client, name));
            readers.forEach(reader -> reader.database(client).ifPresent(databases::add));
        }
    }

    /// The database of the clients so far, if all use the same.
    Optional<Integer> onlyDatabase() {
        return databases.size() == 1 ? databases.stream().findFirst() : Optional.empty();
    }

    static boolean hasSpringData(ClassLoader loader) {
        return ClassUtils.isPresent("org.springframework.data.redis.connection.RedisConnectionFactory", loader);
    }

    private void checkUnknown(Object client, String bean) {
        if (listed(ALLOWED_BEANS).contains(bean)) {
            allowedClients.add(client);
        } else if (!allowedClients.contains(client)) {
            throw new IllegalStateException("The bean '" + bean + "' has a " + client.getClass().getName() + " whose address"
                    + " cannot be determined, so it might reach a real Redis. If it does not, list the bean in the property "
                    + ALLOWED_BEANS + ".");
        }
    }

    private void checkAddresses(List<String> addresses, String bean, String advice) {
        if (addresses.isEmpty()) {
            throw new IllegalStateException("The bean '" + bean + "' connects through sentinels or to a cluster, and the"
                    + " test has none. Declare a bean TestRedis.builder().sentinels(1).start(), or TestCluster.start(3).");
        }
        List<String> foreign = addresses.stream().filter(address -> !isAllowed(address)).toList();
        if (!foreign.isEmpty()) {
            throw new IllegalStateException("The bean '" + bean + "' would connect to " + String.join(", ", foreign)
                    + ", which is not the test's Redis. " + advice
                    + " To use that server on purpose, list it in the property " + ALLOWED_SERVERS + ".");
        }
    }

    private boolean isAllowed(String address) {
        Stream<TestRedis> servers = Stream.concat(beans.getBeanProvider(TestRedis.class).stream(),
                beans.getBeanProvider(TestCluster.class).stream().flatMap(cluster -> cluster.nodes().stream()));
        return listed(ALLOWED_SERVERS).stream().map(ClientCheck::normalized).anyMatch(normalized(address)::equals)
                || servers.anyMatch(server -> ServerAddresses.leadsTo(address, server));
    }

    private List<String> listed(String property) {
        return Binder.get(environment).bind(property, Bindable.listOf(String.class)).orElse(List.of());
    }

    private static String normalized(String address) {
        return address.replaceFirst("(?i)^localhost:", "127.0.0.1:");
    }
}
