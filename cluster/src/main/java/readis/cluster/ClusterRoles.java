package readis.cluster;

/// Changes this node's role, both in the map and in the server's replication.
record ClusterRoles(ClusterContext cluster, MessageSender sender, ManualFailover manual) {

    /// Becomes a replica of `master`. This node owns no slots by then (Redis: `clusterSetMaster`).
    void follow(ClusterNode master) {
        cluster.map().openSlots().forEach(cluster.map()::close);
        cluster.myself().follow(master);
        cluster.myself().setShardId(master.shardId());
        connectToMaster();
        manual.reset();
    }

    /// Points replication at the master's current address, if that is known.
    void connectToMaster() {
        cluster.myself().master().filter(master -> !master.ip().isEmpty()).ifPresent(master ->
                cluster.host().follow(master.ip(), master.ports().clientPort(cluster.host().isReplicationTls())));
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
