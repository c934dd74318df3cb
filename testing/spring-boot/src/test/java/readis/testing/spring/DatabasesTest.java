package readis.testing.spring;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.logging.Logger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.LazyInitializationBeanFactoryPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.data.redis.RedisAutoConfiguration;
import org.springframework.boot.autoconfigure.data.redis.RedisProperties;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.data.redis.connection.RedisStandaloneConfiguration;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.data.redis.core.StringRedisTemplate;
import readis.testing.TestCluster;
import readis.testing.TestRedis;
import redis.clients.jedis.Jedis;

/// Applications that use another database than 0.
@Tag("ci")
class DatabasesTest {

    private final ApplicationContextRunner application = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(RedisAutoConfiguration.class, TestRedisAutoConfiguration.class));
    private final ApplicationContextRunner inDatabaseOne = application.withPropertyValues("spring.data.redis.database=1");

    private static void assertUses(int database, ApplicationContext context) {
        TestRedis redis = context.getBean(TestRedis.class);
        redis.reset();
        context.getBean(StringRedisTemplate.class).opsForValue().set("session", "ann");
        assertThat(redis.call("GET", "session")).isEqualTo("ann");
        assertThat(context.getBean(LettuceConnectionFactory.class).getDatabase()).isEqualTo(database);
        assertThat(context.getBean(RedisProperties.class).getDatabase()).isEqualTo(database);
    }

    @Test
    void flushingOneDatabaseLeavesTheOther() {
        inDatabaseOne.run(context -> {
            TestRedis redis = context.getBean(TestRedis.class);
            try (Jedis second = new Jedis(redis.host(), redis.port())) {
                second.set("queue", "job");
                context.getBean(LettuceConnectionFactory.class).getConnection().serverCommands().flushDb();
                assertThat(second.get("queue")).isEqualTo("job");
            }
        });
    }

    @ParameterizedTest
    @CsvSource({"database=1, 1", "database=${REDIS_DATABASE_OF_SHOP:2}, 2", "database=20, 20", "database=${unset}, 0",
        "url=redis://ann:a/1@redis.example:6379/4, 4", "url=redis://redis.example:6379, 0", "url=${unset}, 0",
        "database=999999999, 0"})
    void theFactoryThePropertyAndTheTestAgree(String property, int database) {
        application.withPropertyValues("spring.data.redis." + property).run(context -> assertUses(database, context));
    }

    @Test
    void sentinelsAndReplicasUseItToo() {
        inDatabaseOne.withBean(TestRedis.class, () -> TestRedis.builder().replicas(1).sentinels(1).start()).run(context -> {
            assertUses(1, context);
            TestRedis redis = context.getBean(TestRedis.class);
            redis.call("SET", "seeded", "yes");
            assertThat(redis.replicas().getFirst().call("GET", "session")).isEqualTo("ann");
        });
    }

    @Test
    void aDatabaseThatTheServerLacksBecomesZero() {
        inDatabaseOne.withBean(TestCluster.class, () -> TestCluster.start(1)).run(context -> assertUses(0, context));
        inDatabaseOne.withBean(TestRedis.class, () -> TestRedis.builder().config("databases 1").start())
                .run(context -> assertUses(0, context));
    }

    static class Seeder {

        @Bean
        Object seed(TestRedis redis) {
            return redis.call("SET", "seeded", "yes");
        }
    }

    @Test
    void anotherBeanSeedsTheDatabaseOfTheApplication() {
        inDatabaseOne.withUserConfiguration(Seeder.class)
                .run(context -> assertThat(context.getBean(StringRedisTemplate.class).hasKey("seeded")).isTrue());
    }

    private static TestRedis seededIn(int... databases) {
        TestRedis redis = TestRedis.start();
        for (int database : databases) {
            redis.call("SELECT", database);
            redis.call("SET", "seeded in " + database, "yes");
        }
        return redis;
    }

    @Test
    void theApplicationSeesWhatTheServersOwnBeanHasSeeded() {
        inDatabaseOne.withBean(TestRedis.class, () -> seededIn(0)).run(context ->
                assertThat(context.getBean(StringRedisTemplate.class).keys("*")).containsExactly("seeded in 0"));
        inDatabaseOne.withBean(TestRedis.class, () -> seededIn(0, 1)).run(context ->
                assertThat(context.getBean(StringRedisTemplate.class).keys("*")).containsExactly("seeded in 1"));
    }

    @Test
    void theTestsOwnSelectIsKept() {
        application.withBean(TestRedis.class, () -> seededIn(2))
                .run(context -> assertThat(context.getBean(TestRedis.class).call("GET", "seeded in 2")).isEqualTo("yes"));
    }

    static class OwnFactory {

        @Bean
        LettuceConnectionFactory factory(RedisProperties properties, @Value("${shop.database}") int database) {
            RedisStandaloneConfiguration own = new RedisStandaloneConfiguration(properties.getHost(), properties.getPort());
            own.setDatabase(database);
            return new LettuceConnectionFactory(own);
        }
    }

    @ParameterizedTest
    @CsvSource({"shop.database=0, spring.data.redis.database=1",
        "shop.database=${spring.data.redis.database}, spring.data.redis.url=redis://redis.example:6379/2"})
    void theTestAndItsSeedsFollowTheOnlyFactory(String own, String boot) {
        inDatabaseOne.withPropertyValues(own, boot).withUserConfiguration(Seeder.class, OwnFactory.class).run(context -> {
            context.getBean(StringRedisTemplate.class).rename("seeded", "renamed");
            assertThat(context.getBean(TestRedis.class).call("GET", "renamed")).isEqualTo("yes");
        });
    }

    @Test
    void theTestFollowsTheOnlyFactoryToTheDefaultOfAPlaceholder() {
        application.withPropertyValues("shop.database=${spring.data.redis.database:2}")
                .withUserConfiguration(Seeder.class, OwnFactory.class).run(context -> {
                    assertThat(context.getBean(LettuceConnectionFactory.class).getDatabase()).isEqualTo(2);
                    context.getBean(StringRedisTemplate.class).rename("seeded", "renamed");
                    assertThat(context.getBean(TestRedis.class).call("GET", "renamed")).isEqualTo("yes");
                });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void springBootIgnoresTheOldPrefix(boolean isLazy) {
        application.withPropertyValues("spring.redis.database=5").withInitializer(context -> {
            if (isLazy) {
                context.addBeanFactoryPostProcessor(new LazyInitializationBeanFactoryPostProcessor());
            }
        }).run(context -> {
            assertUses(0, context);
            String either = "${spring.data.redis.database:${spring.redis.database}}";
            assertThat(context.getEnvironment().resolvePlaceholders(either)).isEqualTo("5");
        });
    }

    @Test
    void withoutSpringDataTheTestFollowsTheOldPrefix() {
        new ApplicationContextRunner().withConfiguration(AutoConfigurations.of(TestRedisAutoConfiguration.class))
                .withClassLoader(new FilteredClassLoader("org.springframework.data.redis", "org.redisson"))
                .withPropertyValues("spring.redis.database=5").run(context -> {
                    TestRedis redis = context.getBean(TestRedis.class);
                    redis.call("SET", "seeded", "yes");
                    assertThat(redis.call("INFO", "keyspace")).asString().contains("db5:keys=1");
                });
    }

    /// These tests have SLF4J's API but no provider, so the warning goes to the JDK's logger.
    @ParameterizedTest
    @CsvSource({"spring.redis.database=2, 0, 2", "spring.data.redis.database=1, 1, 0"})
    void aClientOnAnotherDatabaseCausesAWarning(String property, int ofCall, int ofClient) {
        application.withPropertyValues(property).run(context -> {
            TestRedis redis = context.getBean(TestRedis.class);
            try (Jedis own = new Jedis(redis.host(), redis.port())) {
                own.select(ofClient);
                own.set("session", "ann");
            }
            List<String> warnings = new ArrayList<>();
            Logger logger = Logger.getLogger(TestRedis.class.getName());
            logger.setFilter(entry -> !warnings.add(entry.getMessage()));
            try {
                assertThat(redis.call("GET", "session")).isNull();
            } finally {
                logger.setFilter(null);
            }
            assertThat(warnings).singleElement().asString()
                    .contains("read from database " + ofCall, "useDatabase(" + ofClient + ")");
        });
    }

    @Test
    void aSharedServerFollowsTheLatestContext() {
        try (TestRedis shared = TestRedis.start()) {
            for (int database : new int[] {1, 0}) {
                application.withPropertyValues("spring.data.redis.database=" + database)
                        .withBean(TestRedis.class, () -> shared, bean -> bean.setDestroyMethodName(""))
                        .run(context -> assertUses(database, context));
            }
        }
    }

    @Test
    void aUrlWithoutAPathMeansDatabaseZeroAsInSpringBoot() {
        inDatabaseOne.withPropertyValues("spring.data.redis.url=redis://redis.example:6379")
                .run(context -> assertUses(0, context));
    }

    @ParameterizedTest
    @CsvSource({"SELECT, 0", "CONFIG, 1"})
    void theServerMayLackACommand(String command, int database) {
        application.withPropertyValues("spring.data.redis.database=" + database)
                .withBean(TestRedis.class, () -> TestRedis.builder().config("rename-command", command, "").start())
                .run(context -> assertUses(database, context));
    }

    @ParameterizedTest
    @CsvSource({"timeout=1s, ${spring.data.redis.database}, 0", "timeout=1s, ${spring.data.redis.database:2}, 2",
        "database=1, ${spring.data.redis.database:2}, 1", "url=redis://redis.example/3, ${spring.data.redis.database:0}, 3",
        "database=1, ${spring.redis.database:${queue:2}}, 2", "database=1, ${spring.redis.database:2}, 2",
        "database=1, ${spring.redis.database:${spring.data.redis.database:0}}, 1", "timeout=1s, ${spring.redis.database}, 0",
        "timeout=1s, ${spring.redis.database:20}, 0", "timeout=1s, ${spring.data.redis.database:-1}, -1"})
    void aPlaceholderIsResolvedAndKeepsItsDefault(String property, String placeholder, String database) {
        application.withPropertyValues("spring.data.redis." + property).run(context ->
                assertThat(context.getEnvironment().resolveRequiredPlaceholders(placeholder)).isEqualTo(database));
    }

    @Test
    void aPolicyThatOnlyProductionCanResolveIsNoError() {
        application.withPropertyValues("spring.data.redis.lettuce.read-from=${unset}")
                .run(context -> assertUses(0, context));
    }
}
