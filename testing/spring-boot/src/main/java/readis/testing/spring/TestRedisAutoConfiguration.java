package readis.testing.spring;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.data.redis.RedisConnectionDetails;
import org.springframework.boot.data.redis.autoconfigure.DataRedisConnectionDetails;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import readis.testing.TestRedis;

/// Provides a server and its connection details, which override Spring Boot's properties. The details type was renamed in
/// version 4; the class for the other version is never loaded.
@AutoConfiguration(beforeName = {"org.springframework.boot.autoconfigure.data.redis.RedisAutoConfiguration",
    "org.springframework.boot.data.redis.autoconfigure.DataRedisAutoConfiguration"})
public class TestRedisAutoConfiguration {

    /// Closed with the application context.
    @Bean(destroyMethod = "close")
    @ConditionalOnMissingBean
    TestRedis testRedis() {
        return TestRedis.start();
    }

    /// For Spring Boot 3.
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = "org.springframework.boot.autoconfigure.data.redis.RedisConnectionDetails")
    static class SpringBoot3 {

        @Bean
        RedisConnectionDetails testRedisConnectionDetails(TestRedis redis) {
            return new RedisConnectionDetails() {
                @Override
                public String getPassword() {
                    return redis.password().orElse(null);
                }

                @Override
                public RedisConnectionDetails.Standalone getStandalone() {
                    return RedisConnectionDetails.Standalone.of(redis.host(), redis.port());
                }
            };
        }
    }

    /// For Spring Boot 4.
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = "org.springframework.boot.data.redis.autoconfigure.DataRedisConnectionDetails")
    static class SpringBoot4 {

        @Bean
        DataRedisConnectionDetails testDataRedisConnectionDetails(TestRedis redis) {
            return new DataRedisConnectionDetails() {
                @Override
                public String getPassword() {
                    return redis.password().orElse(null);
                }

                @Override
                public DataRedisConnectionDetails.Standalone getStandalone() {
                    return DataRedisConnectionDetails.Standalone.of(redis.host(), redis.port());
                }
            };
        }
    }
}
