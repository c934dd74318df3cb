package readis.persistence;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.function.Consumer;

/// Background work that runs only when a test says so.
public final class QueuedBackground implements Background {

    private final Queue<Runnable> queue = new ArrayDeque<>();

    @Override
    public void run(Work work, Consumer<Optional<IOException>> done) {
        queue.add(() -> done.accept(Background.failureOf(work)));
    }

    public boolean isIdle() {
        return queue.isEmpty();
    }

    /// Runs the oldest work, if there is any, and reports its result.
    public void runNext() {
        Optional.ofNullable(queue.poll()).ifPresent(Runnable::run);
    }

    /// Runs all work, including the work that this adds.
    public void runAll() {
        while (!isIdle()) {
            runNext();
        }
    }
}
