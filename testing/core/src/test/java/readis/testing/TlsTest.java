package readis.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import java.util.Set;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.RedisClusterClient;
import redis.clients.jedis.RedisSentinelClient;
import redis.clients.jedis.exceptions.JedisConnectionException;

@Tag("ci")
class TlsTest {

    /// Newer versions of Jedis prefer key store files, but still accept a socket factory.
    @SuppressWarnings("deprecation")
    private static JedisClientConfig config(SSLContext context) {
        return DefaultJedisClientConfig.builder().ssl(true).sslSocketFactory(context.getSocketFactory())
                .timeoutMillis(60_000).build();
    }

    private static String ping(TestRedis redis) {
        try (Jedis jedis = new Jedis(redis.host(), redis.port(), config(redis.sslContext()))) {
            return jedis.ping();
        }
    }

    @Test
    void usage() {
        try (TestRedis redis = TestRedis.builder().tls().start()) {
            assertThat(redis.uri()).startsWith("rediss://");
            redis.faults().refuseConnections();
            assertThatThrownBy(() -> ping(redis)).isInstanceOf(JedisConnectionException.class);
            redis.reset();
            assertThat(ping(redis)).isEqualTo("PONG");
            assertThat(redis.call("CONFIG", "GET", "port")).isEqualTo(Map.of("port", "0"));
        }
    }

    @Test
    void sentinelsAnnounceTheTlsPortOfAPromotedReplica() {
        try (TestRedis redis = TestRedis.builder().tls().replicas(1).sentinels(2).start()) {
            redis.call("SET", "k", "v");
            redis.faults().failOver();
            JedisClientConfig config = config(redis.sslContext());
            try (RedisSentinelClient client = RedisSentinelClient.builder().masterName("mymaster")
                    .sentinels(Set.of(new HostAndPort(redis.host(), redis.sentinels().getLast().port())))
                    .sentinelClientConfig(config).clientConfig(config).build()) {
                assertThat(client.getDel("k")).isEqualTo("v");
            }
        }
    }

    @Test
    void aClusterRedirectsToTlsPorts() {
        try (TestCluster cluster = TestRedis.builder().tls().replicas(1).startCluster(2);
                RedisClusterClient client = RedisClusterClient.builder().clientConfig(config(cluster.sslContext()))
                        .nodes(Set.of(new HostAndPort(cluster.host(), cluster.port()))).build()) {
            assertThat(client.incr("a") + client.incr("b")).isEqualTo(2);
            cluster.failOver(cluster.nodes().getFirst());
            assertThat(client.incr("a") + client.incr("b")).isEqualTo(4);
            assertThat(cluster.call("CONFIG", "GET", "port")).isEqualTo(Map.of("port", "0"));
        }
    }
}
