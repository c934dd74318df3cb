package readis.replication;

import java.util.function.Supplier;
import readis.storage.DeadlinePolicy;

/// When keys go on a replica: their master decides, and says so by a DEL. Until then clients do not see what has expired.
///
/// @param replication a supplier, because it is built on the keyspace that uses this policy
/// @param policy what holds for a master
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
