package readis.server.process;

import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;

/// The time as commands see it: it stands still while one runs, so that no key expires in the middle of a command.
///
/// Owned by the command thread.
public final class LoopClock implements TimeSource {

    private static final long NANOS_A_MILLISECOND = 1_000_000;

    private final TimeSource source;
    private long millis;
    private long nanosSince;
    private boolean held;
    private Optional<Instant> heldInstant = Optional.empty();

    /// Uses the system's monotonic clock.
    public LoopClock(InstantSource wallClock) {
        this(new SystemTime(wallClock));
    }

    public LoopClock(TimeSource source) {
        this.source = source;
        refresh();
    }

    /// Looks at the real clock again, unless the time is held.
    public void refresh() {
        if (!held) {
            millis = source.millis();
            nanosSince = 0;
        }
    }

    /// Lets the time stand still whatever happens, or lets it go again.
    public void hold(boolean wanted) {
        held = wanted;
    }

    /// A command has taken `nanos` ns. The next of a batch sees the time move on without a look at the real clock, which
    /// costs as much as a small command; when a millisecond has come together, it is time for one.
    public void advance(long nanos) {
        nanosSince += nanos;
        if (nanosSince >= NANOS_A_MILLISECOND) {
            refresh();
        }
    }

    /// The very moment, to the microsecond: it lies behind the one that stands still.
    public Instant now() {
        return source.instant();
    }

    /// The moment for a command that tells the time. For all commands inside of another one it is the same.
    public Instant told() {
        return heldInstant.orElseGet(this::now);
    }

    /// A command begins inside of which others will run. False when one is running already.
    public boolean holdInstant() {
        boolean isOutermost = heldInstant.isEmpty();
        if (isOutermost) {
            heldInstant = Optional.of(now());
        }
        return isOutermost;
    }

    /// The command is over.
    public void releaseInstant() {
        heldInstant = Optional.empty();
    }

    /// Unlike the wall clock, this one is not cached.
    @Override
    public long nanoTime() {
        return source.nanoTime();
    }

    @Override
    public void sleep(long nanos) {
        source.sleep(nanos);
    }

    @Override
    public long millis() {
        return millis;
    }

    @Override
    public Instant instant() {
        return Instant.ofEpochMilli(millis);
    }
}
