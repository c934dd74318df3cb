package readis.sentinel;

import java.util.Comparator;
import java.util.Optional;
import readis.sentinel.Timings.Name;

/// Selects the replica to promote: among the eligible ones, the lowest priority value, then the highest replication offset,
/// then the smallest run ID (law SEN-4; Redis: `sentinelSelectSlave`).
final class ReplicaSelection {

    private static final int PERIODS = 5;
    private static final String LAST = "~";
    private static final Comparator<MonitoredReplica> BEST_FIRST = Comparator
            .<MonitoredReplica>comparingInt(replica -> replica.priority)
            .thenComparing(replica -> replica.offset, Comparator.reverseOrder())
            .thenComparing(replica -> replica.id.orElse(LAST), String.CASE_INSENSITIVE_ORDER);

    private final SentinelState state;

    ReplicaSelection(SentinelState state) {
        this.state = state;
    }

    /// Returns empty if no replica is eligible.
    Optional<MonitoredReplica> of(MonitoredMaster master) {
        return master.replicas().stream().filter(replica -> isEligible(master, replica)).min(BEST_FIRST);
    }

    /// An eligible replica has responded recently and did not lose its replication link long before the master failed.
    private boolean isEligible(MonitoredMaster master, MonitoredReplica replica) {
        long now = state.now();
        boolean isMasterDown = master.isSubjectivelyDown;
        long pingPeriod = state.timings.get(Name.PING_PERIOD);
        long maxInfoAge = isMasterDown ? PERIODS * pingPeriod : 3 * state.timings.get(Name.INFO_PERIOD);
        long maxLinkDownTime = 10 * master.downAfter + (isMasterDown ? now - master.downSince : 0);
        return !replica.isSubjectivelyDown && !replica.link.isDisconnected
                && now - replica.link.lastAvailable <= PERIODS * pingPeriod && replica.priority != 0
                && now - replica.infoAt <= maxInfoAge && replica.linkDownTime <= maxLinkDownTime;
    }
}
