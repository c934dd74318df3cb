package readis.report;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/// Notices when the grader itself stands still: after Ctrl-Z, in a laptop that sleeps, or on a machine that swaps. A timeout
/// during a pause says nothing about the submission.
public final class Pauses implements AutoCloseable {

    /// How often a test is run before the grader gives up.
    public static final int MAX_ATTEMPTS = 3;

    private static final Duration INTERVAL = Duration.ofMillis(100);
    private static final long MAX_GAP_MILLIS = 1000;

    /// By the wall clock, because `nanoTime` stops while the machine sleeps.
    private long lastSeen = System.currentTimeMillis();
    private boolean wasPaused;
    private final Thread watcher = Thread.ofPlatform().daemon().name("pauses").start(this::watch);

    private void watch() {
        while (!Thread.currentThread().isInterrupted() && !happened()) {
            LockSupport.parkNanos(INTERVAL.toNanos());
        }
    }

    /// Whether there has been a pause since this object was created.
    public synchronized boolean happened() {
        long now = System.currentTimeMillis();
        wasPaused |= now - lastSeen > MAX_GAP_MILLIS;
        lastSeen = now;
        return wasPaused;
    }

    /// The result if every attempt had a pause.
    public static NotGraded tooMany() {
        return new NotGraded(NotGraded.Cause.MACHINE, "the grader was paused again and again, or the machine is overloaded");
    }

    @Override
    public void close() {
        watcher.interrupt();
    }
}
