package readis.replication;

import java.util.List;
import readis.protocol.Request;

/// What the state machine needs to know about the server's data.
interface Dataset {

    /// Whether it holds hash field TTLs, which Redis 7.2 cannot load.
    default boolean isOnlyForReadis() {
        return false;
    }

    /// Whether the server has an AOF.
    default boolean hasAof() {
        return false;
    }

    /// Whether this unit of the master's stream must wait for [ReplicationEvent.PauseEnded].
    default boolean mustWait(List<Request> requests) {
        return false;
    }

    /// Whether writes are paused until a replica reaches the current offset, as in CLUSTER FAILOVER.
    default boolean isFrozen() {
        return false;
    }

    /// The offset up to which the AOF is fsynced, or -1.
    default long syncedOffset() {
        return -1;
    }
}
