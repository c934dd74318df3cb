package readis.replication;

import java.time.InstantSource;

/// How a server does as a replica: a cluster decides by that who may replace a master.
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

    /// How far the data set is: nowhere on a replica that waits for its first one, or gets a new one.
    public long offset() {
        ReplicaRole role = node.replicaRole();
        return node.isMaster() || role.mayContinue() && role.state() != LinkState.SYNC ? node.history().offset() : 0;
    }

    /// For how long nothing has come from the master, in ms.
    public long masterSilence() {
        ReplicaRole role = node.replicaRole();
        return clock.millis() - (role.state() == LinkState.CONNECTED ? role.lastReceived() : role.downSince());
    }

    /// How often a master says something when it has nothing to say, in ms.
    public long pingPeriod() {
        return settings.pingSeconds().value() * SECOND_MS;
    }
}
