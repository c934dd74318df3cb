package readis.simulation;

import java.util.List;
import java.util.function.BiConsumer;

/// Checks that a healthy deployment can fail over and migrate a slot (law SIM-12). Among random faults either may fail, so
/// a server that never completes one would pass every other check.
///
/// @param console sends a command as a line of the script would
record Drills(World world, Liveness liveness, Resharding resharding, BiConsumer<Node, String> console) {

    /// Below this `cluster-replica-validity-factor`, a replica's data may be too old by the time of the election.
    private static final int DEFAULT_VALIDITY_FACTOR = 10;

    /// Replaces the master of the node's shard, and returns the outcome.
    String failover(Node node) {
        Node master = liveness.masterOf(node).orElse(node);
        if (world.dataNodes().stream().noneMatch(replica -> canReplace(replica, master))) {
            return "skipped: " + master.name + " has no replica that is sure to be eligible";
        }
        if (world.script.scenario() == Scenario.REPLICATION) {
            console.accept(master, "FAILOVER");
            liveness.await("FAILOVER did not replace " + master.name, () -> !master.isMaster() && liveness.hasRoles());
        } else {
            new Faults(world).inject(List.of("crash", master.name));
            liveness.awaitSuccessor(master);
        }
        return "OK";
    }

    private boolean canReplace(Node replica, Node master) {
        long factor = Long.parseLong(replica.inspector().setting("cluster-replica-validity-factor"));
        return world.find(replica.monitor.field("master_host")).filter(master::equals).isPresent()
                && !replica.inspector().setting("replica-priority").equals("0")
                && replica.inspector().setting("cluster-replica-no-failover").equals("no")
                && (factor == 0 || factor >= DEFAULT_VALIDITY_FACTOR);
    }

    /// Moves the key's slot to the node's shard, and returns the last reply.
    String migrate(String key, Node node) {
        String reply = resharding.migrate(key, node);
        if (resharding.hasOpenSlot()) {
            world.violate("liveness: the slot of " + key + " did not migrate, although nothing failed: " + reply);
        }
        return reply;
    }
}
