package readis.sentinel;

import java.util.Optional;

/// A peer: another sentinel that monitors the same master. Its ID is also its name.
final class KnownSentinel extends Instance {

    private final MonitoredMaster master;
    long lastHelloReceived;
    /// When it last replied to `is-master-down-by-addr`. The next two fields come from those replies.
    long lastDownReply;
    boolean reportsMasterDown;
    Vote vote = Vote.NONE;

    KnownSentinel(String id, ServerAddress address, MonitoredMaster master, InstanceLink link, long now) {
        super(id, address, Role.MASTER, link, now);
        this.master = master;
        this.id = Optional.of(id);
        lastHelloReceived = now;
        lastDownReply = now;
    }

    @Override
    MonitoredMaster master() {
        return master;
    }

    @Override
    String type() {
        return "sentinel";
    }
}
