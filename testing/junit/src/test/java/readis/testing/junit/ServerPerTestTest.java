package readis.testing.junit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import redis.clients.jedis.Jedis;
import readis.testing.TestRedis;

/// Each test has a server of its own, that of its parameter and that of its field.
class ServerPerTestTest {

    private static final Set<Integer> OPEN = ConcurrentHashMap.newKeySet();

    @RegisterExtension
    final RedisExtension own = new RedisExtension();

    @BeforeEach
    void serverIsNotShared() {
        assertThat(OPEN.add(own.port())).isTrue();
    }

    @AfterEach
    void leaveIt() {
        OPEN.remove(own.port());
    }

    private void count() {
        try (Jedis jedis = new Jedis(own.host(), own.port())) {
            assertThat(jedis.incr("tests")).isOne();
        }
    }

    @Test
    void theFirstCountsOne() {
        count();
    }

    @Test
    void theSecondCountsOne(TestRedis redis) {
        assertThat(redis).isSameAs(own.server());
        count();
    }
}
