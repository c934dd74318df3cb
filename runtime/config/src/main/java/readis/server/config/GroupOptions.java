package readis.server.config;

import java.util.List;

/// Refuses the options that ask for a standalone master, where a multi-node YAML file would override them. An operator adds
/// them to keep one node's data, which a sync would erase if that node started as a replica anyway.
public final class GroupOptions {

    private GroupOptions() {
    }

    /// Checks each option against the group, before any node starts.
    ///
    /// @param nodes the nodes as the YAML file has them
    /// @param options the settings from the command line and standard input
    /// @throws ConfigurationException if the group would ignore one of the options
    public static void check(List<NodeSettings> nodes, List<ConfigurationLine> options) {
        boolean isCluster = !nodes.getFirst().shard().isEmpty();
        boolean masterFollowsAnother = nodes.stream().anyMatch(node -> !node.isReplica() && namesMaster(node.lines()))
                || namesMaster(options);
        for (ConfigurationLine option : options) {
            boolean leavesCluster = option.sets("cluster-enabled") && option.value().equalsIgnoreCase("no");
            boolean endsReplication = setsReplicaOf(option) && isNoOne(option);
            if ((leavesCluster && isCluster) || (endsReplication && !masterFollowsAnother)) {
                throw new ConfigurationException(option, "A group sets its nodes' roles itself, and would ignore this "
                        + "option. To keep a replica's data, start one node alone: give readis server the generated.conf "
                        + "in that node's folder instead of the YAML file, followed by the options. If you only remove "
                        + "this option, a replica stays a replica, and a sync replaces its data and its snapshot.");
            }
        }
    }

    private static boolean namesMaster(List<ConfigurationLine> lines) {
        return lines.stream().anyMatch(line -> setsReplicaOf(line) && !isNoOne(line));
    }

    private static boolean setsReplicaOf(ConfigurationLine line) {
        return line.sets("replicaof") || line.sets("slaveof");
    }

    private static boolean isNoOne(ConfigurationLine line) {
        return line.value().equalsIgnoreCase("no one");
    }
}
