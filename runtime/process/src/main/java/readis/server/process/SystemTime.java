package readis.server.process;

import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.locks.LockSupport;

/// The production [TimeSource]: the system's monotonic clock, with a wall clock that an embedding program may control.
public record SystemTime(InstantSource wallClock) implements TimeSource {

    @Override
    public Instant instant() {
        return wallClock.instant();
    }

    @Override
    public long millis() {
        return wallClock.millis();
    }

    @Override
    public long nanoTime() {
        return System.nanoTime();
    }

    @Override
    public void sleep(long nanos) {
        long end = nanoTime() + nanos;
        for (long left = nanos; left > 0; left = end - nanoTime()) {
            LockSupport.parkNanos(left);
        }
    }
}
