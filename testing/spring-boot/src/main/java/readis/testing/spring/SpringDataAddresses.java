package readis.testing.spring;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.springframework.data.redis.connection.ReactiveRedisConnectionFactory;
import org.springframework.data.redis.connection.RedisConfiguration;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.data.redis.connection.RedisNode;
import org.springframework.data.redis.connection.RedisStandaloneConfiguration;

/// Counts every connection factory as a client, and reads the addresses of those for Lettuce and Jedis.
final class SpringDataAddresses implements AddressReader {

    @Override
    public boolean isClient(Class<?> type) {
        return RedisConnectionFactory.class.isAssignableFrom(type)
                || ReactiveRedisConnectionFactory.class.isAssignableFrom(type);
    }

    @Override
    public Optional<List<String>> addresses(Object client) {
        return configuration(client).flatMap(SpringDataAddresses::in);
    }

    @Override
    public Optional<Integer> database(Object client) {
        return configuration(client).map(found -> RedisConfiguration.getDatabaseOrElse(found, () -> 0));
    }

    /// Both factories have a general configuration, and a standalone one that applies in its absence.
    private static Optional<RedisConfiguration> configuration(Object factory) {
        return configuration(factory, RedisConfiguration.class)
                .or(() -> configuration(factory, RedisStandaloneConfiguration.class));
    }

    /// A field of another class proves nothing about where that class connects.
    private static Optional<RedisConfiguration> configuration(Object factory, Class<?> type) {
        return AddressReader.fieldValues(factory, field -> field.getType() == type
                        && field.getDeclaringClass().getName().startsWith(ClientSearch.SPRING_DATA_REDIS))
                .stream().findFirst().map(RedisConfiguration.class::cast);
    }

    private static Optional<List<String>> in(RedisConfiguration configuration) {
        return switch (configuration) {
            case RedisConfiguration.SentinelConfiguration sentinel -> Optional.of(of(sentinel.getSentinels()));
            case RedisConfiguration.ClusterConfiguration cluster -> Optional.of(of(cluster.getClusterNodes()));
            case RedisConfiguration.StaticMasterReplicaConfiguration fixed ->
                    Optional.of(fixed.getNodes().stream().map(SpringDataAddresses::of).toList());
            case RedisConfiguration.WithDomainSocket socket -> Optional.of(List.of(socket.getSocket()));
            case RedisConfiguration.WithHostAndPort server -> Optional.of(List.of(of(server)));
            default -> Optional.empty();
        };
    }

    private static List<String> of(Collection<RedisNode> nodes) {
        return nodes.stream().map(node -> node.getHost() + ":" + node.getPort()).toList();
    }

    private static String of(RedisConfiguration.WithHostAndPort server) {
        return server.getHostName() + ":" + server.getPort();
    }
}
