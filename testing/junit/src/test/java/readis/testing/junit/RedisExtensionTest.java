package readis.testing.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import redis.clients.jedis.Jedis;
import readis.testing.TestRedis;

/// One server for the class, seen from its tests. Each writes the same key, so the next would find it.
class RedisExtensionTest {

    @RegisterExtension
    static final RedisExtension REDIS = RedisExtension.builder().config("maxmemory", "10mb").build();

    private static int port;

    @BeforeAll
    static void rememberServer(TestRedis redis) {
        port = redis.port();
    }

    @AfterAll
    static void isTheSameToTheEnd() {
        assertThat(REDIS.port()).isEqualTo(port);
    }

    private static void findsNothingAndLeavesAKey() {
        try (Jedis jedis = new Jedis(REDIS.host(), REDIS.port())) {
            assertThat(REDIS.port()).isEqualTo(port);
            assertThat(jedis.dbSize()).isZero();
            jedis.set("left", "behind");
        }
    }

    @Test
    void usage() {
        try (Jedis jedis = new Jedis(REDIS.host(), REDIS.port())) {
            jedis.set("session", "ann");
            jedis.expire("session", 3600);
            REDIS.advance(Duration.ofHours(2));
            assertThat(jedis.exists("session")).isFalse();
            assertThat(jedis.configGet("maxmemory")).containsValue("10485760");
        }
    }

    @Test
    void oneTestFindsNothingOfOthers() {
        findsNothingAndLeavesAKey();
    }

    @Test
    void anotherTestFindsNothingEither() {
        findsNothingAndLeavesAKey();
    }

    @Nested
    class InAClassWithin {

        @Test
        void theServerIsTheSame() {
            findsNothingAndLeavesAKey();
        }

        @Test
        void itIsEmptiedThereAsWell() {
            findsNothingAndLeavesAKey();
        }
    }

    @Test
    void withoutATestThereIsNoServer() {
        assertThatThrownBy(new RedisExtension()::port).isInstanceOf(IllegalStateException.class)
                .hasMessageContainingAll("The server is not running", "TestRedis.start()");
    }
}
