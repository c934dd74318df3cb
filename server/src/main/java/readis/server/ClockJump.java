package readis.server;

import readis.expiration.Expiration;
import readis.server.process.LoopClock;

/// Lets a test put the wall clock forward. What became due meanwhile happens at once, and keys expire in the order of their
/// deadlines.
///
/// Owned by the command thread.
record ClockJump(LoopClock clock, Expiration expiration, Housekeeping housekeeping) {

    /// To be called before the jump; [#catchUp] must follow.
    void expect() {
        expiration.suspend();
    }

    /// Does all overdue work at once instead of a little per tick.
    void catchUp() {
        clock.refresh();
        expiration.deleteAllExpired();
        housekeeping.tick();
        housekeeping.resumeClients();
    }
}
