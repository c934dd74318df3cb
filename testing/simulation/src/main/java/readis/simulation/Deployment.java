package readis.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import readis.server.process.ServerMode;

/// Starts the nodes of a script's topology.
record Deployment(World world, Liveness liveness) {

    private static final int SLOTS = 16_384;

    void start() {
        Script script = world.script;
        for (List<String> group : script.groups()) {
            for (int i = 0; i < group.size(); i++) {
                startServer(group.get(i), i == 0 || world.isCluster() ? Optional.empty()
                        : Optional.of(world.node(group.get(script.scenario() == Scenario.REPLICATION ? i - 1 : 0))));
            }
        }
        if (world.isCluster()) {
            script.second().forEach(name -> startServer(name, Optional.empty()));
            formCluster(script.first().size());
        } else {
            script.second().forEach(this::startSentinel);
        }
        liveness.awaitTopology();
    }

    private void startServer(String name, Optional<Node> master) {
        List<String> settings = new ArrayList<>(List.of("repl-timeout 5", "repl-ping-replica-period 1"));
        if (world.isCluster()) {
            settings.addAll(List.of("cluster-enabled yes", "cluster-node-timeout 1000"));
        }
        if (world.script.usesHostnames()) {
            settings.add("replica-announce-ip " + Node.hostname(name));
            settings.add("bind-source-addr " + Node.hostname(name));
        }
        master.ifPresent(node -> settings.add("replicaof " + node.host() + " 6379"));
        settings.addAll(world.script.settings());
        world.add(name, ServerMode.STANDALONE, settings);
        world.runFor(20 + world.random.nextInt(100));
    }

    /// The masters are called `m`, `m2`, `m3` and so on.
    private void startSentinel(String name) {
        List<String> settings = new ArrayList<>();
        if (world.script.usesHostnames()) {
            settings.addAll(List.of("sentinel resolve-hostnames yes", "sentinel announce-hostnames yes",
                    "sentinel announce-ip " + Node.hostname(name)));
        }
        int quorum = world.script.second().size() / 2 + 1;
        for (int i = 0; i < world.groups().size(); i++) {
            String master = masterName(i);
            settings.add("sentinel monitor " + master + " " + world.groups().get(i).getFirst().host() + " 6379 " + quorum);
            settings.add("sentinel down-after-milliseconds " + master + " 1000");
            settings.add("sentinel failover-timeout " + master + " 4000");
        }
        world.add(name, ServerMode.SENTINEL, settings);
    }

    /// The name under which the sentinels monitor the group with this index.
    static String masterName(int group) {
        return group == 0 ? "m" : "m" + (group + 1);
    }

    private void formCluster(int masters) {
        for (int i = 0; i < world.nodes.size(); i++) {
            Node node = world.nodes.get(i);
            world.call(node, "CLUSTER SET-CONFIG-EPOCH " + (i + 1));
            world.nodes.subList(0, i).forEach(other -> world.call(node, "CLUSTER MEET " + other.ip() + " 6379"));
            String command = i < masters
                    ? "CLUSTER ADDSLOTSRANGE " + i * SLOTS / masters + " " + ((i + 1) * SLOTS / masters - 1)
                    : "CLUSTER REPLICATE " + world.call(world.nodes.get(i % masters), "CLUSTER MYID");
            liveness.await(node.name + " did not join", () -> world.call(node, command).equals("OK"));
        }
    }
}
