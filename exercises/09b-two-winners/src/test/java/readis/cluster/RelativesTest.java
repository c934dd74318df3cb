package readis.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/// Your tests against bugs of the same family: votes that count where they should not, and votes that are never given.
class RelativesTest {

    private final SixNodes cluster = new SixNodes(9);

    /// `b` and `d` are cut off from the others, so `d` can get one vote of three. It is told to take over, and ten seconds
    /// later it is told so again. It never wins.
    @Test
    void oneVoteOfThreeIsNeverEnough() {
        throw new UnsupportedOperationException("09b task 4: Tests against related bugs");
    }

    /// `d` is told to take over, and ten seconds later `e`. Both win, each in an epoch of its own.
    @Test
    void theNextElectionGetsNewVotes() {
        throw new UnsupportedOperationException("09b task 4: Tests against related bugs");
    }
}
