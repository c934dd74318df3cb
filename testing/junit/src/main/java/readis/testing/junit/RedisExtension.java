package readis.testing.junit;

import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import readis.testing.TestRedis;
import readis.testing.TestRedisBuilder;

/// Starts and stops a [TestRedis] with the tests. A static field gives one server per class, which is
/// [reset][TestRedis#reset] before each test:
///
/// ```java
/// @RegisterExtension
/// static RedisExtension redis = RedisExtension.builder().config("maxmemory", "10mb").build();
/// ```
///
/// An instance field gives a new server per test, so tests can run in parallel. Tests can also take a [TestRedis]
/// parameter; with `@ExtendWith(RedisExtension.class)` that needs no field.
public final class RedisExtension
        implements BeforeAllCallback, BeforeEachCallback, AfterEachCallback, AfterAllCallback, ParameterResolver {

    private final TestRedisBuilder settings;
    private Optional<TestRedis> server = Optional.empty();

    /// How many classes are being tested with this server: one, and those nested in it.
    private int classes;

    /// A server with the settings of [TestRedis#start].
    public RedisExtension() {
        this(TestRedis.builder());
    }

    private RedisExtension(TestRedisBuilder settings) {
        this.settings = settings;
    }

    /// For a server with other settings.
    public static Builder builder() {
        return new Builder();
    }

    /// Configures the server.
    public static final class Builder {

        private final TestRedisBuilder settings = TestRedis.builder();

        private Builder() {
        }

        /// See [TestRedisBuilder#config].
        public Builder config(String name, String... values) {
            settings.config(name, values);
            return this;
        }

        /// See [TestRedisBuilder#replicas].
        public Builder replicas(int count) {
            settings.replicas(count);
            return this;
        }

        /// See [TestRedisBuilder#sentinels].
        public Builder sentinels(int count) {
            settings.sentinels(count);
            return this;
        }

        /// See [TestRedisBuilder#tls].
        public Builder tls() {
            settings.tls();
            return this;
        }

        public RedisExtension build() {
            return new RedisExtension(settings);
        }
    }

    /// The server of the running test.
    ///
    /// @throws IllegalStateException when no test runs
    public synchronized TestRedis server() {
        return server.orElseThrow(() -> new IllegalStateException(
                "The server starts with the tests: ask for it in a test, or in a method that runs before one."));
    }

    /// See [TestRedis#host].
    public String host() {
        return server().host();
    }

    /// See [TestRedis#port].
    public int port() {
        return server().port();
    }

    /// See [TestRedis#uri].
    public String uri() {
        return server().uri();
    }

    /// See [TestRedis#advance].
    public void advance(Duration duration) {
        server().advance(duration);
    }

    /// See [TestRedis#call].
    public Object call(Object... words) {
        return server().call(words);
    }

    private synchronized void start() {
        server = Optional.of(settings.start());
    }

    private synchronized void stop() {
        server.ifPresent(TestRedis::close);
        server = Optional.empty();
    }

    /// Only for what belongs to the class.
    @Override
    public synchronized void beforeAll(ExtensionContext context) {
        if (classes++ == 0) {
            start();
        }
    }

    @Override
    public synchronized void beforeEach(ExtensionContext context) {
        if (classes > 0) {
            server().reset();
        } else {
            start();
        }
    }

    @Override
    public synchronized void afterEach(ExtensionContext context) {
        if (classes == 0) {
            stop();
        }
    }

    @Override
    public synchronized void afterAll(ExtensionContext context) {
        if (--classes == 0) {
            stop();
        }
    }

    @Override
    public synchronized boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return server.isPresent() && parameter.getParameter().getType() == TestRedis.class;
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        return server();
    }
}
