package readis.server.process;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/// Small steps that other threads want done on the command thread. Each round of the loop does those that had come before
/// it, for half a millisecond at most beside the last one: clients do not notice.
public final class CommandThreadQueue {

    private static final long TURN_NANOS = 500_000;

    private final Queue<Runnable> steps = new ConcurrentLinkedQueue<>();
    private final Runnable wakeLoop;
    private final TimeSource clock;

    /// @param wakeLoop lets the command thread come round to [#run]; called on other threads
    public CommandThreadQueue(Runnable wakeLoop, TimeSource clock) {
        this.clock = clock;
        this.wakeLoop = wakeLoop;
    }

    /// Has `step` done soon. From any thread.
    public void add(Runnable step) {
        steps.add(step);
        wakeLoop.run();
    }

    /// Whether there is something to do. On the command thread.
    public boolean hasWork() {
        return !steps.isEmpty();
    }

    /// Does what there is time for. On the command thread.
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
