package readis.testing.spring;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.data.redis.RedisAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.core.env.PropertySource;
import org.springframework.data.redis.core.StringRedisTemplate;
import readis.testing.TestRedis;

/// Tests Spring Boot 3. A sample project covers version 4, because the two cannot share a class path.
@Tag("ci")
class TestRedisAutoConfigurationTest {

    private final ApplicationContextRunner application = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(RedisAutoConfiguration.class, TestRedisAutoConfiguration.class))
            .withPropertyValues("spring.data.redis.host=redis.example", "spring.data.redis.password=secret");

    @Test
    void usage() {
        application.run(context -> {
            TestRedis redis = context.getBean(TestRedis.class);
            StringRedisTemplate template = context.getBean(StringRedisTemplate.class);
            template.opsForValue().set("session", "ann", Duration.ofHours(1));
            redis.advance(Duration.ofHours(2));
            assertThat(template.hasKey("session")).isFalse();
            assertThat(redis.commands()).containsExactly("SET session ann EX 3600", "EXISTS session");
        });
    }

    @Test
    void aBeanOfTheTestTakesItsPlace() {
        TestRedis own = TestRedis.builder().config("requirepass", "known").start();
        application.withBean(TestRedis.class, () -> own).run(context -> {
            context.getBean(StringRedisTemplate.class).opsForValue().increment("visits");
            assertThat(own.commands()).containsExactly("INCR visits");
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"url=rediss://user:secret@redis.example:6380", "ssl.enabled=true", "ssl.bundle=production"})
    void theTlsPropertiesOfProductionAreOverridden(String property) {
        application.withPropertyValues("spring.data.redis." + property).run(context ->
                assertThat(context.getBean(StringRedisTemplate.class).opsForValue().increment("visits")).isOne());
    }

    /// Jasypt's starter does this, to decrypt their values.
    @Test
    void aLibraryMayWrapThePropertySources() {
        BeanFactoryPostProcessor wrapper = beans -> {
            MutablePropertySources sources = beans.getBean(ConfigurableEnvironment.class).getPropertySources();
            PropertySource<?> wrapped = sources.get("testRedis");
            sources.replace(wrapped.getName(), new PropertySource<Object>(wrapped.getName(), wrapped) {
                @Override
                public Object getProperty(String key) {
                    return wrapped.getProperty(key);
                }
            });
        };
        application.withBean(BeanFactoryPostProcessor.class, () -> wrapper).run(context ->
                assertThat(context.getBean(StringRedisTemplate.class).opsForValue().increment("visits")).isOne());
    }

    @Test
    void theApplicationTrustsAServerWithTls() {
        application.withBean(TestRedis.class, () -> TestRedis.builder().tls().start()).run(context ->
                assertThat(context.getBean(StringRedisTemplate.class).opsForValue().increment("visits")).isOne());
    }
}
