package readis.server;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import readis.protocol.Reply;

/// Your regression test, which reproduces the incident on a whole server.
class TwoOwnersTest extends TwoWorkers {

    /// Worker `one` watches the expired lock, but `two` takes it first. The EXEC of `one` must return nil, and the lock
    /// must keep the value that `two` set.
    @Test
    void whoComesTooLateHearsNil() {
        throw new UnsupportedOperationException("04a task 1: A test that shows the bug");
    }
}
