package readis.cluster;

import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import readis.cluster.ClusterMessage.Claim;
import readis.cluster.ClusterMessage.Content;
import readis.cluster.ClusterMessage.Extensions;
import readis.cluster.ClusterMessage.Failure;
import readis.cluster.ClusterMessage.Gossip;
import readis.cluster.ClusterMessage.GossipEntry;
import readis.cluster.ClusterMessage.Header;
import readis.cluster.ClusterMessage.ModuleMessage;
import readis.cluster.ClusterMessage.Nothing;
import readis.cluster.ClusterMessage.Publication;
import readis.protocol.Bytes;

/// Builds outgoing messages and queues them on the links.
///
/// @param isManualFailover whether a CLUSTER FAILOVER is in progress, which two flags of the header report
record MessageSender(ClusterContext cluster, ClusterLinks links, ForgottenNodes forgotten,
        BooleanSupplier isManualFailover) {

    void ping(ClusterNode node) {
        links.to(node).ifPresent(link -> sendHeartbeat(link, MessageType.PING));
    }

    /// @param type PING, PONG or MEET
    void sendHeartbeat(ClusterLink link, MessageType type) {
        if (type == MessageType.PING && !link.isInbound) {
            link.node.orElseThrow().pingSent = cluster.now();
        }
        ClusterNode myself = cluster.myself();
        List<GossipEntry> entries = new GossipSelection(links, cluster.random()).choose(cluster.map());
        send(List.of(link), type, new Gossip(entries,
                new Extensions(myself.hostName(), myself.nickname(), forgotten.all(cluster.now()), myself.shardId())));
    }

    /// Spreads a change at once. An unsolicited PONG serves for that, since it is not answered.
    void broadcastPong(Predicate<ClusterNode> recipients) {
        linksTo(recipients).forEach(link -> sendHeartbeat(link, MessageType.PONG));
    }

    void broadcastFail(ClusterNode node) {
        send(linksTo(_ -> true), MessageType.FAIL, new Failure(node.id()));
    }

    /// Sends the claim of `owner` to a peer that has missed it.
    void sendUpdate(ClusterNode peer, ClusterNode owner) {
        send(linksTo(peer::equals), MessageType.UPDATE,
                new Claim(owner.id(), owner.configEpoch(), cluster.map().claimedBy(owner)));
    }

    void requestVotes() {
        send(linksTo(_ -> true), MessageType.AUTH_REQUEST, new Nothing());
    }

    /// @param isSharded whether the message goes only to the nodes of this shard
    void publish(boolean isSharded, Bytes channel, Bytes text) {
        send(linksTo(node -> !isSharded || node.shardId().equals(cluster.myself().shardId())),
                isSharded ? MessageType.PUBLISH_SHARD : MessageType.PUBLISH, new Publication(channel, text));
    }

    void sendToModules(Predicate<ClusterNode> recipients, long module, Bytes message) {
        send(linksTo(recipients), MessageType.MODULE, new ModuleMessage(module, 0, message));
    }

    /// @param type AUTH_ACK or MFSTART, which consist of the header alone
    void send(MessageType type, ClusterNode peer) {
        send(linksTo(peer::equals), type, new Nothing());
    }

    private void send(List<ClusterLink> targets, MessageType type, Content content) {
        if (!targets.isEmpty()) {
            links.send(targets, new ClusterMessage(type, header(type), content));
        }
    }

    private List<ClusterLink> linksTo(Predicate<ClusterNode> recipients) {
        return cluster.map().nodes().stream().filter(node -> !node.is(NodeFlag.HANDSHAKE)).filter(recipients)
                .flatMap(node -> links.to(node).stream()).toList();
    }

    private Header header(MessageType type) {
        ClusterNode myself = cluster.myself();
        ClusterNode owner = myself.masterOrSelf();
        boolean isPaused = myself.isMaster() && isManualFailover.getAsBoolean();
        boolean isForced = type == MessageType.AUTH_REQUEST && isManualFailover.getAsBoolean();
        // Another shard's offset must not delay the elections of this shard's replicas.
        long offset = cluster.map().isAwaitingSync() ? 0 : cluster.host().offset();
        return new Header(myself.id(), cluster.map().epochs().current(), owner.configEpoch(), offset,
                owner.slots(), myself.master().map(ClusterNode::id).orElse(""), cluster.settings().announced().ip().value(),
                myself.ports(), myself.flags(), cluster.health().isUp(), isPaused, isForced);
    }
}
