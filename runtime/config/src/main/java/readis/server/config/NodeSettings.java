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
///       - port: 6380
///       - {port: 6381, role: replica}
///
/// If each node has `shard: NAME`, they form a cluster with one master per shard. A node with a `tls-port` and no `port`
/// uses TLS on all of its links.
///
/// @param port its `port`, or else its `tls-port`
/// @param isReplica whether its initial role is replica
/// @param shard its shard; empty outside a cluster
/// @param lines its settings, the shared ones first
public record NodeSettings(int port, boolean isReplica, String shard, List<ConfigurationLine> lines) {

    private static final String NODES = "nodes";
    private static final String ROLE = "role";
    private static final String SHARD = "shard";
    private static final List<ConfigurationLine> TLS_ONLY =
            ConfigurationLine.ofArguments(List.of("--port", "0", "--tls-replication", "yes", "--tls-cluster", "yes"));
    private static final List<String> INPUT_FILES = List.of("aclfile", "loadmodule", "tls-cert-file", "tls-key-file",
            "tls-client-cert-file", "tls-client-key-file", "tls-ca-cert-file");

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
            throw refusal(file, list.getValueNode(), "'nodes' must be a list of servers, such as - port: 6380");
        }
        List<NodeTuple> common = root.getValue().stream().filter(entry -> !isList(entry)).toList();
        List<ConfigurationLine> forAll = YamlConfiguration.lines(file, text,
                new MappingNode(root.getTag(), common, root.getFlowStyle()));
        Set<Integer> ports = new HashSet<>();
        List<NodeSettings> all = new ArrayList<>();
        for (Node node : nodes.getValue()) {
            NodeSettings settings = of(file, node, forAll, YamlConfiguration.lines(file, text, node));
            if (!ports.add(settings.port())) {
                throw refusal(file, node, "another node already uses port %s".formatted(settings.port()));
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
            throw refusal(file, place, "there are %s masters%s, but there must be exactly one. Give the replicas "
                    .formatted(shard.getValue(), shard.getKey().isEmpty() ? "" : " in shard " + shard.getKey())
                    + "'role: replica', and the master 'role: master'.");
        });
    }

    private static NodeSettings of(Path file, Node node, List<ConfigurationLine> forAll, List<ConfigurationLine> own) {
        String role = value(own, ROLE).orElse("master");
        if (!role.equals("master") && !role.equals("replica")) {
            throw refusal(file, node, "'role' must be 'master' or 'replica', not '%s'".formatted(role));
        }
        boolean isTlsOnly = value(own, "port").orElse("0").equals("0") && value(own, "tls-port").isPresent();
        String port = value(own, isTlsOnly ? "tls-port" : "port").filter(text -> text.matches("[0-9]{1,5}"))
                .orElseThrow(() -> refusal(file, node, "each node needs a port of its own, such as port: 6380"));
        List<ConfigurationLine> lines = new ArrayList<>(forAll);
        if (isTlsOnly) {
            lines.addAll(TLS_ONLY);
        }
        own.stream().filter(line -> !line.name().equals(ROLE) && !line.name().equals(SHARD)).forEach(lines::add);
        return new NodeSettings(Integer.parseInt(port), role.equals("replica"), value(own, SHARD).orElse(""),
                Includes.expand(lines));
    }

    /// This node with additional settings, which take precedence.
    public NodeSettings with(List<ConfigurationLine> further) {
        further.stream().filter(line -> line.sets("port") || line.sets("tls-port")).findFirst().ifPresent(line -> {
            throw new ConfigurationException(line, "Each node needs its own port: set it in the YAML file.");
        });
        List<ConfigurationLine> all = new ArrayList<>(lines);
        all.addAll(further);
        return new NodeSettings(port, isReplica, shard, Includes.expand(all));
    }

    /// Whether the node has no plain-text port.
    public boolean isTlsOnly() {
        return tlsPort() == port;
    }

    /// 0 if there is none.
    public int tlsPort() {
        return Integer.parseInt(value("tls-port").orElse("0"));
    }

    /// The port at which this node reaches `peer`.
    ///
    /// @param tlsSetting `tls-replication` or `tls-cluster`, depending on the link
    public int portOf(NodeSettings peer, String tlsSetting) {
        return value(tlsSetting).orElse("no").equalsIgnoreCase("yes") && peer.tlsPort() != 0 ? peer.tlsPort() : peer.port;
    }

    /// The file that a setting names, as the node will find it.
    public Optional<Path> file(String name) {
        return value(resolvedLines(), name).filter(text -> !text.isEmpty()).map(folder()::resolve);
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
        boolean isDirectory = line.sets("module-dir") || line.sets("tls-ca-cert-dir");
        if (line.value().isEmpty() || !(isDirectory || INPUT_FILES.stream().anyMatch(line::sets))) {
            return line;
        }
        List<String> values = new ArrayList<>(line.values());
        Stream.of(folder(), folder().getParent()).map(base -> base.resolve(values.getFirst()))
                .filter(path -> isDirectory ? Files.isDirectory(path) : Files.isRegularFile(path))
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
