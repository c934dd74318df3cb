package readis.testing;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;

/// The system clock plus an offset that a test can advance. Connected servers share one.
final class TestClock implements InstantSource {

    private volatile long ahead;

    @Override
    public Instant instant() {
        return Instant.now().plusMillis(ahead);
    }

    @Override
    public long millis() {
        return System.currentTimeMillis() + ahead;
    }

    synchronized void advance(Duration duration) {
        if (duration.isNegative()) {
            throw new IllegalArgumentException("time does not go back: " + duration);
        }
        ahead = Math.addExact(ahead, duration.toMillis());
    }

    /// Returns to the system time.
    synchronized void reset() {
        ahead = 0;
    }
}
