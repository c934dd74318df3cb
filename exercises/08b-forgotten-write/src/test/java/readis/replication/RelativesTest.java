package readis.replication;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/// Your tests against bugs of the same family: two more moments at which a link may break.
class RelativesTest extends BrokenLink {

    /// The master writes two words as one. Wherever in them the link breaks, the replica has both in the end, in order.
    @Test
    void aTransactionMayBeCutAnywhere() {
        throw new UnsupportedOperationException("08b task 4: Tests for related bugs");
    }

    /// The link breaks, and the master writes something before the replica is back.
    @Test
    void aWriteWhileTheReplicaIsAwayReachesIt() {
        throw new UnsupportedOperationException("08b task 4: Tests for related bugs");
    }
}
