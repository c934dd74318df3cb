package readis.server.nodes;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import readis.server.config.ConfigurationLine;
import readis.server.config.NodeSettings;

/// Warns of a group or shard whose nodes persist differently. Any node may become the master, so the data is only as
/// durable as on the weakest one. Unlike [GroupRoles], this looks at the settings alone.
final class MixedPersistence {

    private static final String DEFAULT_SAVE_POINTS = "3600 1 300 100 60 10000";
    private static final Pattern SAVE_POINT = Pattern.compile("(\\d+)\\s+(\\d+)");

    private MixedPersistence() {
    }

    static List<String> warnings(List<NodeSettings> nodes) {
        return nodes.stream().map(NodeSettings::shard).distinct()
                .map(shard -> nodes.stream().filter(node -> node.shard().equals(shard)).toList())
                .filter(peers -> peers.stream().map(MixedPersistence::durability).distinct().count() > 1)
                .map(MixedPersistence::warning).toList();
    }

    private static String warning(List<NodeSettings> peers) {
        String shard = peers.getFirst().shard();
        String nodes = peers.stream().map(node -> "  %s has %s.".formatted(node.port(), durability(node)))
                .collect(Collectors.joining("\n"));
        return """
                the nodes of %s persist differently. After a failover and a restart, the replicas copy what the new \
                master has loaded, so every node can lose the writes that the new master had not saved. Give all of \
                these nodes the same persistence settings.
                %s""".formatted(shard.isEmpty() ? "this group" : "shard " + shard, nodes);
    }

    /// The settings that decide what a restart loads, and what they can lose. A node with an AOF loads no snapshot.
    private static String durability(NodeSettings node) {
        if (NodePersistence.usesAof(node)) {
            String policy = node.value("appendfsync").orElse("everysec").toLowerCase(Locale.ROOT);
            return "an AOF (appendfsync %s): a crash can lose the writes since its last fsync".formatted(policy);
        }
        if (NodePersistence.savesSnapshots(node)) {
            return "only snapshots (save \"%s\"): a crash loses the writes since the last one, which may be every key"
                    .formatted(normalized(savePoints(node)));
        }
        return "no persistence: any restart can lose every key";
    }

    /// The order of save points, a repeated one and extra spaces have no effect.
    private static String normalized(String savePoints) {
        return SAVE_POINT.matcher(savePoints).results().map(point -> point.group(1) + " " + point.group(2))
                .distinct().sorted().collect(Collectors.joining(" "));
    }

    /// As in redis.conf, each `save` line adds to the earlier ones, and an empty one clears them.
    private static String savePoints(NodeSettings node) {
        List<ConfigurationLine> lines = node.lines().stream().filter(line -> line.sets("save")).toList();
        List<String> points = new ArrayList<>();
        for (ConfigurationLine line : lines) {
            if (String.join("", line.values()).isEmpty()) {
                points.clear();
            } else {
                points.addAll(line.values());
            }
        }
        return lines.isEmpty() ? DEFAULT_SAVE_POINTS : String.join(" ", points);
    }
}
