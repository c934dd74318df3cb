package readis.testing.spring;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.redisson.api.RedissonClient;
import org.redisson.api.RedissonReactiveClient;
import org.redisson.api.RedissonRxClient;
import org.redisson.config.BaseConfig;
import org.redisson.config.ClusterServersConfig;
import org.redisson.config.Config;
import org.redisson.config.MasterSlaveServersConfig;
import org.redisson.config.ReplicatedServersConfig;
import org.redisson.config.SentinelServersConfig;
import org.redisson.config.SingleServerConfig;

/// Reads the addresses of Redisson's clients and of its configuration.
final class RedissonAddresses implements AddressReader {

    /// The types of the fields that lead from a client to its configuration. Some are internal, so they are only named.
    private static final Set<String> WAY_TO_CONFIG = Set.of(Config.class.getName(),
            "org.redisson.connection.ConnectionManager", "org.redisson.connection.ServiceManager");

    @Override
    public boolean isClient(Class<?> type) {
        return Stream.of(RedissonClient.class, RedissonReactiveClient.class, RedissonRxClient.class, Config.class)
                .anyMatch(client -> client.isAssignableFrom(type));
    }

    @Override
    public Optional<List<String>> addresses(Object client) {
        return mode(client).flatMap(RedissonAddresses::urls)
                .map(urls -> urls.stream().filter(Objects::nonNull).map(RedissonAddresses::address).toList());
    }

    @Override
    public Optional<Integer> database(Object client) {
        return mode(client).map(mode -> (Integer) AddressReader
                .fieldValues(mode, field -> field.getName().equals("database")).stream().findFirst().orElse(0));
    }

    /// A configuration has one field per mode, of which one is set.
    private static Optional<Object> mode(Object client) {
        return configInFields(client).or(() -> configFromGetter(client)).flatMap(config -> AddressReader
                .fieldValues(config, field -> BaseConfig.class.isAssignableFrom(field.getType())).stream().findFirst());
    }

    /// Preferred to the getter, whose call a spy would record.
    private static Optional<Config> configInFields(Object object) {
        if (object instanceof Config config) {
            return Optional.of(config);
        }
        return AddressReader.fieldValues(object, field -> WAY_TO_CONFIG.contains(field.getType().getName())
                        && field.getDeclaringClass().getName().startsWith("org.redisson."))
                .stream().max(Comparator.comparing(Config.class::isInstance)).flatMap(RedissonAddresses::configInFields);
    }

    private static Optional<Config> configFromGetter(Object client) {
        return Optional.ofNullable(switch (client) {
            case RedissonClient blocking -> blocking.getConfig();
            case RedissonReactiveClient reactive -> reactive.getConfig();
            case RedissonRxClient rx -> rx.getConfig();
            default -> null;
        });
    }

    private static Optional<Collection<String>> urls(Object mode) {
        return switch (mode) {
            case SingleServerConfig single -> Optional.ofNullable(single.getAddress()).map(List::of);
            case ClusterServersConfig cluster -> Optional.of(cluster.getNodeAddresses());
            case SentinelServersConfig sentinel -> Optional.of(sentinel.getSentinelAddresses());
            case ReplicatedServersConfig replicated -> Optional.of(replicated.getNodeAddresses());
            case MasterSlaveServersConfig fixed -> Optional.of(
                    Stream.concat(Stream.of(fixed.getMasterAddress()), fixed.getSlaveAddresses().stream()).toList());
            default -> Optional.empty();
        };
    }

    /// Like Redisson, ignores what follows the port. Also keeps a password out of error messages.
    private static String address(String url) {
        String rest = url.replaceFirst("^[^/]*://(.*@)?", "");
        return url.contains("+uds://") ? rest : rest.replaceFirst("[/?#].*", "");
    }
}
