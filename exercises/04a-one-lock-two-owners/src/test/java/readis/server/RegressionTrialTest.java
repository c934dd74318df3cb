package readis.server;

import org.junit.jupiter.api.Test;
import readis.kit.Task;
import readis.kit.Trial;

/// Your tests must pass on the reference and fail on the planted bugs.
class RegressionTrialTest {

    @Test
    @Task(1)
    void yourTestHoldsOnTheHouse() {
        Trial.of("readis.server.TwoOwnersTest").onTheHouse().assertHolds();
    }

    @Test
    @Task(1)
    void yourTestFailsOnTheBug() {
        Trial.of("readis.server.TwoOwnersTest").on("ignores-the-dead").assertFails();
    }

    @Test
    @Task(4)
    void theRelativesHoldOnTheHouse() {
        Trial.of("readis.server.RelativesTest").onTheHouse().assertHolds();
    }

    @Test
    @Task(4)
    void theRelativesNoticeABurialThatCounts() {
        Trial.of("readis.server.RelativesTest").on("a-burial-is-a-change").assertFailsIn("whoComesFirstGetsTheLock");
    }

    @Test
    @Task(4)
    void theRelativesNoticeThatTheMissingAreIgnored() {
        Trial.of("readis.server.RelativesTest").on("ignores-the-absent")
                .assertFailsIn("aLockThatNobodyEverHadIsWatchedToo");
    }
}
