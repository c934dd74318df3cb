package readis.cluster;

/// Changes this node's role, both in the map and in the server's replication.
///
/// A node that changes shards still has its old data, offset and link age. Unlike in Redis 7.2, it therefore
/// [awaits a sync][ClusterMap#isAwaitingSync] before it may replace its new master (law CLU-21). A failover also gives it a
/// new master, but its data stays valid. No message tells the two cases apart, so any of three signs counts as a change of
/// shards:
///
/// 1. **The new master [was seen leading another shard][#markOtherShards].** Shard IDs cannot show every such move,
///    because a node keeps its ID through CLUSTER RESET SOFT.
/// 2. **The master's [shard ID differs][#hasOtherShardId].** The first sign is absent if this node missed the heartbeats in
///    between, for example while its own master moved to another shard and was promoted there.
/// 3. **After a restart, [none of the loaded keys][#checkLoadedData] is in the master's slots.** The wait ends with the
///    sync, but after a diskless load, or until the AOF has been rewritten, the files still hold the old shard's data.
record ClusterRoles(ClusterContext cluster, MessageSender sender, ManualFailover manual) {

    /// Becomes a replica of `master`. This node owns no slots by then (Redis: `clusterSetMaster`).
    void follow(ClusterNode master) {
        cluster.map().openSlots().forEach(cluster.map()::close);
        cluster.myself().master().ifPresent(former -> former.isFormerMaster = former.isMaster());
        joinShardOf(master);
        cluster.myself().follow(master);
        connectToMaster();
        manual.reset();
    }

    /// A replica is in its master's shard, so it also changes shards when its master does.
    void joinShardOf(ClusterNode master) {
        if (master.masterOrSelf().isInOtherShard || hasOtherShardId(master)) {
            cluster.map().setAwaitingSync(true);
        }
        cluster.myself().setShardId(master.shardId());
    }

    /// Under a master that sends no shard ID, each replica has invented one, so a sibling's may differ from this node's.
    private boolean hasOtherShardId(ClusterNode master) {
        boolean mayBeInvented = cluster.myself().masterOrSelf().sendsNoShardId && !master.isFormerMaster;
        return !mayBeInvented && !cluster.myself().shardId().equals(master.shardId());
    }

    /// Marks the masters of the other shards.
    void markOtherShards() {
        ClusterNode own = cluster.myself().masterOrSelf();
        if (own.isMaster()) {
            cluster.map().nodes().forEach(node -> node.isInOtherShard = node != own && node.leadsAShard());
        }
    }

    /// Makes a replica wait again if it has restarted with the keys of another shard.
    void checkLoadedData() {
        if (cluster.database().size() > 0 && cluster.myself().master().filter(this::hasNoKeyOf).isPresent()) {
            cluster.map().setAwaitingSync(true);
        }
    }

    private boolean hasNoKeyOf(ClusterNode master) {
        return master.slots().stream().allMatch(slot -> cluster.index().keys(slot).isEmpty());
    }

    /// Ends the wait for the new shard's data once this node has it, or has been made a master.
    void checkSync() {
        if (cluster.map().isAwaitingSync() && (cluster.myself().isMaster() || isSynced())) {
            cluster.map().setAwaitingSync(false);
        }
    }

    /// A link to a master that has become a replica proves nothing: it may have the old data too.
    private boolean isSynced() {
        return cluster.myself().master().filter(ClusterNode::isMaster)
                .filter(master -> cluster.host().isSyncedWith(master.ip(), replicationPort(master))).isPresent();
    }

    private int replicationPort(ClusterNode master) {
        return master.ports().clientPort(cluster.host().isReplicationTls());
    }

    /// Points replication at the master's current address, if that is known.
    void connectToMaster() {
        cluster.myself().master().filter(master -> !master.ip().isEmpty())
                .ifPresent(master -> cluster.host().follow(master.ip(), replicationPort(master)));
    }

    /// Takes over the master's slots and broadcasts the claim (Redis: `clusterFailoverReplaceYourMaster`).
    void replaceMaster() {
        ClusterNode old = cluster.myself().master().orElseThrow();
        cluster.myself().promote();
        cluster.host().promote();
        cluster.assign(old.slots(), cluster.myself());
        manual.reset();
        sender.broadcastPong(_ -> true);
    }
}
