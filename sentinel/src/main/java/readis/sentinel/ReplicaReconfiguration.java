package readis.sentinel;

import java.util.List;
import java.util.stream.Stream;
import readis.sentinel.MonitoredReplica.Reconfiguration;
import readis.sentinel.SentinelAction.Level;
import readis.sentinel.Timings.Name;

/// The last phase of a failover: points the remaining replicas at the promoted one (Redis:
/// `sentinelFailoverReconfNextSlave`, `sentinelFailoverDetectEnd`).
///
/// A replica cannot serve reads while it loads a snapshot, so at most `parallel-syncs` of them switch at a time.
/// [InfoReader] observes their progress.
final class ReplicaReconfiguration {

    private final SentinelState state;
    private final RoleChanges roles;

    ReplicaReconfiguration(SentinelState state, RoleChanges roles) {
        this.state = state;
        this.roles = roles;
    }

    /// Returns true when the phase is over.
    boolean advance(MonitoredMaster master, MonitoredReplica promoted) {
        List<MonitoredReplica> others = master.replicas().stream().filter(replica -> replica != promoted).toList();
        others.forEach(this::skipOnTimeout);
        long syncing = others.stream().filter(replica -> replica.reconfiguration == Reconfiguration.SENT
                || replica.reconfiguration == Reconfiguration.IN_PROGRESS).count();
        waiting(others).limit(Math.max(0, master.parallelSyncs - syncing))
                .forEach(replica -> send(replica, promoted, "+slave-reconf-sent"));
        if (promoted.isSubjectivelyDown) {
            return false;
        }
        if (master.failover.hasTimedOut(state.now())) {
            state.event(Level.WARNING, "+failover-end-for-timeout", master);
            state.event(Level.WARNING, "+failover-end", master);
            waiting(others).forEach(replica -> send(replica, promoted, "+slave-reconf-sent-be"));
            return true;
        }
        boolean isComplete = others.stream()
                .allMatch(replica -> replica.reconfiguration == Reconfiguration.DONE || replica.isSubjectivelyDown);
        if (isComplete) {
            state.event(Level.WARNING, "+failover-end", master);
        }
        return isComplete;
    }

    private static Stream<MonitoredReplica> waiting(List<MonitoredReplica> replicas) {
        return replicas.stream().filter(replica -> replica.reconfiguration == Reconfiguration.NOT_SENT)
                .filter(replica -> !replica.link.isDisconnected);
    }

    private void send(MonitoredReplica replica, MonitoredReplica promoted, String event) {
        roles.replicate(replica, promoted.address);
        replica.reconfiguration = Reconfiguration.SENT;
        replica.reconfiguredAt = state.now();
        state.event(Level.NOTICE, event, replica);
    }

    /// An unresponsive replica must not hold up the others. [InfoReader] corrects it after the failover.
    private void skipOnTimeout(MonitoredReplica replica) {
        if (replica.reconfiguration == Reconfiguration.SENT
                && state.now() - replica.reconfiguredAt > state.timings.get(Name.SLAVE_RECONF_TIMEOUT)) {
            state.event(Level.NOTICE, "-slave-reconf-sent-timeout", replica);
            replica.reconfiguration = Reconfiguration.DONE;
        }
    }
}
