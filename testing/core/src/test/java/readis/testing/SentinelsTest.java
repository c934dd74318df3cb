package readis.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import readis.build.Await;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.RedisSentinelClient;
import redis.clients.jedis.exceptions.JedisException;

@Tag("ci")
class SentinelsTest {

    /// Jedis's default of two seconds is too short on a busy machine.
    private static final int TIMEOUT_MS = 20_000;

    @Test
    void aClientFollowsTheFailoverAndTheFailback() {
        try (TestRedis redis = TestRedis.builder().config("requirepass", "secret").replicas(2).sentinels(3).start();
                RedisSentinelClient client = connect(redis)) {
            redis.freezeTime();
            client.set("k", "before");
            assertThat(redis.commands()).containsExactly("SET k before");
            redis.faults().failOver();
            assertThatThrownBy(() -> redis.call("DEL", "k")).hasMessageStartingWith("READONLY");
            assertThat(Await.retry(JedisException.class, () -> client.setGet("k", "after"))).isEqualTo("before");
            redis.faults().end();
            assertThat(redis.sentinels()).hasSize(3).allMatch(sentinel -> sentinel.masterPort() == redis.port());
            assertThat(Await.retry(JedisException.class, () -> client.getDel("k"))).isEqualTo("after");
        }
    }

    private static RedisSentinelClient connect(TestRedis redis) {
        TestSentinel sentinel = redis.sentinels().getLast();
        return RedisSentinelClient.builder().masterName(sentinel.masterName())
                .sentinels(Set.of(new HostAndPort(sentinel.host(), sentinel.port())))
                .clientConfig(DefaultJedisClientConfig.builder().password("secret").timeoutMillis(TIMEOUT_MS).build())
                .build();
    }
}
