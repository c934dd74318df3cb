package sample;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lettuce.core.RedisClient;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import readis.testing.TestRedis;
import readis.testing.spring.AutoConfigureTestRedis;

/// A client that ignores the application's database.
@SpringBootTest(classes = SpringTest.Application.class, properties = "spring.data.redis.database=1")
@AutoConfigureTestRedis
@ExtendWith(OutputCaptureExtension.class)
class DatabaseTest {

    @Autowired
    private TestRedis redis;

    @Test
    void theLogSaysWhichDatabaseToChoose(CapturedOutput log) {
        try (RedisClient own = RedisClient.create(redis.uri())) {
            own.connect().sync().set("session", "ann");
        }
        assertNull(redis.call("GET", "session"));
        assertTrue(log.getOut().contains("redis.useDatabase(0)"));
        redis.useDatabase(0);
        assertEquals("ann", redis.call("GET", "session"));
    }
}
