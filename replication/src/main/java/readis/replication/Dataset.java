package readis.replication;

import java.util.List;
import readis.protocol.Request;

/// What replication asks about the data set of its server.
interface Dataset {

    /// Whether it holds what no other server knows.
    default boolean isOnlyForReadis() {
        return false;
    }

    /// Whether the server has an AOF.
    default boolean hasAof() {
        return false;
    }

    /// Whether these requests of the master, which belong together, have to wait until [ReplicationEvent.PauseEnded].
    default boolean mustWait(List<Request> requests) {
        return false;
    }

    /// Whether writes are paused until a replica reaches the current offset, as in CLUSTER FAILOVER.
    default boolean isFrozen() {
        return false;
    }

    /// Up to which offset the AOF has everything safe on the disk; -1 when that is nothing.
    default long syncedOffset() {
        return -1;
    }
}
