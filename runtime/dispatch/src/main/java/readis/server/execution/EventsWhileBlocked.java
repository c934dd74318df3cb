package readis.server.execution;

import java.util.function.BooleanSupplier;
import readis.server.process.LoopClock;

/// Serves the other clients in the middle of a script that takes too long (Redis: `processEventsWhileBlocked`).
///
/// The script's clock stays frozen.
///
/// Owned by the command thread.
public final class EventsWhileBlocked {

    private final LoopClock clock;
    private final BooleanSupplier nestedRound;
    private boolean running;

    /// @param nestedRound serves the clients that are ready, and returns whether the server must shut down
    public EventsWhileBlocked(LoopClock clock, BooleanSupplier nestedRound) {
        this.clock = clock;
        this.nestedRound = nestedRound;
    }

    /// Whether a script is being interrupted just now.
    public boolean areRunning() {
        return running;
    }

    /// Serves the clients that are ready. Returns true if the server must shut down.
    public boolean run() {
        running = true;
        clock.hold(true);
        try {
            return nestedRound.getAsBoolean();
        } finally {
            clock.hold(false);
            running = false;
        }
    }
}
