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
    private BooleanSupplier server = () -> false;
    private boolean running;

    public EventsWhileBlocked(LoopClock clock) {
        this.clock = clock;
    }

    /// Sets the callback that serves clients and returns whether the server must shut down.
    public void servedBy(BooleanSupplier eventLoop) {
        server = eventLoop;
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
            return server.getAsBoolean();
        } finally {
            clock.hold(false);
            running = false;
        }
    }
}
