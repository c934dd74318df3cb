package readis.sentinel;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import readis.sentinel.FailoverState.Idle;
import readis.sentinel.FailoverState.ReconfiguringReplicas;

/// A monitored master with its options, its replicas and the other sentinels that monitor it.
final class MonitoredMaster extends Instance {

    final DurableState.OfMaster durable = new DurableState.OfMaster();
    final FailoverAttempt failover;
    /// How long the master, a replica or a peer may be unresponsive before it is subjectively down.
    long downAfter;
    /// How many sentinels must report it down before it is objectively down.
    int quorum;
    /// How many replicas may synchronize with a new master at the same time.
    int parallelSyncs = 1;
    boolean isObjectivelyDown;
    long objectivelyDownSince;
    /// How long it may need to load its data after a restart; 0 for no limit of its own.
    long rebootDownAfter;
    boolean isRebooting;
    long rebootSince;
    String user = "";
    String password = "";
    /// The `rename-command` options: from a command's usual name to its name on these servers.
    final Map<String, String> renamedCommands = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    String notificationScript = "";
    String reconfigurationScript = "";

    MonitoredMaster(String name, ServerAddress address, int quorum, Timings timings, long now) {
        super(name, address, Role.MASTER, new InstanceLink(now), now);
        downAfter = timings.get(Timings.Name.DEFAULT_DOWN_AFTER);
        this.quorum = quorum;
        failover = new FailoverAttempt(timings.get(Timings.Name.DEFAULT_FAILOVER_TIMEOUT));
    }

    @Override
    MonitoredMaster master() {
        return this;
    }

    @Override
    String type() {
        return "master";
    }

    Collection<MonitoredReplica> replicas() {
        return durable.replicas();
    }

    Collection<KnownSentinel> sentinels() {
        return durable.sentinels();
    }

    /// A snapshot of this master, its replicas and its sentinels.
    List<Instance> instances() {
        List<Instance> all = new ArrayList<>(List.of(this));
        all.addAll(replicas());
        all.addAll(sentinels());
        return all;
    }

    /// The address given to clients and peers: that of the promoted replica as soon as its promotion is confirmed.
    ServerAddress currentAddress() {
        return failover.state() instanceof ReconfiguringReplicas(MonitoredReplica promoted) ? promoted.address : address;
    }

    /// Ends any failover and discards what was observed about the server (Redis: `sentinelResetMaster`).
    void forgetObservations(long now) {
        failover.enter(new Idle(), now);
        failover.startedAt = 0;
        isSubjectivelyDown = false;
        isObjectivelyDown = false;
        wasSentScriptKill = false;
        isRebooting = false;
        id = Optional.empty();
        link.restart(now);
        reportedRole = Role.MASTER;
        roleSince = now;
    }
}
