package readis.server.process;

import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;

/// The cached wall clock that commands see. It is frozen while one runs, so that no key expires in the middle of a command
/// (law SRV-3; Redis: `cmd_time_snapshot`).
///
/// Owned by the command thread.
public final class LoopClock implements TimeSource {

    private static final long NANOS_PER_MILLISECOND = 1_000_000;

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

    /// Reads the wall clock again, unless the time is held, or a script or transaction is running.
    public void refresh() {
        if (!held && heldInstant.isEmpty()) {
            millis = source.millis();
            nanosSince = 0;
        }
    }

    /// Disables or enables [#refresh], for serving other clients during a slow script. As in Redis, TIME advances at
    /// these interruptions, while the clock for expiry does not.
    public void hold(boolean wanted) {
        held = wanted;
        heldInstant = heldInstant.map(_ -> now());
    }

    /// Records that a command took `nanos` nanoseconds. Reading the wall clock costs as much as a small command, so within a
    /// batch it is read again only when a millisecond has accumulated.
    public void advance(long nanos) {
        nanosSince += nanos;
        if (nanosSince >= NANOS_PER_MILLISECOND) {
            refresh();
        }
    }

    /// The uncached time, with microsecond precision.
    public Instant now() {
        return source.instant();
    }

    /// The time that TIME reports. It is the same for all commands of one script or transaction.
    public Instant reported() {
        return heldInstant.orElseGet(this::now);
    }

    /// Freezes [#millis] and [#reported] at the start of a script or transaction. Returns false if they are frozen already.
    public boolean holdInstant() {
        boolean isOutermost = heldInstant.isEmpty();
        if (isOutermost) {
            heldInstant = Optional.of(now());
        }
        return isOutermost;
    }

    /// Undoes [#holdInstant], and reads the wall clock if that [became due][#advance] meanwhile.
    public void releaseInstant() {
        heldInstant = Optional.empty();
        advance(0);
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
