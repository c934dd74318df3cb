package readis.testing.spring;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.ClassOrderer;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestClassOrder;
import org.junit.jupiter.api.TestInstance;
import org.springframework.context.annotation.Bean;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.ContextConfiguration;
import org.springframework.test.context.ContextHierarchy;
import org.springframework.test.context.NestedTestConfiguration;
import org.springframework.test.context.TestPropertySource;
import org.springframework.test.context.junit.jupiter.SpringJUnitConfig;
import readis.testing.TestRedis;

/// One server for several contexts, which Spring reuses. The nested classes run in order.
@Tag("ci")
@SpringJUnitConfig(SharedServerTest.Server.class)
@AutoConfigureTestRedis
@TestPropertySource(properties = "spring.data.redis.database=1")
@TestClassOrder(ClassOrderer.OrderAnnotation.class)
class SharedServerTest {

    private static TestRedis redis;

    static class Server {

        @Bean(destroyMethod = "")
        TestRedis redis() {
            return redis;
        }
    }

    static class Child {
    }

    private static void assertUses(int database) {
        redis.reset();
        redis.call("SET", "k", "v");
        assertThat(redis.call("INFO", "keyspace")).asString().contains("db" + database + ":keys=1");
    }

    @BeforeAll
    static void start() {
        redis = TestRedis.start();
    }

    @AfterAll
    static void theOuterClassHasItsDatabaseAgain() {
        try {
            assertUses(1);
        } finally {
            redis.close();
        }
    }

    @Test
    void theFirstContextHasItsDatabase() {
        assertUses(1);
    }

    @Nested
    @Order(1)
    @TestPropertySource(properties = "spring.data.redis.database=2")
    class ASecondContext {

        @Test
        void hasItsDatabaseAndMayChooseAnother() {
            assertUses(2);
            redis.useDatabase(5);
        }
    }

    @Nested
    @Order(2)
    class TheFirstContextAgain {

        @BeforeAll
        @AfterAll
        static void alsoAroundTheClass() {
            assertUses(1);
        }

        @BeforeEach
        @AfterEach
        void alsoAroundTheTest() {
            assertUses(1);
        }

        @Test
        void hasItsDatabase() {
            assertUses(1);
        }
    }

    @Nested
    @Order(3)
    @TestPropertySource(properties = "spring.data.redis.database=2")
    class TheSecondContextAgain {

        @Test
        void keepsItsChoice() {
            assertUses(5);
        }
    }

    @Nested
    @Order(4)
    @TestPropertySource(properties = "spring.data.redis.database=2")
    class AChoiceBeforeAllTests {

        @BeforeAll
        static void choose() {
            redis.useDatabase(6);
        }

        @Test
        void isKept() {
            assertUses(6);
        }
    }

    @Nested
    @Order(5)
    @TestPropertySource(properties = "spring.data.redis.database=2")
    @TestInstance(TestInstance.Lifecycle.PER_CLASS)
    class AChoiceInTheConstructor {

        AChoiceInTheConstructor() {
            redis.useDatabase(7);
        }

        @Test
        void isKept() {
            assertUses(7);
        }
    }

    @NestedTestConfiguration(NestedTestConfiguration.EnclosingConfiguration.OVERRIDE)
    @ContextHierarchy({@ContextConfiguration(classes = Server.class), @ContextConfiguration(classes = Child.class)})
    @AutoConfigureTestRedis
    @TestPropertySource(properties = "spring.data.redis.database=3")
    abstract static class InAHierarchy {

        @Test
        void hasItsDatabase() {
            assertUses(3);
        }
    }

    @Nested
    @Order(6)
    class AHierarchy extends InAHierarchy {
    }

    @Nested
    @Order(7)
    class TheHierarchyAgain extends InAHierarchy {
    }

    /// The context that started last has database 3 too, and has left a key there, so nothing would be copied.
    @Nested
    @Order(8)
    @TestPropertySource(properties = "spring.data.redis.database=3")
    class ANewContextAfterAReusedOne {

        @BeforeAll
        static void seed() {
            redis.call("SET", "seeded", "v");
        }

        @Test
        void findsWhatItHasSeeded() {
            assertThat(redis.call("GET", "seeded")).isEqualTo("v");
        }
    }

    @Nested
    @Order(9)
    @TestPropertySource(properties = "spring.data.redis.database=4")
    @DirtiesContext(classMode = DirtiesContext.ClassMode.AFTER_EACH_TEST_METHOD)
    class ADirtiedContext {

        @Test
        void mayChooseAnother() {
            redis.useDatabase(8);
            assertUses(8);
        }
    }

    @Nested
    @Order(10)
    class TheFirstContextAfterADirtiedOne {

        @Test
        void doesNotInheritItsChoice() {
            assertUses(1);
        }
    }
}
