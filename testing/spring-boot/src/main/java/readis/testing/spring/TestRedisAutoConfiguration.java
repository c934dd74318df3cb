package readis.testing.spring;

import java.util.function.Consumer;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.data.redis.RedisConnectionDetails;
import org.springframework.boot.autoconfigure.data.redis.RedisProperties;
import org.springframework.boot.data.redis.autoconfigure.DataRedisConnectionDetails;
import org.springframework.boot.data.redis.autoconfigure.DataRedisProperties;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.pem.PemSslStoreBundle;
import org.springframework.boot.ssl.pem.PemSslStoreDetails;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import readis.testing.TestCertificates;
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

    static SslBundle sslBundle(TestCertificates files) {
        return SslBundle.of(new PemSslStoreBundle(
                PemSslStoreDetails.forCertificate(files.certificateFile().toUri().toString())
                        .withPrivateKey(files.keyFile().toUri().toString()),
                PemSslStoreDetails.forCertificate(files.caFile().toUri().toString())));
    }

    /// Spring Boot enables TLS for a `rediss://` URL even if there are connection details, and before 3.5 also for the `ssl`
    /// properties. So these have to be overridden after they are bound.
    private static <T> BeanPostProcessor overriding(Class<T> properties, Consumer<T> change) {
        return new BeanPostProcessor() {
            @Override
            public Object postProcessAfterInitialization(Object bean, String name) {
                if (properties.isInstance(bean)) {
                    change.accept(properties.cast(bean));
                }
                return bean;
            }
        };
    }

    /// For Spring Boot 3.
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = "org.springframework.boot.autoconfigure.data.redis.RedisConnectionDetails")
    static class SpringBoot3 {

        @Bean
        RedisConnectionDetails testRedisConnectionDetails(TestRedis redis) {
            return new Boot3ConnectionDetails(redis);
        }

        @Bean
        static BeanPostProcessor testRedisProperties(ObjectProvider<TestRedis> redis) {
            return overriding(RedisProperties.class, properties -> {
                properties.setUrl(properties.getUrl() == null ? null : redis.getObject().uri());
                properties.getSsl().setEnabled(false);
                properties.getSsl().setBundle(null);
            });
        }
    }

    /// For Spring Boot 4.
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = "org.springframework.boot.data.redis.autoconfigure.DataRedisConnectionDetails")
    static class SpringBoot4 {

        @Bean
        DataRedisConnectionDetails testDataRedisConnectionDetails(TestRedis redis) {
            return new Boot4ConnectionDetails(redis);
        }

        @Bean
        static BeanPostProcessor testDataRedisProperties(ObjectProvider<TestRedis> redis) {
            return overriding(DataRedisProperties.class, properties -> {
                properties.setUrl(properties.getUrl() == null ? null : redis.getObject().uri());
                properties.getSsl().setEnabled(false);
                properties.getSsl().setBundle(null);
            });
        }
    }
}
