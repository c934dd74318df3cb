package readis.cluster;

import java.util.Optional;

/// The state of a CLUSTER FAILOVER, on the replica and on its master (Redis: `clusterHandleManualFailover`).
///
/// The master pauses writes and reports its replication offset. The replica starts its election only when it has reached
/// that offset, so no write is lost (law CLU-17). Both sides give up after five seconds.
///
///     replica:  Inactive --> AwaitingOffset --> CatchingUp --> Ready        (FORCE starts at Ready)
///     master:   Inactive --> Paused
final class ManualFailover {

    private static final long TIMEOUT_MS = 5000;

    private sealed interface State {
    }

    private record Inactive() implements State {
    }

    private record AwaitingOffset() implements State {
    }

    private record CatchingUp(long masterOffset) implements State {
    }

    private record Ready() implements State {
    }

    private record Paused(ClusterNode successor) implements State {
    }

    private final ClusterContext cluster;
    private State state = new Inactive();
    private long deadline;

    ManualFailover(ClusterContext cluster) {
        this.cluster = cluster;
    }

    boolean isActive() {
        return !(state instanceof Inactive);
    }

    /// Whether this replica may request votes although its master is up.
    boolean isReady() {
        return state instanceof Ready;
    }

    /// The replica for which this master has paused.
    Optional<ClusterNode> successor() {
        return state instanceof Paused(ClusterNode successor) ? Optional.of(successor) : Optional.empty();
    }

    /// Starts on the replica.
    ///
    /// @param isForced whether to skip the agreement with the master
    void begin(boolean isForced) {
        restart(isForced ? new Ready() : new AwaitingOffset());
    }

    /// Starts on the master, which has received MFSTART from `replica`.
    void pauseFor(ClusterNode replica) {
        restart(new Paused(replica));
        cluster.host().holdWrites(true);
    }

    private void restart(State first) {
        reset();
        state = first;
        deadline = cluster.now() + TIMEOUT_MS;
    }

    void onMasterPaused(long offset) {
        if (state instanceof AwaitingOffset) {
            state = new CatchingUp(offset);
            cluster.notices().notice("Received replication offset for paused master manual failover: " + offset);
        }
    }

    void advance() {
        if (state instanceof CatchingUp(long masterOffset) && masterOffset == cluster.host().offset()
                && !cluster.map().isAwaitingSync()) {
            state = new Ready();
            cluster.notices().notice("All master replication stream processed, manual failover can start.");
        }
    }

    void shiftDeadline(long millis) {
        deadline += millis;
    }

    void checkTimeout() {
        if (isActive() && deadline < cluster.now()) {
            cluster.notices().warning("Manual failover timed out.");
            reset();
        }
    }

    /// Ends the failover, whether it succeeded or not.
    void reset() {
        if (state instanceof Paused) {
            cluster.host().holdWrites(false);
        }
        state = new Inactive();
    }
}
