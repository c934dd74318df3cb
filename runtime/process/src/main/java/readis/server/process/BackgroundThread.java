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

/// The production [BackgroundWorker]: one thread for blocking work such as fsync (Redis: `bio.c`).
///
/// The thread starts with the event loop and lives as long, because the system may be out of threads just when there is
/// something to save. A server without an event loop does the work synchronously.
public final class BackgroundThread implements BackgroundWorker {

    private static final Log LOG = Log.of(BackgroundThread.class);
    private static final long CLOSE_TIMEOUT_SECONDS = 10;

    private record Running(ThreadPoolExecutor thread, Runnable wakeLoop) {
    }

    private final Queue<Runnable> results = new ConcurrentLinkedQueue<>();
    private final AtomicReference<OutOfMemoryError> memoryError = new AtomicReference<>();
    private Optional<Running> running = Optional.empty();

    @Override
    public void start(Runnable wakeLoop) {
        ThreadPoolExecutor thread = new ThreadPoolExecutor(1, 1, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>(),
                work -> Thread.ofPlatform().name("disk").daemon().unstarted(work));
        thread.prestartCoreThread();
        running = Optional.of(new Running(thread, wakeLoop));
    }

    @Override
    public void run(Work work, Consumer<Optional<IOException>> done) {
        running.ifPresentOrElse(worker -> submit(worker, work, done), () -> Background.NONE.run(work, done));
    }

    private void submit(Running worker, Work work, Consumer<Optional<IOException>> done) {
        worker.thread().execute(() -> {
            try {
                Optional<IOException> failure = failureOf(work);
                results.add(() -> done.accept(failure));
            } catch (OutOfMemoryError error) {
                memoryError.set(error);
            }
            worker.wakeLoop().run();
        });
    }

    private static Optional<IOException> failureOf(Work work) {
        try {
            return Background.failureOf(work);
        } catch (RuntimeException bug) {
            LOG.warning("A background task failed. This is a bug of Readis:", bug);
            return Optional.of(new IOException(bug));
        }
    }

    /// Also rethrows an [OutOfMemoryError] of the background thread.
    @Override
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

    @Override
    public void close() {
        if (running.isEmpty()) {
            return;
        }
        ThreadPoolExecutor thread = running.get().thread();
        thread.shutdown();
        try {
            if (!thread.awaitTermination(CLOSE_TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                LOG.warning("Timed out waiting for background disk I/O. Shutting down with work still pending.");
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
