package readis.cluster;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/// Moves a spare replica to an *orphaned* master, one that has lost its last replica (Redis: `clusterHandleSlaveMigration`).
///
/// No election is needed, because every replica applies the same rule: among the masters with the most replicas, the replica
/// with the smallest ID moves (law CLU-20).
final class ReplicaMigration {

    private static final long DELAY_MS = 5000;

    private final ClusterContext cluster;
    private final ClusterRoles roles;

    ReplicaMigration(ClusterContext cluster, ClusterRoles roles) {
        this.cluster = cluster;
        this.roles = roles;
    }

    /// Migrates this replica if the rule selects it.
    void consider() {
        ClusterMap map = cluster.map();
        if (map.myself().master().isEmpty() || !cluster.settings().allowReplicaMigration().value()) {
            return;
        }
        List<ClusterNode> masters = map.nodes().stream().filter(ClusterNode::isMaster).toList();
        masters.forEach(this::trackOrphan);
        int max = masters.stream().filter(master -> !master.is(NodeFlag.FAIL)).mapToInt(ReplicaMigration::working).max()
                .orElse(0);
        ClusterNode master = map.myself().master().get();
        if (max < 2 || working(master) != max || !cluster.health().isUp() || !canSpareOne(master)
                || !isFirst(map.myself(), masters, max)) {
            return;
        }
        masters.stream().filter(node -> node.orphanedSince != 0 && node.slotCount() > 0).findFirst()
                .filter(orphan -> cluster.now() - orphan.orphanedSince > DELAY_MS).ifPresent(orphan -> {
                    cluster.notices().notice("Migrating to orphaned master " + orphan.id());
                    roles.follow(orphan);
                });
    }

    private void trackOrphan(ClusterNode master) {
        boolean isOrphaned = !master.is(NodeFlag.FAIL) && master.is(NodeFlag.MIGRATE_TO) && working(master) == 0;
        if (!isOrphaned) {
            master.orphanedSince = 0;
        } else if (master.orphanedSince == 0) {
            master.orphanedSince = cluster.now();
        }
    }

    private static int working(ClusterNode master) {
        return Math.toIntExact(master.replicas().stream().filter(node -> !node.is(NodeFlag.FAIL)).count());
    }

    private boolean canSpareOne(ClusterNode master) {
        return master.replicas().stream().filter(ClusterNode::isReachable).count()
                > cluster.settings().migrationBarrier().value();
    }

    private static boolean isFirst(ClusterNode myself, List<ClusterNode> masters, int max) {
        Stream<ClusterNode> candidates = masters.stream().filter(master -> working(master) == max)
                .flatMap(master -> master.replicas().stream());
        return candidates.min(Comparator.comparing(ClusterNode::id)).filter(node -> node == myself).isPresent();
    }
}
