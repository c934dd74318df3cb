package readis.replication;

import java.util.function.Supplier;
import readis.storage.DeadlinePolicy;

/// A replica does not delete expired keys: it hides them from clients until the master's DEL arrives (law REP-14).
///
/// @param replication a supplier, because it is built on the keyspace that uses this policy
/// @param policy the policy of a master
public record ReplicaExpirations(Supplier<Replication> replication, DeadlinePolicy policy) implements DeadlinePolicy {

    @Override
    public boolean isDead(long deadline) {
        return !replication.get().isApplying() && policy.isDead(deadline);
    }

    @Override
    public boolean killsAtOnce() {
        return replication.get().isMaster() && policy.killsAtOnce();
    }

    @Override
    public boolean mayBury() {
        return replication.get().isMaster() && policy.mayBury();
    }

    @Override
    public boolean mayEvict() {
        return (replication.get().isMaster() || !replication.get().ignoresMemoryLimit()) && policy.mayEvict();
    }
}
