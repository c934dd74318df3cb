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
        theLockHasExpired();
        one.call("WATCH lock");
        one.call("MULTI");
        one.call("SET lock alice");
        two.call("SET lock bob");
        assertThat(one.call("EXEC")).isEqualTo(Reply.NULL_ARRAY);
        assertThat(two.call("GET lock")).isEqualTo(Reply.bulk("bob"));
    }
}
