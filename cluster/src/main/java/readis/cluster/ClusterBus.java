package readis.cluster;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import readis.protocol.Bytes;
import readis.protocol.Reply;

/// The node-to-node protocol. It receives network events and ticks, passes them to failure detection and elections, and
/// sends through a [ClusterNetwork].
///
/// [VoteGranting] decides whether this node votes (law CLU-12). [ReplicaElection] decides when it asks for votes (law
/// CLU-19), and whether it has won (law CLU-13). Together they allow one winner per shard and epoch (law CLU-6).
public final class ClusterBus {

    private final ClusterContext cluster;
    private final ClusterNetwork network;
    private final ClusterLinks links;
    private final Membership members;
    private final ManualFailover manual;
    private final MessageSender sender;
    private final ClusterRoles roles;
    private final FailureDetector detector;
    private final ClusterCron cron;
    private final ReplicaElection election;
    private final ReplicaMigration migration;
    private final MessageReceiver receiver;
    private Optional<MessageType> dropped = Optional.empty();

    ClusterBus(ClusterContext cluster, ClusterNetwork network) {
        this.cluster = cluster;
        this.network = network;
        links = new ClusterLinks(network, cluster.host());
        members = new Membership(cluster, links);
        manual = new ManualFailover(cluster);
        sender = new MessageSender(cluster, links, members.forgotten(), manual::isActive);
        roles = new ClusterRoles(cluster, sender, manual);
        FailoverParts failover = FailoverParts.of(cluster, sender, manual, roles);
        detector = failover.detector();
        election = failover.election();
        cron = new ClusterCron(cluster, links, members, sender, detector);
        migration = new ReplicaMigration(cluster, roles);
        SlotClaims claims = new SlotClaims(cluster, sender, roles);
        GossipHandler gossip = new GossipHandler(cluster, members, detector);
        HeartbeatHandler heartbeats = new HeartbeatHandler(cluster, members, sender, detector, gossip, claims, roles);
        VoteGranting votes = failover.votes();
        receiver = new MessageReceiver(cluster, links, sender, heartbeats, detector, claims, manual, election, votes);
    }

    /// Adds `millis` to the deadline of CLUSTER FAILOVER, when a test has set the clock back.
    public void shiftFailoverDeadline(long millis) {
        manual.shiftDeadline(millis);
    }

    /// Registers an inbound connection and returns its link number.
    ///
    /// @param remoteIp the peer's address
    /// @param localIp the address at which the peer reached this node
    public long accepted(String remoteIp, String localIp) {
        return links.accept(remoteIp, localIp, cluster.now());
    }

    /// Reports that an [outbound connection][ClusterNetwork#connect] is established. The first heartbeat goes out at once,
    /// but does not restart a running timeout: a hung process still accepts connections.
    public void connected(long number, String localIp) {
        links.link(number).ifPresent(link -> {
            link.localIp = localIp;
            ClusterNode node = link.node.orElseThrow();
            long pingSent = node.pingSent;
            sender.sendHeartbeat(link, node.is(NodeFlag.MEET) ? MessageType.MEET : MessageType.PING);
            node.set(NodeFlag.MEET, false);
            node.pingSent = pingSent == 0 ? node.pingSent : pingSent;
        });
    }

    /// Processes bytes that arrived on a link. A bad frame closes the link; a bad message in a valid frame is skipped.
    public void received(long number, ByteBuffer bytes) {
        links.link(number).ifPresent(link -> {
            while (!link.isClosed() && bytes.hasRemaining()) {
                readFrame(link, bytes).flatMap(this::decode).ifPresent(message -> receiver.process(link, message));
            }
        });
    }

    private Optional<ByteBuffer> readFrame(ClusterLink link, ByteBuffer bytes) {
        try {
            return link.readFrame(bytes);
        } catch (IllegalArgumentException invalid) {
            cluster.notices().warning(invalid.getMessage());
            links.close(link);
            return Optional.empty();
        }
    }

    private Optional<ClusterMessage> decode(ByteBuffer frame) {
        Optional<MessageType> type = MessageDecoder.type(frame);
        type.ifPresent(links::countReceived);
        try {
            return type.equals(dropped) ? Optional.empty()
                    : type.flatMap(known -> MessageDecoder.decode(known, frame)).map(links::converted);
        } catch (IllegalArgumentException invalid) {
            cluster.notices().warning(invalid.getMessage());
            return Optional.empty();
        }
    }

    /// Reports that a connection has ended or could not be established.
    public void closed(long number) {
        links.link(number).ifPresent(links::forget);
    }

    /// Runs ten times per second (Redis: `clusterCron`).
    void tick() {
        cron.run();
        roles.connectToMaster();
        roles.markOtherShards();
        manual.checkTimeout();
        manual.successor().ifPresent(sender::ping);
        advanceFailover();
        migration.consider();
    }

    /// Also runs in every round of the event loop, because clients are waiting for the outcome.
    void advanceFailover() {
        roles.checkSync();
        manual.advance();
        election.advance();
    }

    /// Writes `nodes.conf`, which also lists the state of each link.
    void save() throws IOException {
        cluster.host().save(NodesFile.text(cluster.map(), links::isConnected));
        cluster.map().markSaved();
    }

    /// Forwards a published message to other nodes.
    ///
    /// @param isSharded whether it goes only to the nodes of this shard
    public void publish(boolean isSharded, Bytes channel, Bytes text) {
        sender.publish(isSharded, channel, text);
    }

    /// See [ClusterNetwork#normalized].
    Optional<String> normalized(String ip) {
        return network.normalized(ip);
    }

    /// DEBUG DROP-CLUSTER-PACKET-FILTER: ignores incoming messages of this type; -1 ignores none.
    public void drop(long type) {
        dropped = MessageType.of(type);
    }

    /// DEBUG CLUSTERLINK KILL: closes links with a node.
    ///
    /// @param direction `to`, `from` or `all`
    public Reply cut(String id, String direction) {
        Optional<ClusterNode> node = cluster.map().node(id);
        if (node.isEmpty()) {
            return Reply.error("ERR Unknown node " + id);
        }
        if (!List.of("to", "from", "all").contains(direction)) {
            return Reply.error("ERR Unknown direction " + direction);
        }
        if (!direction.equals("from")) {
            links.to(node.get()).ifPresent(links::close);
        }
        if (!direction.equals("to")) {
            links.from(node.get()).ifPresent(links::close);
        }
        return Reply.OK;
    }

    /// The bytes buffered on all links.
    public long memoryUsage() {
        return links.memoryUsage();
    }

    ClusterLinks links() {
        return links;
    }

    Membership members() {
        return members;
    }

    ClusterRoles roles() {
        return roles;
    }

    MessageSender sender() {
        return sender;
    }

    FailureDetector detector() {
        return detector;
    }

    ManualFailover manualFailover() {
        return manual;
    }

    ReplicaElection election() {
        return election;
    }
}
