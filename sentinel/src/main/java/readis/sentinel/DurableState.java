package readis.sentinel;

import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/// The single owner of what a sentinel learns and must remember after a crash: its ID, epochs, votes and membership.
///
/// Every change marks the state dirty, and [SentinelState#takeActions] commits it before it releases any message. A change
/// therefore cannot skip the save (law SEN-5), and all changes of one event share a single write. Redis instead calls
/// `sentinelFlushConfig` after each change.
final class DurableState {

    /// The part that belongs to one master. Only the enclosing class can change it.
    static final class OfMaster {

        private final Map<String, MonitoredReplica> replicas = new LinkedHashMap<>();
        private final Map<String, KnownSentinel> sentinels = new LinkedHashMap<>();
        private long configEpoch;
        private Vote vote = Vote.NONE;

        /// The version of the master's address: the epoch of the failover that produced it.
        long configEpoch() {
            return configEpoch;
        }

        Vote vote() {
            return vote;
        }

        Collection<MonitoredReplica> replicas() {
            return Collections.unmodifiableCollection(replicas.values());
        }

        Collection<KnownSentinel> sentinels() {
            return Collections.unmodifiableCollection(sentinels.values());
        }

        Optional<KnownSentinel> sentinel(String id) {
            return Optional.ofNullable(sentinels.get(id));
        }
    }

    private final BooleanSupplier writeFile;
    private final Map<String, MonitoredMaster> masters = new LinkedHashMap<>();
    private String id = "";
    private long currentEpoch;
    private boolean isDirty;

    /// @param writeFile rewrites and syncs the configuration file; returns false if that fails
    DurableState(BooleanSupplier writeFile) {
        this.writeFile = writeFile;
    }

    /// This sentinel's permanent ID; empty before its first start.
    String id() {
        return id;
    }

    /// The highest epoch seen so far, shared by all masters.
    long currentEpoch() {
        return currentEpoch;
    }

    Collection<MonitoredMaster> masters() {
        return Collections.unmodifiableCollection(masters.values());
    }

    Optional<MonitoredMaster> master(String name) {
        return Optional.ofNullable(masters.get(name));
    }

    void setId(String newId) {
        id = newId;
        isDirty = true;
    }

    /// Adopts `epoch` if it is higher than the current epoch, and returns whether it was.
    boolean raiseEpoch(long epoch) {
        if (epoch <= currentEpoch) {
            return false;
        }
        currentEpoch = epoch;
        isDirty = true;
        return true;
    }

    void setVote(MonitoredMaster master, Vote vote) {
        master.durable.vote = vote;
        isDirty = true;
    }

    /// Also raises the current epoch, so that the next failover supersedes this configuration.
    void setConfigEpoch(MonitoredMaster master, long epoch) {
        master.durable.configEpoch = epoch;
        raiseEpoch(epoch);
        isDirty = true;
    }

    void setAddress(Instance instance, ServerAddress address) {
        isDirty |= !address.equals(instance.address);
        instance.address = address;
    }

    void add(Instance instance) {
        switch (instance) {
            case MonitoredMaster master -> masters.put(master.name, master);
            case MonitoredReplica replica -> replica.master().durable.replicas.put(replica.name, replica);
            case KnownSentinel sentinel -> sentinel.master().durable.sentinels.put(sentinel.name, sentinel);
        }
        isDirty = true;
    }

    void remove(Instance instance) {
        switch (instance) {
            case MonitoredMaster master -> masters.remove(master.name);
            case MonitoredReplica replica -> replica.master().durable.replicas.remove(replica.name);
            case KnownSentinel sentinel -> sentinel.master().durable.sentinels.remove(sentinel.name);
        }
        isDirty = true;
    }

    /// All changes so far came from the file and need not be written back.
    void markLoaded() {
        isDirty = false;
    }

    /// Saves the state if it has changed.
    void commit() {
        if (isDirty) {
            save();
        }
    }

    /// Saves the state and the operator's options. After a failure the sentinel carries on, as in Redis, and the next
    /// change tries again.
    boolean save() {
        isDirty = false;
        return writeFile.getAsBoolean();
    }
}
