package readis.cluster;

/// Changes this node's role, both in the map and in the server's replication.
///
/// A node that changes shards still has its old data, offset and link age. Unlike in Redis 7.2, it therefore
/// [awaits a sync][ClusterMap#isAwaitingSync] before it may replace its new master.
record ClusterRoles(ClusterContext cluster, MessageSender sender, ManualFailover manual) {

    /// Becomes a replica of `master`. This node owns no slots by then (Redis: `clusterSetMaster`).
    void follow(ClusterNode master) {
        cluster.map().openSlots().forEach(cluster.map()::close);
        cluster.myself().master().ifPresent(former -> former.isFormerMaster = former.isMaster());
        cluster.myself().follow(master);
        joinShardOf(master);
        connectToMaster();
        manual.reset();
    }

    /// A replica is in its master's shard, so it also changes shards when its master does.
    void joinShardOf(ClusterNode master) {
        if (master.masterOrSelf().isInOtherShard || !cluster.myself().shardId().equals(master.shardId())) {
            cluster.myself().setShardId(master.shardId());
            cluster.map().setAwaitingSync(true);
        }
    }

    /// Marks the masters of the other shards. Their shard ID may equal this node's, because CLUSTER RESET SOFT keeps it.
    void markOtherShards() {
        ClusterNode own = cluster.myself().masterOrSelf();
        if (own.isMaster()) {
            cluster.map().nodes().forEach(node -> node.isInOtherShard = node != own
                    && (node.isFormerMaster ? node.isVoter() : node.isMaster()));
        }
    }

    /// A replica that has not saved since its first sync restarts from its old shard's files. Their keys usually show that.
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
