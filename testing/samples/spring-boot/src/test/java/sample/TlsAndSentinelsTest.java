package sample;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.TestConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.data.redis.core.StringRedisTemplate;
import readis.testing.TestRedis;
import readis.testing.spring.AutoConfigureTestRedis;

@SpringBootTest(classes = {SpringTest.Application.class, TlsAndSentinelsTest.Servers.class})
@AutoConfigureTestRedis
class TlsAndSentinelsTest {

    @TestConfiguration
    static class Servers {

        @Bean
        TestRedis redis() {
            return TestRedis.builder().tls().replicas(1).sentinels(1).start();
        }
    }

    @Test
    void theApplicationFollowsAFailover(@Autowired TestRedis redis, @Autowired StringRedisTemplate template) {
        template.opsForValue().set("session", "ann");
        redis.faults().failOver();
        template.opsForValue().set("session", "bob");
        assertEquals("bob", redis.replicas().get(0).call("GET", "session"));
    }
}
