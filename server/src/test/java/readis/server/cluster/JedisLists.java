package readis.server.cluster;

import java.util.List;
import java.util.Set;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.RedisClusterClient;

/// Jedis with its default settings.
final class JedisLists implements ClusterLists {

    private final RedisClusterClient client;

    JedisLists(int port) {
        client = RedisClusterClient.builder().nodes(Set.of(new HostAndPort("127.0.0.1", port))).build();
    }

    @Override
    public void append(String key, String value) {
        client.rpush(key, value);
    }

    @Override
    public List<String> read(String key) {
        return client.lrange(key, 0, -1);
    }

    @Override
    public void close() {
        client.close();
    }
}
