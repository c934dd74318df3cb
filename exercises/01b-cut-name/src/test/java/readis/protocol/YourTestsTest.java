package readis.protocol;

import org.junit.jupiter.api.Test;
import readis.kit.Task;
import readis.kit.Trial;

/// Your tests must pass on the reference and fail on the planted bugs.
class YourTestsTest {

    private static final String REPORT = "readis.protocol.CutNameTest";
    private static final String EVERY_CUT = "readis.protocol.EveryCutTest";
    private static final String SERVER = "readis.server.CutNameServerTest";

    @Test
    @Task(1)
    void theReportHoldsOnTheHouseAndFailsOnTheBug() {
        Trial.of(REPORT).onTheHouse().assertHolds();
        Trial.of(REPORT).on("fridays-patch").assertFails();
    }

    @Test
    @Task(3)
    void everyCutHoldsOnTheHouseAndFailsOnTheBug() {
        Trial.of(EVERY_CUT).onTheHouse().assertHolds();
        Trial.of(EVERY_CUT).on("fridays-patch").assertFails();
    }

    @Test
    @Task(3)
    void everyCutCatchesALineThatForgetsTheCarriageReturn() {
        Trial.of(EVERY_CUT).on("forgets-the-carriage-return").assertFails();
    }

    @Test
    @Task(3)
    void everyCutCatchesAPayloadThatForgetsHalfALineEnd() {
        Trial.of(EVERY_CUT).on("forgets-half-a-line-end").assertFails();
    }

    @Test
    @Task(4)
    void theServersTestHoldsOnTheHouseAndFailsOnTheBug() {
        Trial.of(SERVER).onTheHouse().assertHolds();
        Trial.of(SERVER).on("fridays-patch").assertFails();
    }
}
