package readis.simulation;

import java.util.List;
import java.util.function.BooleanSupplier;
import readis.simulation.Lineage.Position;

/// Checks that the deployment recovers once the faults have stopped (law SIM-8). It does only the repairs that Redis leaves
/// to an operator.
record Liveness(World world, Resharding resharding) {

    private static final long RECOVERY_MS = 90_000;
    private static final long UNATTENDED_MS = 8000;
    private static final long HANDOVER_MS = 3000;
    private static final long POLL_MS = 230;

    void awaitTopology() {
        await("the nodes did not form their topology", () -> hasRoles() && hasConverged());
    }

    /// A coordinated failover must promote `replica` if nothing disturbs it.
    void expectHandover(Node replica, BooleanSupplier isUndisturbed) {
        world.after(HANDOVER_MS, () -> {
            if (isUndisturbed.getAsBoolean() && !replica.isMaster()) {
                world.violate("liveness: CLUSTER FAILOVER did not promote " + replica.name + ", although nothing failed");
            }
        });
    }

    void checkRecovery() {
        world.workload.slowDown();
        if (world.script.scenario() == Scenario.REPLICATION && !eventually(this::hasRoles, UNATTENDED_MS)
                && world.script.steps().stream().anyMatch(step -> step.matches("(?i).*> (FAILOVER|REPLICAOF|SLAVEOF).*"))) {
            restoreRoles();
        }
        await("a node or replication link is not up", this::hasLinks);
        if (world.isCluster()) {
            await("an interrupted migration could not be repaired", () -> hasLinks() && resharding.repair());
        }
        await("no agreement on one master per shard with connected replicas", this::hasRoles);
        long since = world.now();
        await("a client cannot write", () -> world.workload.allWroteSince(since));
        world.workload.stop();
        await("the replicas did not converge", () -> hasRoles() && hasConverged());
        if (world.violation().isEmpty()) {
            world.dataNodes().forEach(world.datasets::check);
            world.nodes.forEach(node -> node.monitor.checkSockets());
        }
    }

    /// Without Sentinel, nothing repairs roles that a command changed and a restart changed back.
    private void restoreRoles() {
        Node master = world.nodes.getFirst();
        world.record(Run.Kind.STEP, master.name, "the operator makes " + master.name + " the only master");
        for (Node node : world.nodes) {
            world.call(node, "FAILOVER ABORT");
            world.call(node, "REPLICAOF " + (node.equals(master) ? "NO ONE" : master.host() + " 6379"));
        }
    }

    private boolean hasLinks() {
        return world.nodes.stream().allMatch(Node::isUp) && world.dataNodes().stream()
                .allMatch(node -> node.isMaster() || node.monitor.field("master_link_status").equals("up"));
    }

    private boolean hasRoles() {
        return hasLinks() && (world.isCluster() ? servesAllSlots() : world.groups().stream().allMatch(this::hasOneMaster));
    }

    private boolean servesAllSlots() {
        return resharding.allAgree() && world.nodes.stream().map(node -> node.report("CLUSTER", "INFO"))
                .allMatch(info -> info.contains("cluster_state:ok") && info.contains("cluster_slots_ok:16384"));
    }

    private boolean hasOneMaster(List<Node> group) {
        List<Node> masters = group.stream().filter(Node::isMaster).toList();
        return masters.size() == 1 && world.nodes.stream().filter(Node::isSentinel)
                .allMatch(node -> node.report("INFO", "sentinel").contains("ok,address=" + masters.getFirst().host()
                        + ":6379,slaves=" + (group.size() - 1) + ",sentinels=" + world.script.second().size()));
    }

    private boolean hasConverged() {
        List<Position> positions = world.masters().stream().map(node -> node.monitor.position()).toList();
        return world.dataNodes().stream().allMatch(node -> positions.contains(node.monitor.position()));
    }

    void await(String failure, BooleanSupplier condition) {
        if (!eventually(condition, RECOVERY_MS)) {
            world.violate("liveness: " + failure + " within " + RECOVERY_MS / 1000 + " s");
        }
    }

    /// A disk that was full can still make a node exit, or refuse writes until its next save point.
    private void recover(Node node) {
        node.start();
        if (node.isUp() && node.hadFullDisk() && !node.isSentinel()
                && node.report("INFO", "persistence").contains("rdb_last_bgsave_status:err")) {
            world.record(Run.Kind.STEP, node.name, "the operator repeats the failed BGSAVE of " + node.name);
            world.call(node, "BGSAVE");
        }
    }

    private boolean eventually(BooleanSupplier condition, long millis) {
        return world.violation().isPresent() || world.runUntil(() -> {
            world.nodes.forEach(this::recover);
            return condition.getAsBoolean();
        }, millis, POLL_MS);
    }
}
