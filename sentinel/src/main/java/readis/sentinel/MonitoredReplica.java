package readis.sentinel;

import java.util.Optional;

/// A replica of a monitored master. Most fields come from its latest INFO reply.
final class MonitoredReplica extends Instance {

    /// Its progress in switching to the promoted replica during a failover.
    enum Reconfiguration { NOT_SENT, SENT, IN_PROGRESS, DONE }

    private static final int DEFAULT_PRIORITY = 100;

    private final MonitoredMaster master;
    /// How long its replication link has been down.
    long linkDownTime;
    boolean isLinkUp;
    /// Lower values are promoted first; 0 means never.
    int priority = DEFAULT_PRIORITY;
    /// Whether SENTINEL REPLICAS lists it.
    boolean isAnnounced = true;
    long offset;
    /// The master that it reports, and when that last changed.
    Optional<String> masterHost = Optional.empty();
    int masterPort;
    long masterSince;
    Reconfiguration reconfiguration = Reconfiguration.NOT_SENT;
    /// When the reconfiguration was sent.
    long reconfiguredAt;

    MonitoredReplica(String name, ServerAddress address, MonitoredMaster master, long now) {
        super(name, address, Role.REPLICA, new InstanceLink(now), now);
        this.master = master;
        masterSince = now;
    }

    /// Whether the running failover has chosen it for promotion.
    boolean isSelected() {
        return master.failover.state().selected().equals(Optional.of(this));
    }

    @Override
    MonitoredMaster master() {
        return master;
    }

    @Override
    String type() {
        return "slave";
    }
}
