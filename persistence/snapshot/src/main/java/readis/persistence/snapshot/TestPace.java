package readis.persistence.snapshot;

import java.util.function.LongSupplier;
import readis.protocol.command.Directive;

/// Throttles per-key work so that a test can observe it in progress. Nothing sleeps: the work yields until its next key is
/// due.
///
/// Redis's name: `debugDelay`.
///
/// Owned by the command thread.
public final class TestPace {

    private static final long NS_PER_MICROSECOND = 1000;

    private final Directive<Long> delay;
    private final LongSupplier stopwatch;
    private long since;
    private long keysBefore;
    private boolean isRunning;

    /// @param name of the setting that says how many microseconds each key takes
    /// @param stopwatch a clock that advances during commands, in ns
    public TestPace(String name, LongSupplier stopwatch) {
        delay = Directive.integer(name, 0, Integer.MIN_VALUE, Integer.MAX_VALUE).hidden();
        this.stopwatch = stopwatch;
    }

    /// How many microseconds each key takes; 0 or less for no delay.
    public Directive<Long> directive() {
        return delay;
    }

    /// Whether there is a delay.
    public boolean isSlow() {
        return delay.value() > 0;
    }

    /// New work begins, with no key done.
    public void begin() {
        isRunning = false;
    }

    /// Whether work that has processed this many keys may continue.
    public boolean allows(long keys) {
        if (!isSlow()) {
            isRunning = false;
            return true;
        }
        if (!isRunning) {
            isRunning = true;
            since = stopwatch.getAsLong();
            keysBefore = keys;
        }
        long due = (keys - keysBefore) * delay.value() * NS_PER_MICROSECOND;
        return stopwatch.getAsLong() - since >= due;
    }
}
