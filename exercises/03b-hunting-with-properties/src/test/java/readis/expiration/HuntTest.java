package readis.expiration;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import readis.kit.Task;
import readis.kit.Trial;

/// Your properties must pass on the reference and fail on each of six planted bugs.
class HuntTest {

    private static final Trial YOURS = Trial.of("readis.expiration.ConditionProperties");
    private static boolean held;

    /// A property that fails on the reference would appear to catch every bug.
    @BeforeEach
    void theyHoldOnTheHouse() {
        if (!held) {
            YOURS.onTheHouse().assertHolds();
            held = true;
        }
    }

    @Test
    @Task(1)
    void whoSaysNoDoesIt() {
        YOURS.on("says-no-and-does-it").assertFails();
    }

    @Test
    @Task(2)
    void equalCountsAsLater() {
        YOURS.on("equal-counts-as-later").assertFails();
    }

    @Test
    @Task(3)
    void onlyTheMortalCanDieEarlier() {
        YOURS.on("only-the-mortal-can-die-earlier").assertFails();
    }

    @Test
    @Task(4)
    void oneConditionIsEnough() {
        YOURS.on("one-condition-is-enough").assertFails();
    }

    @Test
    @Task(5)
    void thePastNeedsNoLeave() {
        YOURS.on("the-past-needs-no-leave").assertFails();
    }

    @Test
    @Task(6)
    void theClockCountsInFullSeconds() {
        YOURS.on("the-clock-counts-in-full-seconds").assertFails();
    }
}
