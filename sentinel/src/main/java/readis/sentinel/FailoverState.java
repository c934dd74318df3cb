package readis.sentinel;

import java.util.Optional;

/// The states of a failover, as seen by the sentinel that attempts it:
///
///     Idle -> Electing -> SelectingReplica -> Promoting -> AwaitingPromotion -> ReconfiguringReplicas -> Idle
///
/// Every state can also return to `Idle`. Entering `ReconfiguringReplicas` is the commit point: from then on the sentinel
/// announces the promoted replica as the master, and only a newer configuration can undo that.
sealed interface FailoverState {

    /// No failover by this sentinel. It can still vote for another one.
    record Idle() implements FailoverState {
    }

    /// A candidate, collecting votes in `epoch`.
    record Electing(long epoch) implements FailoverState {
    }

    /// The leader of `epoch`.
    record SelectingReplica(long epoch) implements FailoverState {
    }

    /// Sends SLAVEOF NO ONE as soon as the replica is connected.
    record Promoting(long epoch, MonitoredReplica replica) implements FailoverState {
    }

    /// Waits until the replica's INFO reports `role:master`.
    record AwaitingPromotion(long epoch, MonitoredReplica replica) implements FailoverState {
    }

    /// Points the other replicas at the promoted one.
    record ReconfiguringReplicas(MonitoredReplica promoted) implements FailoverState {
    }

    default boolean canFollow(FailoverState previous) {
        return switch (this) {
            case Idle() -> true;
            case Electing(long epoch) -> previous instanceof Idle || previous instanceof Electing(long old) && old < epoch;
            case SelectingReplica(long epoch) -> previous.equals(new Electing(epoch));
            case Promoting(long epoch, _) -> previous.equals(new SelectingReplica(epoch));
            case AwaitingPromotion(long epoch, MonitoredReplica replica) -> previous.equals(new Promoting(epoch, replica));
            case ReconfiguringReplicas _ -> previous instanceof AwaitingPromotion && previous.selected().equals(selected());
        };
    }

    /// The replica chosen for promotion, once there is one.
    default Optional<MonitoredReplica> selected() {
        return switch (this) {
            case Idle _, Electing _, SelectingReplica _ -> Optional.empty();
            case Promoting(_, MonitoredReplica replica) -> Optional.of(replica);
            case AwaitingPromotion(_, MonitoredReplica replica) -> Optional.of(replica);
            case ReconfiguringReplicas(MonitoredReplica promoted) -> Optional.of(promoted);
        };
    }

    /// The `failover-state` field of SENTINEL MASTER.
    default String redisName() {
        return switch (this) {
            case Idle _ -> "none";
            case Electing _ -> "wait_start";
            case SelectingReplica _ -> "select_slave";
            case Promoting _ -> "send_slaveof_noone";
            case AwaitingPromotion _ -> "wait_promotion";
            case ReconfiguringReplicas _ -> "reconf_slaves";
        };
    }
}
