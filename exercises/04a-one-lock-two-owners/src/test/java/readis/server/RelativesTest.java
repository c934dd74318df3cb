package readis.server;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import readis.protocol.Reply;

/// Your tests against related bugs: two more cases in which a key is expired or missing at WATCH.
class RelativesTest extends TwoWorkers {

    /// Worker `one` watches the expired lock. Worker `two` only reads it, which deletes the expired key. That is not a
    /// change, so `one` must get the lock.
    @Test
    void whoComesFirstGetsTheLock() {
        throw new UnsupportedOperationException("04a task 4: Tests against related bugs");
    }

    /// Worker `one` watches a lock that has never existed, and `two` takes it. The EXEC of `one` must return nil.
    @Test
    void aLockThatNobodyEverHadIsWatchedToo() {
        throw new UnsupportedOperationException("04a task 4: Tests against related bugs");
    }
}
