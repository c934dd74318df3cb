package readis.server.config;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.SequenceNode;
import readis.persistence.FileDisk;

/// One server of a multi-node YAML file. Top-level settings apply to every node.
///
///     appendonly: yes
///     nodes:
///       - port: 7000
///       - {port: 7001, role: replica}
///
/// If each node has `shard: NAME`, they form a cluster with one master per shard.
///
/// @param port its client port
/// @param isReplica whether its initial role is replica
/// @param shard its shard; empty outside a cluster
/// @param lines its settings, the shared ones first
public record NodeSettings(int port, boolean isReplica, String shard, List<ConfigurationLine> lines) {

    private static final String NODES = "nodes";
    private static final String ROLE = "role";
    private static final String SHARD = "shard";

    /// The nodes in `file`; empty if it configures a single server.
    ///
    /// @throws ConfigurationException if the list of nodes is invalid
    public static Optional<List<NodeSettings>> ofFile(Path file) {
        if (!ConfigurationLine.isYaml(file)) {
            return Optional.empty();
        }
        String text = ConfigurationText.read(new FileDisk(), file).text();
        return YamlConfiguration.root(file, text).filter(MappingNode.class::isInstance).map(MappingNode.class::cast)
                .flatMap(root -> root.getValue().stream().filter(NodeSettings::isList).findFirst()
                        .map(list -> of(file, text, root, list)));
    }

    private static boolean isList(NodeTuple entry) {
        return YamlConfiguration.scalar(entry.getKeyNode()).equals(NODES);
    }

    private static List<NodeSettings> of(Path file, String text, MappingNode root, NodeTuple list) {
        if (!(list.getValueNode() instanceof SequenceNode nodes) || nodes.getValue().isEmpty()) {
            throw refusal(file, list.getValueNode(), "'nodes' is a list of servers, such as - port: 7000");
        }
        List<NodeTuple> common = root.getValue().stream().filter(entry -> !isList(entry)).toList();
        List<ConfigurationLine> forAll = YamlConfiguration.lines(file, text,
                new MappingNode(root.getTag(), common, root.getFlowStyle()));
        Set<Integer> ports = new HashSet<>();
        List<NodeSettings> all = new ArrayList<>();
        for (Node node : nodes.getValue()) {
            NodeSettings settings = of(file, node, forAll, YamlConfiguration.lines(file, text, node));
            if (!ports.add(settings.port())) {
                throw refusal(file, node, "another node has the port %d".formatted(settings.port()));
            }
            all.add(settings);
        }
        checkMasters(file, list.getValueNode(), all);
        return all;
    }

    private static void checkMasters(Path file, Node place, List<NodeSettings> nodes) {
        Map<String, Long> masters = new TreeMap<>();
        nodes.forEach(node -> masters.merge(node.shard(), node.isReplica() ? 0L : 1L, Long::sum));
        if (masters.size() > 1 && masters.containsKey("")) {
            throw refusal(file, place, "some nodes have a 'shard', and others have none");
        }
        masters.entrySet().stream().filter(shard -> shard.getValue() != 1).findFirst().ifPresent(shard -> {
            throw refusal(file, place, "there are %d masters%s, and replicas need to know theirs. Give each other node "
                    .formatted(shard.getValue(), shard.getKey().isEmpty() ? "" : " in shard " + shard.getKey())
                    + "'role: replica'.");
        });
    }

    private static NodeSettings of(Path file, Node node, List<ConfigurationLine> forAll, List<ConfigurationLine> own) {
        String role = value(own, ROLE).orElse("master");
        if (!role.equals("master") && !role.equals("replica")) {
            throw refusal(file, node, "a role is 'master' or 'replica', and not '%s'".formatted(role));
        }
        String port = value(own, "port").filter(text -> text.matches("[0-9]{1,5}"))
                .orElseThrow(() -> refusal(file, node, "each node needs a port of its own, such as port: 7000"));
        List<ConfigurationLine> lines = new ArrayList<>(forAll);
        own.stream().filter(line -> !line.name().equals(ROLE) && !line.name().equals(SHARD)).forEach(lines::add);
        return new NodeSettings(Integer.parseInt(port), role.equals("replica"), value(own, SHARD).orElse(""),
                Includes.expand(lines));
    }

    /// This node with additional settings, which take precedence.
    public NodeSettings with(List<ConfigurationLine> further) {
        further.stream().filter(line -> line.sets("port")).findFirst().ifPresent(line -> {
            throw new ConfigurationException(line, "Each node needs its own port: set it in the YAML file.");
        });
        List<ConfigurationLine> all = new ArrayList<>(lines);
        all.addAll(further);
        return new NodeSettings(port, isReplica, shard, Includes.expand(all));
    }

    /// Where the node keeps its files: a folder named after its port, inside `dir`.
    public Path folder() {
        return Path.of(value("dir").orElse("."), String.valueOf(port)).toAbsolutePath().normalize();
    }

    /// The settings, with absolute paths for the files that a server reads. These are looked up in [#folder()], then in
    /// `dir`, where nodes can share them.
    public List<ConfigurationLine> resolvedLines() {
        return lines.stream().map(this::resolved).toList();
    }

    private ConfigurationLine resolved(ConfigurationLine line) {
        if (line.value().isEmpty() || Stream.of("aclfile", "loadmodule", "module-dir").noneMatch(line::sets)) {
            return line;
        }
        List<String> values = new ArrayList<>(line.values());
        Stream.of(folder(), folder().getParent()).map(base -> base.resolve(values.getFirst()))
                .filter(path -> line.sets("module-dir") ? Files.isDirectory(path) : Files.isRegularFile(path))
                .findFirst().ifPresent(path -> values.set(0, path.toString()));
        return new ConfigurationLine(line.place(), line.text(), line.name(), List.copyOf(values));
    }

    /// The effective value of a setting: that of its last line.
    public Optional<String> value(String name) {
        return value(lines, name);
    }

    private static Optional<String> value(List<ConfigurationLine> lines, String name) {
        return lines.stream().filter(line -> line.sets(name)).reduce((_, later) -> later)
                .map(ConfigurationLine::value);
    }

    private static ConfigurationException refusal(Path file, Node node, String reason) {
        return new ConfigurationException(
                ConfigurationLine.place(file, node.getStartMark().map(Mark::getLine).orElse(0) + 1), reason);
    }
}
