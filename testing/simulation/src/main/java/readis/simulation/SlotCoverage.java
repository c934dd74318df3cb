package readis.simulation;

/// Checks that a cluster node refuses clients while it knows of a slot without a working owner (law SIM-11), as
/// `cluster-require-full-coverage` and `cluster-allow-reads-when-down` demand.
final class SlotCoverage {

    private final World world;
    private final Node node;

    /// Since when `nodes.conf` has listed a failed owner.
    private long uncoveredSince = Long.MAX_VALUE;

    SlotCoverage(World world, Node node) {
        this.world = world;
        this.node = node;
    }

    void roundEnded() {
        uncoveredSince = node.monitor.saved.knowsFailedOwner() ? Math.min(uncoveredSince, world.now()) : Long.MAX_VALUE;
    }

    void served(History.Operation operation) {
        boolean isAllowedRead = operation.token().isEmpty() && isOn("cluster-allow-reads-when-down");
        if (uncoveredSince < operation.start() && isOn("cluster-require-full-coverage") && !isAllowedRead) {
            world.violate("isolation: " + node.name + " served " + operation.key() + " although it knew of a failed master");
        }
    }

    private boolean isOn(String setting) {
        return node.inspector().setting(setting).equals("yes");
    }
}
