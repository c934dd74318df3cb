package readis.server.process;

import java.io.IOException;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import readis.persistence.Background;

/// One thread for what blocks, such as waiting for a disk; the results are delivered on the command thread, at the end of a
/// round (Redis: `bio.c`).
///
/// It is started with the server and never ends before it: later the system may have no thread to give, just when there is
/// something to save.
///
/// [#run] and [#deliver] belong to the command thread.
public final class BackgroundThread implements Background, AutoCloseable {

    private static final Log LOG = Log.of(BackgroundThread.class);
    private static final long PATIENCE_S = 10;

    private final ThreadPoolExecutor thread = new ThreadPoolExecutor(1, 1, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>(),
            work -> Thread.ofPlatform().name("disk").daemon().unstarted(work));
    private final Queue<Runnable> results = new ConcurrentLinkedQueue<>();
    private final AtomicReference<OutOfMemoryError> memoryError = new AtomicReference<>();
    private final Runnable wakeLoop;

    /// @param wakeLoop lets the command thread come round to [#deliver]; called on the other thread
    public BackgroundThread(Runnable wakeLoop) {
        this.wakeLoop = wakeLoop;
        thread.prestartCoreThread();
    }

    @Override
    public void run(Work work, Consumer<Optional<IOException>> done) {
        thread.execute(() -> {
            try {
                Optional<IOException> failure = failureOf(work);
                results.add(() -> done.accept(failure));
            } catch (OutOfMemoryError error) {
                memoryError.set(error);
            }
            wakeLoop.run();
        });
    }

    private static Optional<IOException> failureOf(Work work) {
        try {
            return Background.failureOf(work);
        } catch (RuntimeException bug) {
            LOG.warning("Work in the background has failed. This is a bug of Readis:", bug);
            return Optional.of(new IOException(bug));
        }
    }

    /// Delivers the results of work that is over.
    ///
    /// @throws OutOfMemoryError when memory has ended in the background
    public void deliver() {
        OutOfMemoryError error = memoryError.get();
        if (error != null) {
            throw error;
        }
        Runnable result = results.poll();
        while (result != null) {
            result.run();
            result = results.poll();
        }
    }

    /// Waits for what has been handed over, for a while.
    @Override
    public void close() {
        thread.shutdown();
        try {
            if (!thread.awaitTermination(PATIENCE_S, TimeUnit.SECONDS)) {
                LOG.warning("The disk is so slow that the server ends without it.");
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
