package readis.testing.spring;

import java.util.function.Consumer;
import java.util.function.Function;
import org.redisson.spring.starter.RedissonAutoConfigurationCustomizer;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.data.redis.RedisConnectionDetails;
import org.springframework.boot.autoconfigure.data.redis.RedisProperties;
import org.springframework.boot.autoconfigure.ssl.SslBundleRegistrar;
import org.springframework.boot.data.redis.autoconfigure.DataRedisConnectionDetails;
import org.springframework.boot.data.redis.autoconfigure.DataRedisProperties;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.pem.PemSslStoreBundle;
import org.springframework.boot.ssl.pem.PemSslStoreDetails;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.PriorityOrdered;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;
import org.springframework.util.ObjectUtils;
import readis.testing.TestCertificates;
import readis.testing.TestRedis;

/// Provides a server and directs the application to it: Spring Boot's connection factory through connection details, and the
/// application's own through [TestRedisProperties]. [ClientCheck] refuses any client that still points elsewhere.
///
/// The details type was renamed in version 4; the class for the other version is never loaded.
@AutoConfiguration(beforeName = {"org.springframework.boot.autoconfigure.data.redis.RedisAutoConfiguration",
    "org.springframework.boot.data.redis.autoconfigure.DataRedisAutoConfiguration"})
public class TestRedisAutoConfiguration {

    /// Closed with the application context. Beside a cluster it is a node of that, so that there is one data set.
    @Bean(destroyMethod = "close")
    @ConditionalOnMissingBean
    TestRedis testRedis(BeanFactory beans, EnvironmentOverride override) {
        int databases = override.properties.databases().count();
        return TestDeployment.cluster(beans).map(cluster -> cluster.nodes().getFirst())
                .orElseGet(() -> TestRedis.builder().config("databases", String.valueOf(databases)).start());
    }

    @Bean(EnvironmentOverride.NAME)
    static EnvironmentOverride testRedisEnvironment() {
        return new EnvironmentOverride();
    }

    /// Has the highest priority, so that it precedes the resolution of placeholders in bean definitions.
    static final class EnvironmentOverride implements BeanFactoryPostProcessor, PriorityOrdered {

        static final String NAME = "testRedisEnvironment";

        /// Kept here, because libraries such as Jasypt replace the environment's sources with wrappers.
        private TestRedisProperties properties;

        @Override
        public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {
            ConfigurableEnvironment environment = beans.getBean(ConfigurableApplicationContext.ENVIRONMENT_BEAN_NAME,
                    ConfigurableEnvironment.class);
            properties = new TestRedisProperties(beans, environment);
            environment.getPropertySources().addFirst(properties);
        }

        @Override
        public int getOrder() {
            return HIGHEST_PRECEDENCE;
        }

        DatabaseSelection selection() {
            return properties.databases().selection();
        }
    }

    /// @param redis makes Spring close the server after the beans that use it
    @Bean
    TestDeployment testRedisDeployment(EnvironmentOverride override, TestRedis redis) {
        return override.properties.deployment();
    }

    /// Selects the database before other beans can seed it. Of several servers, only the deployment knows which is meant.
    @Bean
    static BeanPostProcessor testRedisDatabase(ConfigurableListableBeanFactory beans, EnvironmentOverride override) {
        return overriding(TestRedis.class, redis -> {
            if (beans.getBeanNamesForType(TestRedis.class, true, false).length == 1) {
                override.properties.databases().selectPrimary(redis);
            }
        });
    }

    /// An application's own factory, or Redisson's YAML, may choose its database differently from Spring Boot.
    @Bean
    SmartInitializingSingleton testRedisUnusedDatabase(ClientCheck check, EnvironmentOverride override) {
        return () -> check.onlyDatabase().ifPresent(database ->
                override.properties.databases().selectInstead(database, override.properties.deployment().server()));
    }

