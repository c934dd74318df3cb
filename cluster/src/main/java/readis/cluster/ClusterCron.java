package readis.cluster;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/// Keeps a link to every node, sends PINGs, and reports unanswered ones to the [FailureDetector] (Redis: `clusterCron`).
final class ClusterCron {

    static final int RUNS_PER_SECOND = 10;

    /// Redis allows one second. A JVM that has just started on a busy machine can need more, and tools send MEET only once.
    private static final long MIN_HANDSHAKE_TIMEOUT_MS = 5000;
    private static final int SAMPLE_SIZE = 5;

    private final ClusterContext cluster;
    private final ClusterLinks links;
    private final Membership members;
    private final MessageSender sender;
    private final FailureDetector detector;
    private long runs;

    ClusterCron(ClusterContext cluster, ClusterLinks links, Membership members, MessageSender sender,
            FailureDetector detector) {
        this.cluster = cluster;
        this.links = links;
        this.members = members;
        this.sender = sender;
        this.detector = detector;
    }

    void run() {
        links.closeOver(cluster.settings().linkLimit().value(), cluster.notices()::warning);
        List<ClusterNode> peers = cluster.map().nodes().stream()
                .filter(node -> node != cluster.myself() && !node.is(NodeFlag.NO_ADDRESS)).toList();
        peers.forEach(this::connect);
        if (++runs % RUNS_PER_SECOND == 0) {
            pingRandomNode();
        }
        peers.stream().filter(node -> !node.is(NodeFlag.HANDSHAKE)).forEach(this::monitor);
    }

    private void connect(ClusterNode node) {
        long handshakeTimeout = Math.max(cluster.nodeTimeout(), MIN_HANDSHAKE_TIMEOUT_MS);
        if (node.is(NodeFlag.HANDSHAKE) && cluster.now() - node.createdAt > handshakeTimeout) {
            members.remove(node);
        } else if (!links.isConnected(node)) {
            links.connect(node, cluster.now());
        }
    }

    /// Pings the node with the oldest PONG in a random sample, so that gossip spreads even with a long node timeout.
    private void pingRandomNode() {
        List<ClusterNode> all = cluster.map().nodes();
        Stream.generate(() -> all.get(cluster.random().nextInt(all.size()))).limit(SAMPLE_SIZE)
                .filter(node -> links.isConnected(node) && node.pingSent == 0 && !node.is(NodeFlag.HANDSHAKE))
                .min(Comparator.comparingLong(node -> node.lastPong)).ifPresent(sender::ping);
    }

    private void monitor(ClusterNode node) {
        long now = cluster.now();
        long timeout = cluster.nodeTimeout();
        if (node.pingSent == 0) {
            long interval = cluster.settings().pingInterval().value();
            if (now - node.lastPong > (interval == 0 ? timeout / 2 : interval)) {
                sender.ping(node);
            }
            return;
        }
        // Any message is a sign of life: the PONG may be queued behind published messages.
        long silence = now - Math.max(node.pingSent, node.lastData);
        if (silence > timeout / 2) {
            // The fault may be the connection's, so try a new one before the timeout.
            links.to(node).filter(link -> now - link.createdAt > timeout).ifPresent(links::close);
        }
        if (silence > timeout) {
            detector.suspect(node);
        }
    }
}
