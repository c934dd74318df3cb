package readis.server.check;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/// The end of a wait. Every wait in the checker has one, and an interrupt ends them all.
record Deadline(Duration length, long endNanos) {

    static final long POLL_MILLIS = 10;

    static Deadline after(Duration length) {
        return new Deadline(length, System.nanoTime() + length.toNanos());
    }

    /// How long the checker listens before it concludes that nothing was sent.
    static Deadline forSilence() {
        return after(Duration.ofMillis(100));
    }

    static void pause(long millis) {
        Deadline end = after(Duration.ofMillis(millis));
        while (!end.isOver()) {
            LockSupport.parkNanos(end.endNanos - System.nanoTime());
        }
    }

    boolean isOver() {
        return System.nanoTime() - endNanos >= 0 || Thread.currentThread().isInterrupted();
    }

    /// At least 1, because a selector takes 0 to mean no timeout.
    long millisLeft() {
        return Math.max(1, TimeUnit.NANOSECONDS.toMillis(endNanos - System.nanoTime()));
    }

    /// Pauses between two attempts, and returns whether there is time for another.
    boolean allowsRetry() {
        pause(POLL_MILLIS);
        return !isOver();
    }

    String within() {
        return "within " + (length.toMillisPart() == 0 ? length.toSeconds() + " s" : length.toMillis() + " ms");
    }
}
