package readis.server.process;

import java.time.Instant;

/// Two clocks that move only when a test sets them.
final class ManualTime implements TimeSource {

    long millis;
    long nanos;

    @Override
    public Instant instant() {
        return Instant.ofEpochMilli(millis);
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
