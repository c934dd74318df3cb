package readis.cluster;

import java.util.BitSet;
import java.util.List;
import java.util.Set;
import readis.protocol.Bytes;

/// A message on the cluster bus (Redis: `clusterMsg`).
record ClusterMessage(MessageType type, Header header, Content content) {

    /// Converts to and from the form on a TLS bus, where the plain-text port and the TLS port change places.
    ClusterMessage withPortsSwapped() {
        return new ClusterMessage(type, header.withPortsSwapped(), content instanceof Gossip gossip
                ? new Gossip(gossip.entries().stream().map(GossipEntry::withPortsSwapped).toList(), gossip.extensions())
                : content);
    }

    /// The sender's own state, which every message carries.
    ///
    /// @param configEpoch the version of the claim to `slots`; a replica sends its master's epoch and slots
    /// @param offset its replication offset
    /// @param master the ID of its master; empty if it is a master
    /// @param ip its announced address; empty means the source address of the connection
    /// @param isUp its `cluster_state`
    /// @param isPaused whether it is a master that has paused writes for a manual failover
    /// @param isForced whether it requests votes although its master is up
    record Header(String id, long currentEpoch, long configEpoch, long offset, BitSet slots, String master, String ip,
            Ports ports, Set<NodeFlag> flags, boolean isUp, boolean isPaused, boolean isForced) {

        private Header withPortsSwapped() {
            return new Header(id, currentEpoch, configEpoch, offset, slots, master, ip, ports.swapped(), flags, isUp,
                    isPaused, isForced);
        }
    }

    /// The body, which depends on the type.
    sealed interface Content {
    }

    /// The body of PING, PONG and MEET.
    record Gossip(List<GossipEntry> entries, Extensions extensions) implements Content {
    }

    /// The sender's view of a third node.
    ///
    /// @param pingSent in Unix seconds, as is `lastPong`
    record GossipEntry(String id, long pingSent, long lastPong, String ip, Ports ports, Set<NodeFlag> flags) {

        private GossipEntry withPortsSwapped() {
            return new GossipEntry(id, pingSent, lastPong, ip, ports.swapped(), flags);
        }
    }

    /// The optional fields of a heartbeat. A string is empty if it was not sent.
    record Extensions(String hostName, String nickname, List<ForgottenNode> forgotten, String shardId) {
    }

    /// A node that gossip must not add again for this many seconds.
    record ForgottenNode(String id, long seconds) {
    }

    /// The body of FAIL: a majority of the masters cannot reach this node.
    record Failure(String id) implements Content {
    }

    /// The body of PUBLISH and PUBLISH_SHARD.
    record Publication(Bytes channel, Bytes message) implements Content {
    }

    /// The body of MODULE, which a module sends to its instances on other nodes.
    ///
    /// @param module the module's number
    /// @param kind one byte; always 0 for Readis's modules
    record ModuleMessage(long module, int kind, Bytes message) implements Content {
    }

    /// The body of UPDATE: a claim to slots that the receiver has missed.
    record Claim(String id, long configEpoch, BitSet slots) implements Content {
    }

    /// The empty body of AUTH_REQUEST, AUTH_ACK and MFSTART.
    record Nothing() implements Content {
    }
}
