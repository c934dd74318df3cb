package readis.server.nodes;

import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import readis.persistence.MoveCommand;
import readis.persistence.UnrecoverableException;

/// Checks that no node loses keys by joining or leaving a cluster.
///
/// A node that joins with keys takes their slots by itself, so the slots could not be divided among the shards, and it would
/// delete the keys of each slot that it then lost. A node that leaves has only one shard's keys, and a full sync would
/// replace those of the other shards with them.
final class ClusterMembership {

    private ClusterMembership() {
    }

    /// @param now in Unix milliseconds, for the names in the advice
    /// @throws UnrecoverableException if the group must not start
    static void check(List<NodeConfigFile> nodes, long now) throws InterruptedException {
        boolean isCluster = !nodes.getFirst().node().shard().isEmpty();
        if (!isCluster) {
            refuseIfAny(nodes, file -> !file.ranOutsideCluster() && new SavedSlots(file.node()).isDivided(), now, """
                    Can't start: %s stored keys in a cluster of several shards, and so must start as a cluster node. No \
                    file was changed.
                    To keep those keys, give the nodes their 'shard' again in the YAML file.""");
            return;
        }
        refuseIfAny(nodes, file -> !new SavedSlots(file.node()).exists(), now, """
                Can't start: a node must be empty to join a cluster, or it would lose keys, but %s stored data outside a \
                cluster. No file was changed.
                To keep using that data, leave only one such node in the YAML file, without 'shard' and 'role'.""");
        boolean declaresShards = nodes.stream().map(file -> file.node().shard()).distinct().count() > 1;
        for (NodeConfigFile file : nodes) {
            SavedSlots slots = new SavedSlots(file.node());
            if (file.ranOutsideCluster() && (declaresShards || slots.isDivided()) && hasKeys(file)) {
                requireOwnKeys(file, slots, now);
            }
        }
    }

    /// A replica has no slots, so all its keys count: its next sync would erase what it has written alone.
    private static void requireOwnKeys(NodeConfigFile file, SavedSlots slots, long now) throws InterruptedException {
        String strays = StrayKeys.describe(file, slots.own());
        if (!strays.isEmpty()) {
            throw refusal(List.of(file), now, """
                    Can't start: %s has run outside its cluster, and has keys outside its own slots: %s. No file was \
                    changed.
                    To keep its data, leave only that node in the YAML file, without 'shard' and 'role'. Copy those keys \
                    elsewhere, delete them, and send SAVE. Then restore the YAML file."""
                    .formatted(file.node().port(), strays));
        }
    }

    /// @param reason has a `%s` for the ports of the nodes that match and have keys
    private static void refuseIfAny(List<NodeConfigFile> nodes, Predicate<NodeConfigFile> matches, long now, String reason) {
        List<NodeConfigFile> refused = nodes.stream().filter(matches).filter(ClusterMembership::hasKeys).toList();
        if (!refused.isEmpty()) {
            throw refusal(refused, now, reason.formatted(GroupRoles.ports(refused)));
        }
    }

    private static UnrecoverableException refusal(List<NodeConfigFile> refused, long now, String reason) {
        List<Path> files = refused.stream().flatMap(file -> file.persistence().dataFiles().stream()).toList();
        return UnrecoverableException.permanent(
                reason + "\nTo start without that data, move it away and start again: " + MoveCommand.aside(files, now));
    }

    private static boolean hasKeys(NodeConfigFile file) {
        return file.persistence().hasStoredData() || file.persistence().startsWithData();
    }
}
