package readis.cluster;

import java.util.Optional;
import readis.cluster.ClusterMessage.Extensions;
import readis.cluster.ClusterMessage.Gossip;
import readis.cluster.ClusterMessage.Header;

/// Handles PING, PONG and MEET, which all carry the sender's address, role and slots, and gossip about other nodes.
record HeartbeatHandler(ClusterContext cluster, Membership members, MessageSender sender, FailureDetector detector,
        GossipHandler gossip, SlotClaims claims, ClusterRoles roles) {

    /// Answers a PING or MEET from any node. Only MEET makes an unknown sender a member, so clusters never merge by chance.
    void answer(ClusterLink link, MessageType type, Header header) {
        ClusterNode myself = cluster.myself();
        // A node learns its own address from the connections that reach it.
        if ((type == MessageType.MEET || myself.ip().isEmpty()) && cluster.settings().announced().ip().value().isEmpty()
                && !link.localIp.isEmpty() && !link.localIp.equals(myself.ip())) {
            myself.setAddress(link.localIp, myself.ports());
            cluster.notices().notice("IP address for this node updated to " + myself.ip());
        }
        if (type == MessageType.MEET && cluster.map().node(header.id()).isEmpty()) {
            members.startHandshake(address(link, header), header.ports());
        }
        sender.sendHeartbeat(link, MessageType.PONG);
    }

    /// Replaces the temporary ID of a node in handshake with the one in its first PONG, unless that node is known already.
    void finishHandshake(ClusterLink link, Header header) {
        ClusterNode node = link.node.orElseThrow();
        Optional<ClusterNode> known = cluster.map().node(header.id());
        if (known.isPresent()) {
            members.updateAddress(known.get(), address(link, header), header.ports());
            members.remove(node);
        } else {
            cluster.map().rename(node, header.id());
            node.set(NodeFlag.HANDSHAKE, false);
            node.set(NodeFlag.role(header.flags()), true);
            detector.onPong(node);
        }
    }

    /// Applies a heartbeat from a member of the cluster.
    void process(ClusterLink link, ClusterNode peer, MessageType type, Header header, Gossip content) {
        peer.set(NodeFlag.NO_FAILOVER, header.flags().contains(NodeFlag.NO_FAILOVER));
        if (type == MessageType.PING && link.isInbound) {
            members.updateAddress(peer, address(link, header), header.ports());
        }
        if (type == MessageType.PONG && !link.isInbound) {
            detector.onPong(peer);
        }
        updateRole(peer, header);
        claims.onHeartbeat(peer, header);
        content.entries().forEach(entry -> gossip.process(peer, entry));
        applyExtensions(peer, content.extensions());
    }

    private static String address(ClusterLink link, Header header) {
        return header.ip().isEmpty() ? link.remoteIp : header.ip();
    }

    private void updateRole(ClusterNode peer, Header header) {
        if (header.master().isEmpty()) {
            peer.promote();
            return;
        }
        if (!peer.isReplica()) {
            cluster.release(peer.slots());
            peer.demote();
        }
        cluster.map().node(header.master()).filter(master -> master != peer && !peer.isReplicaOf(master))
                .ifPresent(peer::follow);
    }

    /// Redis 7.0 sends no shard ID, so such a node gets its master's.
    private void applyExtensions(ClusterNode peer, Extensions extensions) {
        peer.setNames(extensions.hostName(), extensions.nickname());
        boolean hasShardId = NodesFile.isId(extensions.shardId());
        peer.set(NodeFlag.EXTENSIONS, hasShardId);
        peer.sendsNoShardId = !hasShardId;
        peer.setShardId(hasShardId ? extensions.shardId() : peer.masterOrSelf().shardId());
        if (cluster.myself().isReplicaOf(peer)) {
            roles.joinShardOf(peer);
        }
        extensions.forgotten().forEach(members::forget);
    }
}
