package readis.cluster;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import readis.cluster.ClusterMessage.ForgottenNode;

/// The nodes removed by CLUSTER FORGET. Each is banned for a minute, or gossip would add it again (Redis:
/// `nodes_black_list`).
final class ForgottenNodes {

    private static final long BAN_SECONDS = 60;
    private static final long SECOND_MS = 1000;

    private final Map<String, Long> ends = new HashMap<>();

    void add(String id, long now) {
        add(new ForgottenNode(id, BAN_SECONDS), now);
    }

    void add(ForgottenNode node, long now) {
        ends.put(node.id(), now + Math.clamp(node.seconds(), 0, Integer.MAX_VALUE) * SECOND_MS);
    }

    boolean has(String id, long now) {
        return ends.getOrDefault(id, 0L) > now;
    }

    /// The bans that have not expired, which heartbeats spread.
    List<ForgottenNode> all(long now) {
        ends.values().removeIf(end -> end <= now);
        return ends.entrySet().stream()
                .map(entry -> new ForgottenNode(entry.getKey(), (entry.getValue() - now) / SECOND_MS)).toList();
    }

    void clear() {
        ends.clear();
    }
}
