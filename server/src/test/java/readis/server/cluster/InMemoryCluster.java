package readis.server.cluster;

import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import readis.server.InMemoryServer;
import readis.server.InMemoryServers;

/// Forms a cluster of whole servers on an in-memory network.
public final class InMemoryCluster {

    private static final List<String> SLOTS = List.of("0 5460", "5461 10922", "10923 16383");

    private InMemoryCluster() {
    }

    /// Starts `size` nodes at 192.0.2.1 and up. The first three share the slots.
    public static List<InMemoryServer> start(InMemoryServers world, int size) {
        List<InMemoryServer> nodes = IntStream.rangeClosed(1, size)
                .mapToObj(i -> world.start("192.0.2." + i, "cluster-enabled yes")).toList();
        for (int i = 0; i < SLOTS.size(); i++) {
            nodes.get(i).call("CLUSTER SET-CONFIG-EPOCH " + (i + 1));
            nodes.get(i).call("CLUSTER ADDSLOTSRANGE " + SLOTS.get(i));
        }
        nodes.stream().skip(1).forEach(node -> node.call("CLUSTER MEET 192.0.2.1 6379"));
        world.runFor(Duration.ofSeconds(10));
        nodes.forEach(node -> world.runUntil(() -> node.text("CLUSTER INFO").contains("cluster_state:ok")));
        return nodes;
    }
}
