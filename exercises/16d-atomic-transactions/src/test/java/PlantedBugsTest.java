import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import readis.kit.Task;
import readis.kit.Trial;

/// Your simulator must pass on the book's server and fail on each planted bug.
class PlantedBugsTest {

    private static final Trial YOURS = Trial.of("SimulatorProperties");

    /// A simulator that always fails would appear to catch every bug.
    @BeforeEach
    void noSeedFailsOnTheBooksServer() {
        YOURS.onTheHouse().assertHolds();
    }

    @Test
    @Task(1)
    void halfATransactionHasArrived() {
        YOURS.on("applies-each-command-at-once").assertFails();
    }

    @Test
    @Task(2)
    void theLinkBreaks() {
        YOURS.on("applies-the-rest-of-a-broken-link").assertFails();
    }

    @Test
    @Task(3)
    void theReplicaLosesPower() {
        YOURS.on("replica-logs-no-multi").assertFails();
    }

    @Test
    @Task(4)
    void theMasterLosesPower() {
        YOURS.on("master-logs-no-multi").assertFails();
    }
}
