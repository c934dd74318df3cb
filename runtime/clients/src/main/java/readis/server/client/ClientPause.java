package readis.server.client;

import java.time.InstantSource;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import readis.protocol.command.CommandException;
import readis.protocol.command.Errors;
import readis.protocol.command.Gate;
import readis.protocol.command.Session;
import readis.storage.DeadlinePolicy;

/// CLIENT PAUSE: suspends all commands, or only writes, so that the data does not change during a failover. FAILOVER and
/// shutdown also pause writes, for as long as they need.
///
/// Paused clients are not notified. When the pause ends, each client's postponed requests run in order (law SRV-8). Keys
/// that expire during the pause are hidden, and deleted later (law SRV-11).
///
/// Owned by the command thread.
public final class ClientPause {

    /// Which commands wait.
    public enum Scope { WRITE, ALL }

    /// The server's own reasons to pause writes.
    public enum Holder { FAILOVER, SHUTDOWN }

    private final InstantSource clock;
    private final List<Long> waiting = new ArrayList<>();
    private Scope scope = Scope.WRITE;
    private long end;
    private boolean readerWaits;
    private final Set<Holder> holders = EnumSet.noneOf(Holder.class);

    public ClientPause(InstantSource clock) {
        this.clock = clock;
    }

    /// Whether a pause is active.
    public boolean isOn() {
        return !holders.isEmpty() || isWanted();
    }

    public boolean isHeldBy(Holder holder) {
        return holders.contains(holder);
    }

    private boolean isWanted() {
        return clock.millis() < end;
    }

    /// Pauses or resumes writes, independently of CLIENT PAUSE.
    public void holdWrites(Holder holder, boolean wanted) {
        if (wanted) {
            holders.add(holder);
        } else {
            holders.remove(holder);
        }
    }

    /// Pauses for `duration` ms. This can extend an active pause in time and scope, but never reduce it.
    ///
    /// @throws CommandException if the end time overflows
    public void begin(long duration, Scope wanted) {
        long now = clock.millis();
        if (duration > Long.MAX_VALUE - now) {
            throw new CommandException(Errors.TIMEOUT_OUT_OF_RANGE);
        }
        long wantedEnd = now + duration;
        if (isWanted()) {
            scope = scope == Scope.ALL ? Scope.ALL : wanted;
            end = Math.max(end, wantedEnd);
        } else {
            scope = wanted;
            end = wantedEnd;
        }
    }

    void end() {
        end = 0;
    }

    /// How long CLIENT PAUSE still lasts, in ms.
    public long remainingMillis() {
        return Math.max(0, end - clock.millis());
    }

    /// Adds `millis` to the end of CLIENT PAUSE, when a test has set the clock back. A pause that is over stays over.
    public void shiftEnd(long millis) {
        end = Math.max(0, end + millis);
    }

    /// Wraps `policy` so that expired keys are hidden but not deleted during a pause.
    public DeadlinePolicy hiding(DeadlinePolicy policy) {
        return new DeadlinePolicy() {
            @Override
            public boolean isDead(long deadline) {
                return policy.isDead(deadline);
            }

            @Override
            public boolean mayBury() {
                return !isOn();
            }
        };
    }

    /// The gate that postpones paused commands.
    ///
    /// @param writes whether the request may write or cause propagation to replicas
    public Gate.Verdict check(Session session, boolean writes) {
        if (!stops(writes)) {
            return Gate.Verdict.PASS;
        }
        waiting.add(session.id());
        readerWaits |= !writes;
        return Gate.Verdict.POSTPONE;
    }

    /// Whether [#check] would postpone such a request now.
    public boolean stops(boolean writes) {
        return writes ? isOn() : scope == Scope.ALL && isWanted();
    }

    /// The postponed clients. Some may have disconnected.
    List<Long> waiting() {
        return waiting;
    }

    /// The clients that should retry, in the order in which they were stopped. When only the pause of reads has ended,
    /// the writers among them are postponed again.
    public List<Long> release() {
        if (waiting.isEmpty() || stops(!readerWaits)) {
            return List.of();
        }
        List<Long> released = List.copyOf(waiting);
        waiting.clear();
        readerWaits = false;
        return released;
    }
}
