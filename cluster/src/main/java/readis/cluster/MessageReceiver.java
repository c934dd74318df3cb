package readis.cluster;

import java.util.Optional;
import readis.cluster.ClusterMessage.Claim;
import readis.cluster.ClusterMessage.Failure;
import readis.cluster.ClusterMessage.Gossip;
import readis.cluster.ClusterMessage.Header;
import readis.cluster.ClusterMessage.ModuleMessage;
import readis.cluster.ClusterMessage.Nothing;
import readis.cluster.ClusterMessage.Publication;
import readis.protocol.Bytes;

/// Identifies the sender of a message, applies its header, and dispatches on its type (Redis: `clusterProcessPacket`).
/// No message may crash the node or lower its current epoch (law CLU-18).
record MessageReceiver(ClusterContext cluster, ClusterLinks links, MessageSender sender, HeartbeatHandler heartbeats,
        FailureDetector detector, SlotClaims claims, ManualFailover manual, ReplicaElection election, VoteGranting votes) {

    void process(ClusterLink link, ClusterMessage message) {
        Header header = message.header();
        if (message.type() == MessageType.PONG && link.node.filter(node -> node.is(NodeFlag.HANDSHAKE)).isPresent()) {
            heartbeats.finishHandshake(link, header);
            return;
        }
        Optional<ClusterNode> peer = identify(link, header);
        peer.ifPresent(node -> applyHeader(node, header));
        if (!link.isClosed() && (message.type() == MessageType.PING || message.type() == MessageType.MEET)) {
            heartbeats.answer(link, message.type(), header);
        }
        peer.ifPresent(node -> dispatch(link, node, message));
    }

    /// The member that sent the message. The first message from a member binds an inbound link to it.
    private Optional<ClusterNode> identify(ClusterLink link, Header header) {
        if (link.node.isEmpty()) {
            cluster.map().node(header.id()).filter(this::isPeer).ifPresent(node -> links.attach(link, node));
        }
        Optional<ClusterNode> expected = link.node.filter(this::isPeer);
        if (expected.isEmpty() || expected.get().id().equals(header.id())) {
            return expected;
        }
        if (!link.isInbound) {
            // A different node listens at that address now.
            expected.get().set(NodeFlag.NO_ADDRESS, true);
            expected.get().setAddress("", Ports.NONE);
        }
        links.close(link);
        return Optional.empty();
    }

    private boolean isPeer(ClusterNode node) {
        return node != cluster.myself() && !node.is(NodeFlag.HANDSHAKE);
    }

    private void applyHeader(ClusterNode peer, Header header) {
        cluster.map().epochs().observe(header.currentEpoch());
        peer.setConfigEpoch(Math.max(peer.configEpoch(), header.configEpoch()));
        peer.lastData = cluster.now();
        peer.offset = header.offset();
        if (header.isPaused() && cluster.myself().isReplicaOf(peer)) {
            manual.onMasterPaused(header.offset());
        }
    }

    private void dispatch(ClusterLink link, ClusterNode peer, ClusterMessage message) {
        MessageType type = message.type();
        Header header = message.header();
        switch (message.content()) {
            case Gossip gossip -> heartbeats.process(link, peer, type, header, gossip);
            case Failure failure -> detector.onFail(peer, failure);
            case Claim claim -> claims.onUpdate(claim);
            case Publication(Bytes channel, Bytes text) ->
                    cluster.host().publish(type == MessageType.PUBLISH_SHARD, channel, text);
            case ModuleMessage(long module, int _, Bytes text) -> cluster.host().receivedForModule(module, text);
            case Nothing _ when type == MessageType.AUTH_REQUEST -> votes.onRequest(peer, header);
            case Nothing _ when type == MessageType.AUTH_ACK -> election.onVote(peer, header.currentEpoch());
            case Nothing _ -> onManualFailoverStart(link, peer);
        }
    }

    /// The immediate PING carries the offset at which this master has paused.
    private void onManualFailoverStart(ClusterLink link, ClusterNode replica) {
        if (replica.isReplicaOf(cluster.myself())) {
            manual.pauseFor(replica);
            cluster.notices().notice("Manual failover requested by replica %s.".formatted(replica));
            sender.sendHeartbeat(link, MessageType.PING);
        }
    }
}
