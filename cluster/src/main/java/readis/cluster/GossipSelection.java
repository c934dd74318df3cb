package readis.cluster;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.random.RandomGenerator;
import readis.cluster.ClusterMessage.GossipEntry;

/// Chooses the nodes that a heartbeat gossips about: a random tenth of the cluster, at least three, plus every suspected
/// node, so that failure reports reach a majority before they expire. The time limit of a failover depends on that
/// (law CLU-9).
record GossipSelection(ClusterLinks links, RandomGenerator random) {

    private static final int NODES_PER_ENTRY = 10;
    private static final int MIN_ENTRIES = 3;
    private static final long SECOND_MS = 1000;

    List<GossipEntry> choose(ClusterMap map) {
        List<ClusterNode> nodes = new ArrayList<>(map.nodes());
        int wanted = Math.min(Math.max(nodes.size() / NODES_PER_ENTRY, MIN_ENTRIES), nodes.size() - 2);
        List<GossipEntry> chosen = new ArrayList<>(nodes.size());
        for (int i = 0; i < nodes.size() && chosen.size() < wanted; i++) {
            Collections.swap(nodes, i, random.nextInt(i, nodes.size()));
            if (!nodes.get(i).is(NodeFlag.PFAIL) && isEligible(map, nodes.get(i))) {
                chosen.add(entry(nodes.get(i)));
            }
        }
        for (ClusterNode node : nodes) {
            if (node.is(NodeFlag.PFAIL) && isEligible(map, node)) {
                chosen.add(entry(node));
            }
        }
        return chosen;
    }

    /// Leaves out nodes without a real ID or an address, and disconnected nodes without slots.
    private boolean isEligible(ClusterMap map, ClusterNode node) {
        return node != map.myself() && !node.is(NodeFlag.HANDSHAKE) && !node.is(NodeFlag.NO_ADDRESS)
                && (node.is(NodeFlag.PFAIL) || links.isConnected(node) || node.slotCount() > 0);
    }

    private static GossipEntry entry(ClusterNode node) {
        return new GossipEntry(node.id(), node.pingSent / SECOND_MS, node.lastPong / SECOND_MS, node.ip(), node.ports(),
                node.flags());
    }
}
