package readis.server.nodes;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import readis.persistence.MoveCommand;
import readis.persistence.UnrecoverableException;

/// Checks that the nodes that are about to join a cluster are empty. A node that loads keys takes their slots by itself, so
/// the slots could not be divided among the shards, and the node would delete the keys of each slot that it then lost.
final class NewClusterNodes {

    private NewClusterNodes() {
    }

    /// @param now in Unix milliseconds, for the names in the advice
    /// @throws UnrecoverableException if a node of a shard has stored keys outside a cluster
    static void requireEmpty(List<NodeConfigFile> nodes, long now) {
        // A node that was in a cluster earlier still has its old slots. With one shard, they cover every key.
        boolean isDivided = nodes.stream().map(file -> file.node().shard()).distinct().count() > 1;
        List<NodeConfigFile> occupied = nodes.stream().filter(file -> !file.node().shard().isEmpty())
                .filter(file -> !hasClusterFile(file) || (isDivided && file.ranOutsideCluster()))
                .filter(file -> hasKeys(file.persistence())).toList();
        if (!occupied.isEmpty()) {
            String moves = occupied.stream().flatMap(file -> file.persistence().dataFiles().stream())
                    .map(path -> MoveCommand.aside(path, now)).collect(Collectors.joining("; "));
            throw UnrecoverableException.permanent("""
                    Can't start: a node must be empty to join a cluster, or it would lose keys, but %s stored data outside \
                    a cluster. No file was changed.
                    To keep using that data, remove every 'shard' from the YAML file, and leave only one master.
                    To start the cluster without it, move it away and start again: %s"""
                    .formatted(GroupRoles.ports(occupied), moves));
        }
    }

    private static boolean hasKeys(NodePersistence node) {
        return node.hasStoredData() || node.startsWithData();
    }

    /// As in Redis, an empty file counts as none.
    private static boolean hasClusterFile(NodeConfigFile file) {
        Path path = file.node().folder().resolve(file.node().value("cluster-config-file").orElse("nodes.conf"));
        return path.toFile().length() > 0;
    }
}
