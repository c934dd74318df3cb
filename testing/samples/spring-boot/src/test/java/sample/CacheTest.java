package sample;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.cache.autoconfigure.RedisCacheManagerBuilderCustomizer;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.TestConfiguration;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.annotation.Bean;
import org.springframework.data.redis.cache.RedisCacheWriter;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import readis.testing.TestRedis;
import readis.testing.spring.AutoConfigureTestRedis;

/// Needs Spring Boot 4, which writes to a cache in the background unless it is configured as here.
@SpringBootTest(classes = {SpringTest.Application.class, CacheTest.Caching.class, CacheTest.Prices.class},
        properties = "spring.cache.redis.time-to-live=1h")
@AutoConfigureTestRedis
class CacheTest {

    @TestConfiguration
    @EnableCaching
    static class Caching {

        @Bean
        RedisCacheManagerBuilderCustomizer immediateWrites(RedisConnectionFactory factory) {
            return builder -> builder.cacheWriter(RedisCacheWriter.create(factory, writer -> writer.immediateWrites()));
        }
    }

    static class Prices {

        private int lookups;

        @Cacheable("prices")
        public int of(String article) {
            return ++lookups;
        }
    }

    /// Repeats, because a background write is only sometimes late.
    @Test
    void aCachedResultExpires(@Autowired TestRedis redis, @Autowired Prices prices) {
        for (int lookup = 1; lookup <= 200; lookup++) {
            assertEquals(lookup, prices.of("tea"));
            assertEquals(1L, redis.call("EXISTS", "prices::tea"));
            redis.advance(Duration.ofHours(2));
        }
    }
}
