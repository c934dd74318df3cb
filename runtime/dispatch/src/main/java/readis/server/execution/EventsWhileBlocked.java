package readis.server.execution;

import java.util.function.BooleanSupplier;
import readis.server.process.LoopClock;

/// Serves the other clients in the middle of a script that takes too long (Redis: `processEventsWhileBlocked`).
///
/// For the script the time stands still nevertheless.
///
/// Owned by the command thread.
public final class EventsWhileBlocked {

    private final LoopClock clock;
    private BooleanSupplier server = () -> false;
    private boolean running;

    public EventsWhileBlocked(LoopClock clock) {
        this.clock = clock;
    }

    /// Names what serves the clients. It tells whether the server has to end.
    public void servedBy(BooleanSupplier eventLoop) {
        server = eventLoop;
    }

    /// Whether a script is being interrupted just now.
    public boolean areRunning() {
        return running;
    }

    /// Serves the clients that are ready. True when the server has to end.
    public boolean run() {
        running = true;
        clock.hold(true);
        try {
            return server.getAsBoolean();
        } finally {
            clock.hold(false);
            running = false;
        }
    }
}