    @Bean
    static ClientCheck testRedisClientCheck(ConfigurableListableBeanFactory beans, Environment environment) {
        return new ClientCheck(beans, environment);
    }

    @Bean
    SslBundleRegistrar testRedisSslBundle(ObjectProvider<TestDeployment> deployment) {
        return registry -> deployment.getObject().server().certificates()
                .ifPresent(files -> registry.registerBundle(TestRedisProperties.SSL_BUNDLE, sslBundle(files)));
    }

    static SslBundle sslBundle(TestCertificates files) {
        return SslBundle.of(new PemSslStoreBundle(
                PemSslStoreDetails.forCertificate(files.certificateFile().toUri().toString())
                        .withPrivateKey(files.keyFile().toUri().toString()),
                PemSslStoreDetails.forCertificate(files.caFile().toUri().toString())));
    }

    /// An application asks its bound properties whether there are sentinels, a cluster or credentials by comparing with
    /// `null`. So what [TestRedisProperties] could only make empty is removed after binding.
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

    private static <T> T nullIfEmpty(T value, Function<T, ?> content) {
        return value == null || ObjectUtils.isEmpty(content.apply(value)) ? null : value;
    }

    /// For Redisson's starter, which ignores `spring.data.redis.*` if it has YAML of its own.
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = "org.redisson.spring.starter.RedissonAutoConfigurationCustomizer")
    static class RedissonStarter {

        /// Redisson connects while its bean is created, so the check of the finished bean would be too late.
        @Bean
        RedissonAutoConfigurationCustomizer testRedisRedissonCheck(ClientCheck check) {
            return config -> check.check(config, "redisson", "In the test, set spring.redis.redisson.config to"
                    + " singleServerConfig: {address: 'redis://${spring.data.redis.host}:${spring.data.redis.port}'}.");
        }
    }

    /// For Spring Boot 3.
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = "org.springframework.boot.autoconfigure.data.redis.RedisConnectionDetails")
    static class SpringBoot3 {

        @Bean
        RedisConnectionDetails testRedisConnectionDetails(TestDeployment deployment) {
            return new Boot3ConnectionDetails(deployment.server(), deployment.clusterNodes(), deployment.database());
        }

        @Bean
        static BeanPostProcessor testRedisProperties() {
            return overriding(RedisProperties.class, properties -> {
                properties.setUsername(nullIfEmpty(properties.getUsername(), String::valueOf));
                properties.setPassword(nullIfEmpty(properties.getPassword(), String::valueOf));
                properties.getSsl().setBundle(nullIfEmpty(properties.getSsl().getBundle(), String::valueOf));
                properties.setSentinel(nullIfEmpty(properties.getSentinel(), RedisProperties.Sentinel::getNodes));
                properties.setCluster(nullIfEmpty(properties.getCluster(), RedisProperties.Cluster::getNodes));
            });
        }
    }

    /// For Spring Boot 4.
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = "org.springframework.boot.data.redis.autoconfigure.DataRedisConnectionDetails")
    static class SpringBoot4 {

        @Bean
        DataRedisConnectionDetails testDataRedisConnectionDetails(TestDeployment deployment) {
            return new Boot4ConnectionDetails(deployment.server(), deployment.clusterNodes(), deployment.database());
        }

        @Bean
        static BeanPostProcessor testDataRedisProperties() {
            return overriding(DataRedisProperties.class, properties -> {
                properties.setUsername(nullIfEmpty(properties.getUsername(), String::valueOf));
                properties.setPassword(nullIfEmpty(properties.getPassword(), String::valueOf));
                properties.getSsl().setBundle(nullIfEmpty(properties.getSsl().getBundle(), String::valueOf));
                properties.setSentinel(nullIfEmpty(properties.getSentinel(), DataRedisProperties.Sentinel::getNodes));
                properties.setCluster(nullIfEmpty(properties.getCluster(), DataRedisProperties.Cluster::getNodes));
                properties.setMasterreplica(null);
            });
        }
    }
}
