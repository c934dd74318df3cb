package readis.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import readis.server.process.ServerMode;

/// What an operator does: starts the topology, moves slots, and checks that everything recovers.
record Deployment(World world) {

    private static final int SLOTS = 16_384;
    private static final long RECOVERY_MS = 90_000;

    void start() {
        Script script = world.script;
        script.first().forEach(this::startServer);
        for (String name : script.second()) {
            if (script.scenario() == Scenario.CLUSTER) {
                startServer(name);
            } else {
                world.start(name, ServerMode.SENTINEL, List.of(
                        "sentinel monitor m 192.0.2.1 6379 " + (script.second().size() / 2 + 1),
                        "sentinel down-after-milliseconds m 1000", "sentinel failover-timeout m 4000"));
            }
        }
        if (script.scenario() == Scenario.CLUSTER) {
            formCluster(script.first().size());
        }
        await("the nodes did not form their topology", () -> hasRoles() && hasConverged());
    }

    private void startServer(String name) {
        List<String> settings = new ArrayList<>(List.of("repl-timeout 5", "repl-ping-replica-period 1"));
        Scenario scenario = world.script.scenario();
        if (scenario == Scenario.CLUSTER) {
            settings.addAll(List.of("cluster-enabled yes", "cluster-node-timeout 1000"));
        } else if (!world.nodes.isEmpty()) {
            Node master = scenario == Scenario.REPLICATION ? world.nodes.getLast() : world.nodes.getFirst();
            settings.add("replicaof " + master.ip() + " 6379");
        }
        settings.addAll(world.script.settings());
        world.start(name, ServerMode.STANDALONE, settings);
        world.runFor(20 + world.random.nextInt(100));
    }

    private void formCluster(int masters) {
        for (int i = 0; i < world.nodes.size(); i++) {
            Node node = world.nodes.get(i);
            world.call(node, "CLUSTER SET-CONFIG-EPOCH " + (i + 1));
            world.nodes.subList(0, i).forEach(other -> world.call(node, "CLUSTER MEET " + other.ip() + " 6379"));
            String command = i < masters
                    ? "CLUSTER ADDSLOTSRANGE " + i * SLOTS / masters + " " + ((i + 1) * SLOTS / masters - 1)
                    : "CLUSTER REPLICATE " + world.call(world.nodes.get(i % masters), "CLUSTER MYID");
            await(node.name + " did not join", () -> world.call(node, command).equals("OK"));
        }
    }

    /// Moves the slot of `key`, one key at a time. An error leaves the slot open and is returned.
    String migrate(String key, Node target) {
        String slot = world.call(target, "CLUSTER KEYSLOT " + key);
        String moved = world.call(target, "EXISTS " + key);
        Node source = world.nodes.stream().filter(node -> moved.endsWith(node.ip() + ":6379")).findFirst().orElse(target);
        String setSlot = "CLUSTER SETSLOT " + slot;
        String id = world.call(target, "CLUSTER MYID");
        String reply = world.call(target, setSlot + " IMPORTING " + world.call(source, "CLUSTER MYID"));
        reply = reply.equals("OK") ? world.call(source, setSlot + " MIGRATING " + id) : reply;
        while (!reply.startsWith("(error)")) {
            String next = world.call(source, "CLUSTER GETKEYSINSLOT " + slot + " 1");
            if (next.isEmpty()) {
                world.call(target, setSlot + " NODE " + id);
                return world.call(source, setSlot + " NODE " + id);
            }
            reply = world.call(source, "MIGRATE " + target.ip() + " 6379 '" + next + "' 0 1000");
            world.runFor(20);
        }
        return reply;
    }

    void checkRecovery() {
        if (world.script.scenario() == Scenario.REPLICATION && !eventually(this::hasRoles, 15_000)
                && world.script.steps().stream().anyMatch(step -> step.matches("(?i).*> (FAILOVER|REPLICAOF|SLAVEOF).*"))) {
            restoreRoles();
        }
        await("no agreement on one master per shard with connected replicas", this::hasRoles);
        long since = world.now();
        await("a client cannot write", () -> world.workloads.stream().allMatch(client -> client.wroteSince(since)));
        world.stopLoad();
        await("the replicas did not converge", () -> hasRoles() && hasConverged());
    }

    /// Without Sentinel, nothing repairs roles that a command changed and a restart changed back.
    private void restoreRoles() {
        Node master = world.nodes.getFirst();
        world.record(Run.Kind.STEP, master.name, "the operator makes " + master.name + " the only master");
        for (Node node : world.nodes) {
            world.risk(node.name, "the operator changed its role");
            world.call(node, "FAILOVER ABORT");
            world.call(node, "REPLICAOF " + (node.equals(master) ? "NO ONE" : master.ip() + " 6379"));
        }
    }

    private boolean hasRoles() {
        List<Node> masters = world.nodes.stream().filter(Node::isMaster).toList();
        if (!world.dataNodes().stream().allMatch(node -> node.isMaster() || node.field("master_link_status").equals("up"))) {
            return false;
        }
        if (world.script.scenario() == Scenario.CLUSTER) {
            return world.nodes.stream().allMatch(node -> node.field("cluster_state").equals("ok"))
                    && world.nodes.stream().map(this::slotOwners).distinct().count() == 1;
        }
        return masters.size() == 1 && world.nodes.stream().filter(node -> node.mode == ServerMode.SENTINEL)
                .allMatch(node -> world.call(node, "INFO sentinel").contains("ok,address=%s:6379,slaves=%d,sentinels=%d"
                        .formatted(masters.getFirst().ip(), world.script.first().size() - 1, world.script.second().size())));
    }

    /// The ID and slots of each master, as `node` sees them.
    private List<String> slotOwners(Node node) {
        return world.call(node, "CLUSTER NODES").lines().filter(line -> line.contains("master"))
                .map(line -> line.replaceAll(" .*connected| \\[.*", "")).sorted().toList();
    }

    private boolean hasConverged() {
        List<String> positions = world.nodes.stream().filter(Node::isMaster).map(Node::position).toList();
        return world.dataNodes().stream().map(Node::position).allMatch(positions::contains);
    }

    private void await(String failure, BooleanSupplier condition) {
        if (!eventually(condition, RECOVERY_MS)) {
            world.violate("liveness: " + failure + " within " + RECOVERY_MS / 1000 + " s");
        }
    }

    private boolean eventually(BooleanSupplier condition, long millis) {
        long deadline = world.now() + millis;
        while (world.now() < deadline && world.violation().isEmpty()) {
            world.runFor(230);
            if (condition.getAsBoolean()) {
                return true;
            }
        }
        return false;
    }
}
