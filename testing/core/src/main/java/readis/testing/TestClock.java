package readis.testing;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/// The system clock plus an offset, or a fixed instant while frozen. Connected servers share one.
final class TestClock implements InstantSource {

    /// For applications. It reads only [#instant], because [#millis] is ahead while a jump expires keys.
    final InstantSource exact = () -> instant();

    private Duration offset = Duration.ZERO;
    private Optional<Instant> frozenAt = Optional.empty();
    private long earliestMillis;

    @Override
    public synchronized Instant instant() {
        return base().plus(offset);
    }

    /// The time by which servers expire keys. It differs from [#instant] only within [#oneMillisecondAhead], if running.
    @Override
    public synchronized long millis() {
        return Math.max(instant().toEpochMilli(), earliestMillis);
    }

    private Instant base() {
        return frozenAt.orElseGet(Instant::now);
    }

    synchronized void advance(Duration duration) {
        if (duration.isNegative()) {
            throw new IllegalArgumentException("time does not go back: " + duration + ". Use setTime for that.");
        }
        checkRange(instant().plus(duration));
        offset = offset.plus(duration);
    }

    synchronized void set(Instant time) {
        checkRange(time);
        offset = Duration.between(base(), time);
    }

    /// A key lives through the millisecond of its deadline, so on a running clock a jump by exactly the TTL would expire it
    /// only sometimes. Servers therefore `expire` keys as of the next millisecond. The time itself does not move, or the
    /// milliseconds of many jumps would add up.
    void oneMillisecondAhead(Runnable expire) {
        setAhead(true);
        try {
            expire.run();
        } finally {
            setAhead(false);
        }
    }

    private synchronized void setAhead(boolean wanted) {
        earliestMillis = wanted && frozenAt.isEmpty() ? instant().toEpochMilli() + 1 : 0;
    }

    /// Redis keeps times as microseconds since 1970 in 64 bits.
    private static void checkRange(Instant time) {
        if (time.isBefore(Instant.EPOCH) || time.getEpochSecond() >= TimeUnit.MICROSECONDS.toSeconds(Long.MAX_VALUE)) {
            throw new IllegalArgumentException("Redis cannot represent " + time + ": use a year from 1970 to 290000");
        }
    }

    synchronized void freeze() {
        frozenAt = Optional.of(base());
    }

    synchronized void unfreeze() {
        Instant time = instant();
        frozenAt = Optional.empty();
        set(time);
    }

    /// Returns to the system time.
    synchronized void reset() {
        offset = Duration.ZERO;
        frozenAt = Optional.empty();
    }
}
