package readis.server.process;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/// Short tasks that other threads submit to the command thread. A round starts no further task after half a millisecond, so
/// that clients are not delayed.
public final class CommandThreadQueue {

    private static final long TURN_NANOS = 500_000;

    private final Queue<Runnable> steps = new ConcurrentLinkedQueue<>();
    private final Runnable wakeLoop;
    private final TimeSource clock;

    /// @param wakeLoop wakes the command thread; called on the submitting thread
    public CommandThreadQueue(Runnable wakeLoop, TimeSource clock) {
        this.clock = clock;
        this.wakeLoop = wakeLoop;
    }

    /// Submits `step`. May be called from any thread.
    public void add(Runnable step) {
        steps.add(step);
        wakeLoop.run();
    }

    /// Whether tasks are queued.
    public boolean hasWork() {
        return !steps.isEmpty();
    }

    /// Runs the tasks submitted before this call, within the time budget. Called on the command thread.
    public void run() {
        if (steps.isEmpty()) {
            return;
        }
        long end = clock.nanoTime() + TURN_NANOS;
        int count = steps.size();
        do {
            steps.remove().run();
            count--;
        } while (count > 0 && clock.nanoTime() - end < 0);
    }
}
