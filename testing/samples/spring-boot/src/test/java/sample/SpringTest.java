package sample;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.data.redis.core.StringRedisTemplate;
import readis.testing.TestRedis;
import readis.testing.spring.AutoConfigureTestRedis;

@SpringBootTest(properties = "spring.data.redis.url=rediss://production.example:6380")
@AutoConfigureTestRedis
class SpringTest {

    @SpringBootApplication
    static class Application {
    }

    @Autowired
    private TestRedis redis;

    @Autowired
    private StringRedisTemplate template;

    @Test
    void sessionsExpire() {
        template.opsForValue().set("session", "ann", Duration.ofHours(1));
        assertEquals("ann", template.opsForValue().get("session"));
        redis.advance(Duration.ofHours(2));
        assertNull(template.opsForValue().get("session"));
    }
}
