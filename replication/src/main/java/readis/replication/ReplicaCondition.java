package readis.replication;

import java.time.InstantSource;

/// How current this replica is. Cluster elections use it to rank and exclude candidates.
public final class ReplicaCondition {

    private static final long SECOND_MS = 1000;

    private final ReplicationNode node;
    private final ReplicationSettings settings;
    private final ReplicaSettings replicaSettings;
    private final InstantSource clock;

    ReplicaCondition(ReplicationNode node, ReplicationSettings settings, ReplicaSettings replicaSettings,
            InstantSource clock) {
        this.node = node;
        this.settings = settings;
        this.replicaSettings = replicaSettings;
        this.clock = clock;
    }

    /// Whether the settings name a master.
    public boolean startsAsReplica() {
        return replicaSettings.master().value().isPresent();
    }

    /// The replication offset; 0 on a replica that has no position or is in a full sync.
    public long offset() {
        ReplicaRole role = node.replicaRole();
        return node.isMaster() || role.mayContinue() && role.state() != LinkState.SYNC ? node.history().offset() : 0;
    }

    /// Whether the link to this master is up, which it is only after a partial or full resync.
    public boolean isSyncedWith(MasterAddress master) {
        return node.hasMasterLink() && node.replicaRole().master().filter(master::isSame).isPresent();
    }

    /// The time since the master last sent anything, or since the link went down, in ms.
    public long masterSilence() {
        ReplicaRole role = node.replicaRole();
        return clock.millis() - (role.state() == LinkState.CONNECTED ? role.lastReceived() : role.downSince());
    }

    /// `repl-ping-replica-period`, in ms.
    public long pingPeriod() {
        return settings.pingSeconds().value() * SECOND_MS;
    }
}
