package readis.security;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import readis.kit.Task;
import readis.kit.Trial;

/// Your properties must pass on the reference and fail on each of seven planted bugs.
class HolesTest {

    private static final Trial YOURS = Trial.of("readis.security.RightsProperties");
    private static boolean held;

    /// A property that fails on the reference would appear to catch every bug.
    @BeforeEach
    void theyHoldOnTheReference() {
        if (!held) {
            YOURS.onTheHouse().assertHolds();
            held = true;
        }
    }

    @Test
    @Task(1)
    void selectorsHelpEachOther() {
        YOURS.on("selectors-help-each-other").assertFails();
    }

    @Test
    @Task(2)
    void scriptsNeedNoKeys() {
        YOURS.on("scripts-need-no-keys").assertFails();
    }

    @Test
    @Task(3)
    void onlyTheFirstKeyIsLookedAt() {
        YOURS.on("only-the-first-key").assertFails();
    }

    @Test
    @Task(4)
    void subcommandsStay() {
        YOURS.on("subcommands-stay").assertFails();
    }

    @Test
    @Task(5)
    void aPatternIsTakenForAChannel() {
        YOURS.on("a-pattern-for-a-channel").assertFails();
    }

    @Test
    @Task(6)
    void halfOfTheRulesCount() {
        YOURS.on("half-of-the-rules").assertFails();
    }

    @Test
    @Task(7)
    void readersBecomeWritersOverNight() {
        YOURS.on("readers-become-writers").assertFails();
    }
}
