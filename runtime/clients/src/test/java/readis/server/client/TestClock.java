package readis.server.client;

import java.time.Duration;
import java.time.Instant;
import readis.server.process.TimeSource;

/// The clock port for tests: both the wall clock and the monotonic clock move only when a test advances them.
public final class TestClock implements TimeSource {

    /// The wall clock's first reading, in Unix ms.
    public static final long START = 1_700_000_000_000L;

    private long nanos;
    private long nanosPerReading;

    public void advance(Duration time) {
        nanos += time.toNanos();
    }

    /// From now on, each reading of the monotonic clock takes this long, so that work with a time budget stays unfinished.
    public void advanceAtEachReading(Duration time) {
        nanosPerReading = time.toNanos();
    }

    @Override
    public Instant instant() {
        return Instant.ofEpochMilli(START).plusNanos(nanos);
    }

    @Override
    public long nanoTime() {
        nanos += nanosPerReading;
        return nanos;
    }

    @Override
    public void sleep(long duration) {
        nanos += duration;
    }
}
