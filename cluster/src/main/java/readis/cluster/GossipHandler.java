package readis.cluster;

import java.time.Duration;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import readis.cluster.ClusterMessage.GossipEntry;

/// Processes what a heartbeat says about third nodes (Redis: `clusterProcessGossipSection`). That includes the
/// masters' failure reports, which the [FailureDetector] counts before it declares FAIL (law CLU-14).
record GossipHandler(ClusterContext cluster, Membership members, FailureDetector detector) {

    /// How far the sender's clock may be ahead of this node's.
    private static final long CLOCK_SKEW_MS = 500;
    /// The flags that a newly discovered node starts with, beside its role.
    private static final Set<NodeFlag> ADOPTED = EnumSet.of(NodeFlag.PFAIL, NodeFlag.FAIL, NodeFlag.NO_FAILOVER,
            NodeFlag.MIGRATE_TO, NodeFlag.EXTENSIONS);

    void process(ClusterNode sender, GossipEntry entry) {
        Optional<ClusterNode> known = cluster.map().node(entry.id());
        if (known.isEmpty()) {
            discover(entry);
        } else if (known.get() != cluster.myself()) {
            update(sender, known.get(), entry);
        }
    }

    private void discover(GossipEntry entry) {
        if (!entry.flags().contains(NodeFlag.NO_ADDRESS) && NodesFile.isId(entry.id())
                && !members.forgotten().has(entry.id(), cluster.now())) {
            ClusterNode node = members.add(entry.id(), entry.ip(), entry.ports());
            node.set(NodeFlag.role(entry.flags()), true);
            ADOPTED.forEach(flag -> node.set(flag, entry.flags().contains(flag)));
        }
    }

    private void update(ClusterNode sender, ClusterNode node, GossipEntry entry) {
        if (entry.flags().contains(NodeFlag.PFAIL) || entry.flags().contains(NodeFlag.FAIL)) {
            if (sender.isMaster()) {
                detector.addReport(node, sender);
            }
            return;
        }
        detector.removeReport(node, sender);
        adoptPongTime(node, Duration.ofSeconds(entry.lastPong()).toMillis());
        // The sender reaches a node that this one cannot reach, so it may know a newer address.
        if (!node.isReachable() && !entry.flags().contains(NodeFlag.NO_ADDRESS)) {
            members.updateAddress(node, entry.ip(), entry.ports());
        }
    }

    /// A PONG that another node has received saves this one a PING.
    private void adoptPongTime(ClusterNode node, long pong) {
        if (node.pingSent == 0 && pong <= cluster.now() + CLOCK_SKEW_MS && detector.reports(node) == 0) {
            node.lastPong = Math.max(node.lastPong, pong);
        }
    }
}
