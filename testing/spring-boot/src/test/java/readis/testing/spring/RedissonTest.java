package readis.testing.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.CALLS_REAL_METHODS;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verifyNoInteractions;
import static org.mockito.Mockito.withSettings;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.mockito.MockMakers;
import org.redisson.Redisson;
import org.redisson.api.RedissonClient;
import org.redisson.config.Config;
import org.redisson.spring.data.connection.RedissonConnectionFactory;
import org.redisson.spring.starter.RedissonAutoConfigurationV2;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.data.redis.RedisAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.data.redis.core.StringRedisTemplate;
import readis.testing.TestRedis;

/// Applications with Redisson's starter, whose configuration names the developer's Redis.
@Tag("ci")
class RedissonTest {

    @AutoClose
    private final TestRedis developers = TestRedis.start();

    private final ApplicationContextRunner application = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(RedissonAutoConfigurationV2.class, RedisAutoConfiguration.class,
                    TestRedisAutoConfiguration.class))
            .withPropertyValues("spring.data.redis.host=" + developers.host(),
                    "spring.data.redis.port=" + developers.port());

    private static void assertWritesToTheTestServer(ApplicationContextRunner runner) {
        runner.run(context -> {
            context.getBean(RedissonClient.class).getAtomicLong("visits").incrementAndGet();
            context.getBean(StringRedisTemplate.class).opsForValue().increment("visits");
            assertThat(context.getBean(TestRedis.class).call("GET", "visits")).isEqualTo("2");
        });
    }

    private void assertRefused(ApplicationContextRunner runner) {
        runner.run(context -> assertThat(context).getFailure().rootCause()
                .hasMessageContaining(developers.port() + ", which is not the test's Redis"));
    }

    private void assertRefusedBeforeConnecting(ApplicationContextRunner runner) {
        assertRefused(runner);
        assertThat(developers.call("INFO", "stats")).asString().contains("total_connections_received:0");
    }

    @Test
    void usage() {
        assertWritesToTheTestServer(application);
    }

    @Test
    void theTestSeesTheDatabaseThatRedissonUses() {
        ApplicationContextRunner runner = application.withPropertyValues("spring.data.redis.database=1");
        assertWritesToTheTestServer(runner);
        assertWritesToTheTestServer(runner.withPropertyValues("spring.redis.redisson.config="
                + "singleServerConfig: {address: 'redis://${spring.data.redis.host}:${spring.data.redis.port}'}"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"singleServerConfig: {address: 'URL'}", "clusterServersConfig: {nodeAddresses: ['URL']}",
        "sentinelServersConfig: {masterName: m, sentinelAddresses: ['URL']}",
        "replicatedServersConfig: {nodeAddresses: ['URL']}", "masterSlaveServersConfig: {masterAddress: 'URL'}"})
    void yamlThatPointsElsewhereFailsTheContext(String yaml) {
        assertRefusedBeforeConnecting(
                application.withPropertyValues("spring.redis.redisson.config=" + yaml.replace("URL", developers.uri())));
    }

    @Test
    void aFileThatPointsElsewhereCanBeOverridden(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("redisson.yaml"),
                "singleServerConfig: {address: '" + developers.uri() + "'}");
        ApplicationContextRunner runner = application.withPropertyValues("spring.redis.redisson.file=" + file.toUri());
        assertRefusedBeforeConnecting(runner);
        assertWritesToTheTestServer(runner.withPropertyValues("spring.redis.redisson.config="
                + "singleServerConfig: {address: 'redis://${spring.data.redis.host}:${spring.data.redis.port}'}"));
    }

    @Test
    void aMockIsLeftAlone() {
        RedissonClient mock = mock(RedissonClient.class);
        application.withBean(RedissonClient.class, () -> mock).run(context -> {
            assertThat(context).hasSingleBean(RedissonConnectionFactory.class);
            verifyNoInteractions(mock);
        });
    }

    /// Redisson's clients are final classes, which only the inline mock maker can spy on.
    private static Object spy(Object client) {
        return mock(client.getClass(),
                withSettings().mockMaker(MockMakers.INLINE).spiedInstance(client).defaultAnswer(CALLS_REAL_METHODS));
    }

    @Test
    void aSpyIsCheckedWithoutBeingCalled() {
        Config config = new Config();
        config.useSingleServer().setAddress(developers.uri());
        RedissonClient own = Redisson.create(config);
        try {
            for (Object spy : List.of(spy(own), spy(own.reactive()), spy(own.rxJava()))) {
                ApplicationContextRunner runner = new ApplicationContextRunner()
                        .withConfiguration(AutoConfigurations.of(TestRedisAutoConfiguration.class))
                        .withBean("client", Object.class, () -> spy, bean -> bean.setDestroyMethodName(""));
                assertRefused(runner);
                runner.withPropertyValues("readis.testing.allowed-servers=localhost:" + developers.port())
                        .run(context -> assertThat(context).hasNotFailed());
                verifyNoInteractions(spy);
            }
        } finally {
            own.shutdown();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"redis://127.0.0.1:PORT/", "redis://localhost:PORT/0", "valkey://127.0.0.1:PORT?a=b",
        "redis://[::ffff:127.0.0.1]:PORT"})
    void everySpellingOfTheTestServersAddressPasses(String url) {
        assertWritesToTheTestServer(application.withPropertyValues("spring.redis.redisson.config="
                + "singleServerConfig: {address: '" + url.replace("PORT", "${spring.data.redis.port}") + "'}"));
    }

    @Test
    void theApplicationsOwnClientsAreCheckedToo() {
        Config config = new Config();
        config.useSingleServer().setAddress(developers.uri());
        assertRefusedBeforeConnecting(
                application.withBean(RedissonConnectionFactory.class, () -> new RedissonConnectionFactory(config)));
        RedissonClient own = Redisson.create(config);
        try {
            assertRefused(application.withBean(RedissonClient.class, () -> own));
        } finally {
            own.shutdown();
        }
    }
}
