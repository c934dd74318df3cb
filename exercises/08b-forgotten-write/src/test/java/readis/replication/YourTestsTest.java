package readis.replication;

import org.junit.jupiter.api.Test;
import readis.kit.Task;
import readis.kit.Trial;

/// Tests of your tests: they must hold on the reference, and fail where a bug has been planted into it.
class YourTestsTest {

    private static final String REPORT = "readis.replication.ForgottenWriteTest";
    private static final String RELATIVES = "readis.replication.RelativesTest";

    @Test
    @Task(1)
    void theReportHoldsOnTheReferenceAndFailsOnTheBug() {
        Trial.of(REPORT).onTheHouse().assertHolds();
        Trial.of(REPORT).on("asks-for-the-rest").assertFails();
    }

    @Test
    @Task(4)
    void theRelativesHoldOnTheReference() {
        Trial.of(RELATIVES).onTheHouse().assertHolds();
    }

    @Test
    @Task(4)
    void theyNoticeAReplicaThatRepeatsHalfATransaction() {
        Trial.of(RELATIVES).on("keeps-what-had-begun").assertFailsIn("aTransactionMayBeCutAnywhere");
    }

    /// This bug shows at other cuts than the one above.
    @Test
    @Task(4)
    void theyNoticeAReplicaThatResumesInsideACommand() {
        Trial.of(RELATIVES).on("resumes-inside-a-command").assertFailsIn("aTransactionMayBeCutAnywhere");
    }

    @Test
    @Task(4)
    void theyNoticeAReplicaThatChangesTheOrder() {
        Trial.of(RELATIVES).on("applies-backwards").assertFailsIn("aTransactionMayBeCutAnywhere");
    }

    @Test
    @Task(4)
    void theyNoticeAMasterThatSendsOnlyWhatIsNew() {
        Trial.of(RELATIVES).on("sends-only-what-is-new").assertFailsIn("aWriteWhileTheReplicaIsAwayReachesIt");
    }
}
