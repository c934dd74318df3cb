package readis.server.client;

import java.time.Duration;
import java.time.Instant;
import readis.server.process.TimeSource;

/// The clock port for tests: both the wall clock and the monotonic clock move only when a test advances them.
public final class TestClock implements TimeSource {

    /// The wall clock's first reading, in Unix ms.
    public static final long START = 1_700_000_000_000L;

    private long nanos;

    public void advance(Duration time) {
        nanos += time.toNanos();
    }

    @Override
    public Instant instant() {
        return Instant.ofEpochMilli(START).plusNanos(nanos);
    }

    @Override
    public long nanoTime() {
        return nanos;
    }

    @Override
    public void sleep(long duration) {
        nanos += duration;
    }
}
