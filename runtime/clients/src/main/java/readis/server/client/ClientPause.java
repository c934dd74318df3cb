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

/// CLIENT PAUSE: for a while no command runs, or none that writes, so that a failover finds everything standing still. A
/// FAILOVER and the end of the server hold writes by themselves, for as long as it takes.
///
/// A client whose request is stopped is not told. When the pause is over the waiting requests run, each client's in their
/// order (law SRV-8). Keys that expire meanwhile are hidden, and deleted later (law SRV-11).
///
/// Owned by the command thread.
public final class ClientPause {

    /// Which commands wait.
    public enum Scope { WRITE, ALL }

    /// Who lets writes wait without a client's wish.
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

    /// Whether a pause goes on.
    public boolean isOn() {
        return !holders.isEmpty() || isWanted();
    }

    public boolean isHeldBy(Holder holder) {
        return holders.contains(holder);
    }

    private boolean isWanted() {
        return clock.millis() < end;
    }

    /// Lets all wait that want to write, whatever clients say, or lets them go on.
    public void holdWrites(Holder holder, boolean wanted) {
        if (wanted) {
            holders.add(holder);
        } else {
            holders.remove(holder);
        }
    }

    /// Pauses for `duration` ms. A pause that goes on may become longer and wider by it, never shorter or narrower.
    ///
    /// @throws CommandException when it would end beyond the end of time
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

    /// Keys expire as by `policy`, but are not deleted while a pause goes on.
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

    /// The gate: what a pause stops, waits.
    ///
    /// @param writes whether the request may change something, or lead to something that replicas must get
    public Gate.Verdict check(Session session, boolean writes) {
        if (!stops(writes)) {
            return Gate.Verdict.PASS;
        }
        waiting.add(session.id());
        readerWaits |= !writes;
        return Gate.Verdict.POSTPONE;
    }

    private boolean stops(boolean writes) {
        return writes ? isOn() : scope == Scope.ALL && isWanted();
    }

    /// The clients that wait. Some may be gone.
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
