package readis.testing.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.spy;

import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.data.redis.RedisAutoConfiguration;
import org.springframework.boot.autoconfigure.data.redis.RedisProperties;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.data.redis.cache.RedisCacheManager;
import org.springframework.data.redis.connection.RedisClusterConfiguration;
import org.springframework.data.redis.connection.RedisConfiguration;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.data.redis.connection.RedisSentinelConfiguration;
import org.springframework.data.redis.connection.RedisSocketConfiguration;
import org.springframework.data.redis.connection.RedisStandaloneConfiguration;
import org.springframework.data.redis.connection.RedisStaticMasterReplicaConfiguration;
import org.springframework.data.redis.connection.jedis.JedisConnectionFactory;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.data.redis.core.script.RedisScript;
import readis.testing.TestCluster;
import readis.testing.TestRedis;
import redis.clients.jedis.Jedis;

/// Applications that build their connection factory themselves. Their properties name the developer's Redis, which no test
/// may reach.
@Tag("ci")
class OwnConnectionFactoryTest {

    private static final TestRedis DEVELOPERS = TestRedis.start();
    private static final String HOST = DEVELOPERS.host();
    private static final int PORT = DEVELOPERS.port();
    private static final String ADDRESS = HOST + ":" + PORT;

    private final ApplicationContextRunner application = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(RedisAutoConfiguration.class, SslAutoConfiguration.class,
                    TestRedisAutoConfiguration.class))
            .withPropertyValues(Stream.of("host=" + HOST, "port=" + PORT, "url=rediss://ann:secret@" + ADDRESS,
                    "username=ann", "password=secret", "ssl.enabled=true", "ssl.bundle=production",
                    "sentinel.master=production", "sentinel.nodes[0]=" + ADDRESS, "sentinel.password=secret",
                    "cluster.nodes=" + ADDRESS, "database=3", "lettuce.read-from=replica")
                    .map(property -> "spring.data.redis." + property).toArray(String[]::new));

    @AfterEach
    void theDevelopersRedisGotNoCommand() {
        assertThat(DEVELOPERS.commands()).isEmpty();
    }

    @AfterAll
    static void stop() {
        DEVELOPERS.close();
    }

    private static void assertWritesToTheTestServer(ApplicationContextRunner runner) {
        runner.run(context -> {
            context.getBean(StringRedisTemplate.class).opsForValue().increment("visits");
            assertThat(context.getBean(TestRedis.class).call("GET", "visits")).isEqualTo("1");
        });
    }

    static class FromHostAndPort {

        @Bean
        LettuceConnectionFactory factory(@Value("${spring.data.redis.host}") String host,
                @Value("${spring.data.redis.port}") int port) {
            return new LettuceConnectionFactory(host, port);
        }
    }

    @Test
    void usage() {
        assertWritesToTheTestServer(application.withUserConfiguration(FromHostAndPort.class));
    }

    @Test
    void bootsFactoryAndTheApplicationsOwnSeeTheSameData() {
        application.run(context -> {
            context.getBean(StringRedisTemplate.class).opsForValue().set("session", "ann");
            assertThat(context.getBean(StringRedisTemplate.class).opsForValue().get("session")).isEqualTo("ann");
            RedisProperties bound = context.getBean(RedisProperties.class);
            try (Jedis own = new Jedis(bound.getHost(), bound.getPort())) {
                own.select(bound.getDatabase());
                assertThat(own.get("session")).isEqualTo("ann");
            }
        });
    }

    @Test
    void propertiesThatDoNotApplyAreRemoved() {
        application.run(context -> {
            TestRedis redis = context.getBean(TestRedis.class);
            RedisProperties bound = context.getBean(RedisProperties.class);
            assertThat(bound).extracting("host", "port", "url", "ssl.enabled")
                    .containsExactly(redis.host(), redis.port(), redis.uri(), false);
            assertThat(bound).extracting("username", "password", "sentinel", "cluster", "ssl.bundle").containsOnlyNulls();
            assertThat(context.getEnvironment().getProperty("spring.data.redis.sentinel.nodes[0]")).isEmpty();
            assertThat(context.getEnvironment().resolvePlaceholders("${spring.redis.port} ${spring.redis.password:unset}"))
                    .isEqualTo(redis.port() + " unset");
        });
    }

    @Test
    void thePasswordAndTheCertificatesAreThoseOfTheServer() {
        application.withBean(TestRedis.class, () -> TestRedis.builder().tls().config("requirepass", "known").start())
                .run(context -> {
                    RedisProperties bound = context.getBean(RedisProperties.class);
                    assertThat(bound).extracting("password", "ssl.enabled").containsExactly("known", true);
                    assertThat(context.getBean(SslBundles.class).getBundle(bound.getSsl().getBundle()).getStores()
                            .getTrustStore().size()).isOne();
                });
    }

    static class FromSentinels {

        @Bean
        LettuceConnectionFactory factory(@Value("${spring.data.redis.sentinel.master}") String master,
                @Value("${spring.data.redis.sentinel.nodes}") String node) {
            return new LettuceConnectionFactory(new RedisSentinelConfiguration(master, Set.of(node)));
        }
    }

    @Test
    void theSentinelsAreThoseOfTheServer() {
        assertWritesToTheTestServer(application.withUserConfiguration(FromSentinels.class)
                .withBean(TestRedis.class, () -> TestRedis.builder().sentinels(1).start()));
    }

    @Test
    void missingSentinelsAreExplained() {
        RedisSentinelConfiguration none = new RedisSentinelConfiguration("production", Set.of());
        application.withBean(RedisConnectionFactory.class, () -> new LettuceConnectionFactory(none))
                .run(context -> assertThat(context).getFailure().rootCause().hasMessageContaining("sentinels(1)"));
    }

    static class FromClusterNodes {

        @Bean
        LettuceConnectionFactory factory(RedisProperties properties) {
            return new LettuceConnectionFactory(new RedisClusterConfiguration(properties.getCluster().getNodes()));
        }
    }

    @Test
    void theClusterIsThatOfTheTest() {
        application.withUserConfiguration(FromClusterNodes.class).withBean(TestCluster.class, () -> TestCluster.start(1))
                .run(context -> {
                    context.getBean(StringRedisTemplate.class).opsForValue().increment("visits");
                    assertThat(context.getBean(TestCluster.class).call("GET", "visits")).isEqualTo("1");
                });
    }

    static class ClusterFromProperties {

        @Bean
        TestCluster cluster(@Value("${spring.data.redis.password}") String password) {
            return TestRedis.builder().tls().config("requirepass", password).startCluster(2);
        }
    }

    @Test
    void bootsFactoryUsesTheClusterToo() {
        ApplicationContextRunner runner = application.withUserConfiguration(ClusterFromProperties.class);
        for (ApplicationContextRunner each : List.of(runner, runner.withBean(TestRedis.class, TestRedis::start))) {
            each.run(context -> {
                StringRedisTemplate template = context.getBean(StringRedisTemplate.class);
                TestCluster cluster = context.getBean(TestCluster.class);
                template.opsForValue().increment("visits");
                assertThat(template.opsForValue().get("visits")).isEqualTo(cluster.call("GET", "visits")).isEqualTo("1");
                assertThatThrownBy(() -> template.execute(RedisScript.of("return 1", Long.class), List.of("a", "b")))
                        .rootCause().hasMessageContaining("CROSSSLOT");
                assertThat(context.getBean(RedisProperties.class).getPort()).isEqualTo(cluster.port());
            });
        }
    }

    static class ServerFromProperties {

        @Bean
        TestRedis redis(@Value("${spring.data.redis.password}") String password) {
            return TestRedis.builder().config("requirepass", password).start();
        }
    }

    @Test
    void theServerCanBeConfiguredFromTheApplicationsProperties() {
        ApplicationContextRunner runner = application.withUserConfiguration(ServerFromProperties.class);
        assertWritesToTheTestServer(runner);
        runner.run(context -> assertThat(context.getBean(TestRedis.class).password()).contains("secret"));
    }

    record Tenants(List<RedisConnectionFactory> factories) {
    }

    static Stream<Supplier<Object>> beansForTheDevelopersRedis() {
        RedisStandaloneConfiguration standalone = new RedisStandaloneConfiguration(HOST, PORT);
        RedisSentinelConfiguration sentinel = new RedisSentinelConfiguration("production", Set.of(ADDRESS));
        RedisClusterConfiguration cluster = new RedisClusterConfiguration(List.of(ADDRESS));
        Function<RedisConfiguration, LettuceConnectionFactory> lettuce = LettuceConnectionFactory::new;
        return Stream.of(
                () -> new LettuceConnectionFactory(HOST, PORT),
                () -> lettuce.apply(standalone),
                () -> lettuce.apply(sentinel),
                () -> lettuce.apply(cluster),
                () -> lettuce.apply(new RedisStaticMasterReplicaConfiguration(HOST, PORT)),
                () -> lettuce.apply(new RedisSocketConfiguration("/no/such/" + ADDRESS)),
                () -> new JedisConnectionFactory(standalone),
                () -> new JedisConnectionFactory(sentinel),
                () -> new JedisConnectionFactory(cluster),
                () -> new StringRedisTemplate(lettuce.apply(standalone)),
                () -> spy(lettuce.apply(standalone)),
                () -> new ProxyFactory(lettuce.apply(standalone)).getProxy(),
                () -> Map.of("shop", new StringRedisTemplate(lettuce.apply(standalone))),
                () -> new Tenants(List.of(lettuce.apply(standalone))),
                () -> RedisCacheManager.create(new JedisConnectionFactory(standalone)));
    }

    @ParameterizedTest
    @MethodSource("beansForTheDevelopersRedis")
    void aFactoryThatPointsElsewhereFailsTheContext(Supplier<Object> bean) {
        application.withBean("cache", Object.class, bean).run(context -> assertThat(context).getFailure().rootCause()
                .hasMessageContainingAll("'cache'", ADDRESS + ", which is not the test's Redis"));
    }

    @Test
    void aServerCanBeAllowedOnPurpose() {
        application.withBean(RedisConnectionFactory.class, () -> new LettuceConnectionFactory(HOST, PORT))
                .withPropertyValues("readis.testing.allowed-servers=localhost:" + PORT)
                .run(context -> assertThat(context).hasNotFailed());
    }

    @Test
    void aFactoryThatWasRegisteredReadyMadeIsCheckedToo() {
        application.withInitializer(context -> context.getBeanFactory()
                        .registerSingleton("cache", new LettuceConnectionFactory(HOST, PORT)))
                .run(context -> assertThat(context).getFailure().hasMessageContaining("not the test's Redis"));
    }

    @Test
    void aFactoryWithAnUnknownAddressFailsTheContextUnlessItIsAllowed() {
        ApplicationContextRunner runner = application.withBean("custom", RedisConnectionFactory.class,
                () -> (RedisConnectionFactory) Proxy.newProxyInstance(getClass().getClassLoader(),
                        new Class<?>[] {RedisConnectionFactory.class},
                        (proxy, method, arguments) -> method.invoke("unknown", arguments)));
        runner.run(context -> assertThat(context).getFailure().rootCause()
                .hasMessageContainingAll("'custom'", "cannot be determined", "readis.testing.allowed-beans"));
        runner.withPropertyValues("readis.testing.allowed-beans=custom")
                .run(context -> assertThat(context).hasSingleBean(StringRedisTemplate.class));
    }

    static class LazyUser {

        @Bean
        Tenants tenants(@Lazy RedisConnectionFactory factory) {
            return new Tenants(List.of(factory, (RedisConnectionFactory) new ProxyFactory(factory).getProxy()));
        }
    }

    @Test
    void springsProxiesStandForTheirTargets() {
        assertWritesToTheTestServer(application.withUserConfiguration(LazyUser.class));
    }

    @Test
    void aMockPointsNowhere() {
        application.withBean(RedisConnectionFactory.class, () -> mock(LettuceConnectionFactory.class))
                .run(context -> assertThat(context).hasNotFailed());
    }
}
