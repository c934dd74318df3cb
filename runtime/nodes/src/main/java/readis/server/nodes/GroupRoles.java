package readis.server.nodes;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import readis.persistence.UnrecoverableException;

/// Checks the roles in which the nodes of a group are about to start. It never chooses a master, because any choice can
/// discard writes. A cluster keeps its roles in `nodes.conf`, and is not checked.
final class GroupRoles {

    private final List<NodeConfigFile> nodes;

    GroupRoles(List<NodeConfigFile> files) {
        nodes = files.stream().filter(file -> file.node().shard().isEmpty()).toList();
    }

    /// A full sync replaces a replica's files, even if its master is empty.
    ///
    /// @throws UnrecoverableException if a node with stored keys would copy a master that has lost its own
    void requireNoOverwrite() {
        for (NodeConfigFile master : masters()) {
            List<NodeConfigFile> overwritten = overwrittenBy(master);
            if (!overwritten.isEmpty()) {
                throw UnrecoverableException.permanent(refusal(master, overwritten));
            }
        }
    }

    private String refusal(NodeConfigFile master, List<NodeConfigFile> overwritten) {
        String files = nodes.stream().flatMap(node -> node.roleFiles().stream()).map(Path::toString)
                .collect(Collectors.joining("\n  "));
        return """
                According to the YAML file and the saved roles, node %s is the master. It may start without the data from \
                its last run, and overwrite the data stored by %s. No file was changed.
                To discard that data, remove those replicas' RDB files and AOFs. To keep it, make sure that the YAML file \
                declares the node that has it as the master, with the same 'appendonly' as in its last run. Then remove \
                these files, which hold the saved roles:
                  %s""".formatted(master.node().port(), ports(overwritten), files);
    }

    List<String> warnings() {
        List<String> warnings = new ArrayList<>();
        roleWarning().ifPresent(warnings::add);
        masters().forEach(master -> persistenceWarning(master).ifPresent(warnings::add));
        return warnings;
    }

    /// Saved roles disagree if a master was down when its replica was promoted, if the group was killed during a failover,
    /// or if the promoted node has left the YAML file.
    private Optional<String> roleWarning() {
        if (masters().size() > 1) {
            return Optional.of("several nodes are masters. Choose the one whose data you want to keep, and send the "
                    + "others REPLICAOF with its address.");
        }
        List<NodeConfigFile> strays = nodes.stream().filter(NodeConfigFile::followsUndeclaredServer).toList();
        if (!nodes.isEmpty() && nodes.stream().allMatch(node -> node.followsMember() || strays.contains(node))) {
            return Optional.of("no node is a master. Send REPLICAOF NO ONE to the one whose data you want to keep, and "
                    + "send the others REPLICAOF with its address.");
        }
        if (!strays.isEmpty()) {
            return Optional.of(("the saved master of %s is not a node of this group. If it is gone, send REPLICAOF NO "
                    + "ONE to the node whose data you want to keep, and send the others REPLICAOF with its address.")
                    .formatted(ports(strays)));
        }
        return Optional.empty();
    }

    private Optional<String> persistenceWarning(NodeConfigFile master) {
        List<NodeConfigFile> persistent = replicasOf(master).stream().filter(node -> node.persistence().isEnabled())
                .toList();
        if (!master.persistence().isEnabled() && !persistent.isEmpty()) {
            return Optional.of(("master %s persists nothing, so the group will refuse to restart once %s has stored "
                    + "keys. Turn on 'save' or 'appendonly' in the YAML file, and restart before you write any.")
                    .formatted(master.node().port(), ports(persistent)));
        }
        return Optional.empty();
    }

    private List<NodeConfigFile> masters() {
        return nodes.stream().filter(NodeConfigFile::isStandaloneMaster).toList();
    }

    private List<NodeConfigFile> overwrittenBy(NodeConfigFile master) {
        return master.persistence().restoresData() ? List.of()
                : replicasOf(master).stream().filter(replica -> replica.persistence().hasStoredData()).toList();
    }

    /// Includes replicas of replicas: after FAILOVER, a third node still follows the old master.
    private List<NodeConfigFile> replicasOf(NodeConfigFile master) {
        return nodes.stream().filter(node -> !node.equals(master) && leadsTo(node, master)).toList();
    }

    /// Whether the chain of masters from `start` ends at `master`. The steps are counted, because it may be a cycle.
    private boolean leadsTo(NodeConfigFile start, NodeConfigFile master) {
        Optional<NodeConfigFile> current = Optional.of(start);
        for (int step = 0; step < nodes.size() && current.isPresent(); step++) {
            List<String> address = current.get().masterAddress();
            if (address.isEmpty()) {
                return current.get().equals(master);
            }
            current = nodes.stream().filter(node -> node.isAt(address)).findFirst();
        }
        return false;
    }

    static String ports(List<NodeConfigFile> files) {
        return files.stream().map(file -> String.valueOf(file.node().port())).collect(Collectors.joining(" and "));
    }
}
