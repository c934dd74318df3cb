package readis.server.cluster;

import readis.pubsub.PubSub;
import readis.replication.Replication;
import readis.scripting.Scripting;
import readis.server.modules.Modules;
import readis.storage.Keyspace;
import readis.transactions.Transactions;

/// The subsystems that behave differently on a cluster node.
///
/// @param keyspace has only database 0
/// @param replication follows the master that the cluster names
/// @param transactions are routed by the keys of all their commands
/// @param scripting is confined to one slot
/// @param pubSub exchanges messages with the other nodes, and has shard channels that move with their slots
/// @param modules exchange messages too, and have data that migrates with its key
public record ClusterAware(Keyspace keyspace, Replication replication, Transactions transactions, Scripting scripting,
        PubSub pubSub, Modules modules) {

    /// Switches them to cluster mode, before the dataset is loaded.
    void joinCluster() {
        replication.joinCluster();
        scripting.joinCluster();
        keyspace.keepOnlyFirst();
    }
}
