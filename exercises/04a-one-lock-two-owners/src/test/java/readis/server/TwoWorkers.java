package readis.server;

import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/// Test fixture: a whole server with a manual clock, and two clients. Do not modify it.
class TwoWorkers {

    protected final TestServer server = TestServer.start("--enable-debug-command", "yes");
    protected final WireClient one = server.connect();
    protected final WireClient two = server.connect();

    /// Disables active expiry, so that keys are deleted only on access and the tests are deterministic.
    @BeforeEach
    void leaveTheDeadAlone() {
        one.call("DEBUG SET-ACTIVE-EXPIRE 0");
    }

    /// Leaves key `lock` expired but not yet deleted.
    protected final void theLockHasExpired() {
        one.call("SET lock carol PX 100");
        pass(101);
    }

    /// Advances the server's clock.
    protected final void pass(long milliseconds) {
        server.clock().advance(Duration.ofMillis(milliseconds));
    }

    @AfterEach
    void stop() {
        one.close();
        two.close();
        server.close();
    }
}
