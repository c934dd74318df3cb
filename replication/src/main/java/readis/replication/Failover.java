package readis.replication;

import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import readis.persistence.Notices;
import readis.replication.Handshake.Outcome;
import readis.replication.ReplicationAction.HoldWrites;
import readis.replication.ReplicationEvent.FailoverWanted;

/// A coordinated failover, which loses no write (laws REP-8 and REP-17; Redis: `failoverCommand`, `updateFailoverStatus`):
///
///     Idle --> WaitingForSync    writes are paused until a replica has acknowledged the whole stream
///                   |
///                   v
///              InProgress        this server has demoted itself, and sends that replica PSYNC ... FAILOVER
///                |      |
///                |      v
///                |   Refused     this server must become the master again
///                v      v
///                  Idle          the paused writes run; on what is now a replica, they fail with READONLY
///
/// Owned by the command thread.
final class Failover {

    private sealed interface State {
    }

    private record Idle() implements State {
    }

    private record WaitingForSync(FailoverWanted options) implements State {
    }

    private record InProgress(MasterAddress target) implements State {
    }

    private record Refused(MasterAddress target) implements State {
    }

    private final ReplicationHistory history;
    private final MasterRole replicas;
    private final Notices notices;
    private final Consumer<ReplicationAction> actions;
    private State state = new Idle();

    Failover(ReplicationHistory history, MasterRole replicas, Notices notices, Consumer<ReplicationAction> actions) {
        this.history = history;
        this.replicas = replicas;
        this.notices = notices;
        this.actions = actions;
    }

    /// The value of `master_failover_state` in INFO.
    String state() {
        return switch (state) {
            case Idle _ -> "no-failover";
            case WaitingForSync _ -> "waiting-for-sync";
            case InProgress _, Refused _ -> "failover-in-progress";
        };
    }

    /// Whether a failover is running. The stream must not grow meanwhile, or no replica could acknowledge all of it.
    boolean isOn() {
        return !(state instanceof Idle);
    }

    /// Whether this server has demoted itself and the target has not answered yet.
    boolean isInProgress() {
        return state instanceof InProgress;
    }

    boolean isRefused() {
        return state instanceof Refused;
    }

    void begin(FailoverWanted options) {
        if (isOn()) {
            throw new IllegalStateException("FailoverWanted in state " + state());
        }
        state = new WaitingForSync(options);
        notices.notice("FAILOVER requested to " + targetName() + ".");
        actions.accept(new HoldWrites(true));
    }

    void shiftDeadline(long millis) {
        if (state instanceof WaitingForSync(FailoverWanted options) && options.deadline().isPresent()) {
            OptionalLong deadline = OptionalLong.of(options.deadline().getAsLong() + millis);
            state = new WaitingForSync(new FailoverWanted(options.target(), deadline, options.isForced()));
        }
    }

    private String targetName() {
        return switch (state) {
            case WaitingForSync(FailoverWanted options) ->
                    options.target().map(MasterAddress::toString).orElse("any replica");
            case InProgress(MasterAddress target) -> target.toString();
            case Refused(MasterAddress target) -> target.toString();
            case Idle() -> throw new IllegalStateException("no failover is running");
        };
    }

    /// Returns the replica to hand over to, once it has caught up or FORCE's timeout has passed.
    Optional<MasterAddress> next(long now) {
        if (!(state instanceof WaitingForSync(FailoverWanted options))) {
            return Optional.empty();
        }
        boolean isLate = now >= options.deadline().orElse(Long.MAX_VALUE);
        if (isLate && !options.isForced()) {
            abort("Replica never caught up before timeout");
            return Optional.empty();
        }
        Optional<MasterAddress> chosen = isLate ? options.target() : caughtUp(options.target());
        chosen.ifPresent(target -> {
            notices.notice(isLate ? "FAILOVER to %s time out exceeded, failing over.".formatted(target)
                    : "Failover target %s is synced, failing over.".formatted(target));
            state = new InProgress(target);
        });
        return chosen;
    }

    private Optional<MasterAddress> caughtUp(Optional<MasterAddress> target) {
        return replicas.replicas().stream()
                .filter(replica -> target.isEmpty() || replica.isAt(target.get()))
                .filter(replica -> replica.hasAll(history.offset()))
                .map(AttachedReplica::address).findFirst();
    }

    /// If the target's acceptance was lost, it answers the retry with "already a master". Redis treats that as a refusal
    /// and ends up with two masters; here it completes the failover.
    void onPsyncReply(Outcome reply) {
        if (state instanceof InProgress(MasterAddress target)) {
            switch (reply) {
                case Outcome.Continue _, Outcome.FullResync _, Outcome.AlreadyMaster _ -> {
                    notices.notice("FAILOVER to %s succeeded: this server is now its replica.".formatted(target));
                    end();
                }
                case Outcome.Unsupported _, Outcome.TryLater _ -> state = new Refused(target);
                case Outcome.Failure _ -> { }
            }
        }
    }

    void abort(String reason) {
        notices.notice("FAILOVER to %s aborted: %s. This server continues as the master.".formatted(targetName(), reason));
        end();
    }

    private void end() {
        state = new Idle();
        actions.accept(new HoldWrites(false));
    }
}
