package readis.server.nodes;

import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import readis.persistence.FileDisk;
import readis.persistence.FileReplacement;
import readis.protocol.Bytes;
import readis.protocol.SurrogateEscape;
import readis.server.config.ConfigurationLine;
import readis.server.config.ConfigurationText;
import readis.server.config.NodeSettings;

/// The configuration file of one node of a multi-node YAML file: `DIR/PORT/generated.conf`.
///
/// It is generated at every start, so the YAML stays authoritative whatever CONFIG REWRITE has added. Only `replicaof` is
/// carried over: after a failover, restoring the original master would discard the writes that its successor has accepted.
/// The node rewrites the file whenever its role changes. The saved role is dropped when the YAML declares another master or
/// another `replicaof`, which the file's first line records.
///
/// Only the owner can read the file. A command line would show its passwords in `ps`.
final class NodeConfigFile {

    private static final String DECLARED_MASTER = "# Declared master: ";
    private static final List<String> ACCESS_SETTINGS = List.of("requirepass", "aclfile", "rename-command");

    private final NodeSettings node;
    private final List<NodeSettings> group;
    private final Optional<Path> previousFile;
    private final List<ConfigurationLine> previous;
    /// The content that [#write] replaces.
    private final Optional<byte[]> replaced;
    /// The values of `replicaof`; empty for a master and in a cluster, which keeps roles in `nodes.conf`.
    private final List<String> master;
    /// The same according to the YAML alone.
    private final List<String> declared;

    /// Reads what the last run left: the generated file, or else a `redis.conf`, which is never modified.
    NodeConfigFile(NodeSettings node, List<NodeSettings> group) throws IOException {
        this.node = node;
        this.group = group;
        previousFile = roleFiles().stream().findFirst();
        previous = previousFile.map(ConfigurationLine::ofFile).orElse(List.of());
        replaced = Files.exists(path()) ? Optional.of(Files.readAllBytes(path())) : Optional.empty();
        declared = node.shard().isEmpty() && node.isReplica() && replicaOf(node.lines()).isEmpty()
                ? address(declaredMaster()) : replicaOf(node.lines());
        master = node.shard().isEmpty() ? chooseMaster() : List.of();
    }

    Path path() {
        return node.folder().resolve("generated.conf");
    }

    /// The existing files that can supply a saved role. The first one does.
    List<Path> roleFiles() {
        return Stream.of(path(), node.folder().resolve("redis.conf")).filter(Files::exists).toList();
    }

    NodeSettings node() {
        return node;
    }

    NodePersistence persistence() {
        NodeSettings last = previousFile.isEmpty() ? node
                : new NodeSettings(node.port(), node.isReplica(), node.shard(), previous);
        return new NodePersistence(last, node);
    }

    /// Whether there was a last run, and the node was in no cluster then.
    boolean ranOutsideCluster() {
        return previousFile.isPresent() && !persistence().last().value("cluster-enabled").orElse("").equalsIgnoreCase("yes");
    }

    List<String> masterAddress() {
        return master;
    }

    boolean isAt(List<String> address) {
        return memberAt(address).filter(node::equals).isPresent();
    }

    /// The role in which the node starts.
    String role() {
        if (!node.shard().isEmpty()) {
            return "shard " + node.shard();
        }
        return master.isEmpty() ? "master"
                : "replica of " + String.join(":", master).replace(NodeEndpoint.LOOPBACK + ":", "");
    }

    /// Whether the node starts as a replica of another node of the group.
    boolean followsMember() {
        return memberAt(master).isPresent();
    }

    /// Whether only a saved role makes it a replica of a server outside the group, such as a former member.
    boolean followsUndeclaredServer() {
        return !master.isEmpty() && !followsMember() && !master.equals(declared);
    }

    boolean isStandaloneMaster() {
        return node.shard().isEmpty() && master.isEmpty();
    }

    /// The access restrictions of the last run that the YAML does not have.
    List<String> droppedRestrictions() {
        List<String> current = restrictions(node.lines());
        return restrictions(previous).stream().filter(name -> !current.contains(name)).toList();
    }

    private static List<String> restrictions(List<ConfigurationLine> lines) {
        return lines.stream().filter(line -> !String.join("", line.values()).isEmpty())
                .flatMap(line -> line.sets("user") ? Stream.of("user " + line.values().getFirst())
                        : ACCESS_SETTINGS.stream().filter(line::sets))
                // CONFIG REWRITE always writes the default user.
                .filter(name -> !name.equals("user default")).distinct().toList();
    }

    private List<String> chooseMaster() throws IOException {
        if (!replicaOf(node.lines()).isEmpty()) {
            return hasSameDeclaration() ? replicaOf(previous) : declared;
        }
        if (!hasSavedRole()) {
            return declared;
        }
        List<String> saved = replicaOf(previous);
        Optional<NodeSettings> member = memberAt(saved);
        return member.isPresent() ? address(member.get()) : saved;
    }

    private boolean hasSavedRole() {
        return previousFile.isPresent() && (!previousFile.get().equals(path()) || hasSameDeclaration());
    }

    private boolean hasSameDeclaration() {
        return Files.exists(path())
                && ConfigurationText.read(new FileDisk(), path()).text().lines().anyMatch(declaration()::equals);
    }

    private String declaration() {
        return (DECLARED_MASTER + declaredMaster().port() + " " + String.join(":", replicaOf(node.lines()))).strip();
    }

    private NodeSettings declaredMaster() {
        return group.stream().filter(other -> !other.isReplica() && other.shard().equals(node.shard())).findFirst()
                .orElseThrow();
    }

    private static List<String> replicaOf(List<ConfigurationLine> lines) {
        return lines.stream().filter(line -> line.sets("replicaof") || line.sets("slaveof")).reduce((_, later) -> later)
                .map(line -> String.join(" ", line.values())).filter(text -> !text.equalsIgnoreCase("no one"))
                .map(text -> List.of(text.split(" ", -1))).orElse(List.of());
    }

    private List<String> address(NodeSettings member) throws IOException {
        return List.of(NodeEndpoint.host(member), String.valueOf(node.portOf(member, "tls-replication")));
    }

    /// The node that a host and port refer to. Any local host matches, because `bind` may have changed.
    private Optional<NodeSettings> memberAt(List<String> address) {
        return group.stream().filter(member -> address.contains(String.valueOf(member.port()))
                        || address.contains(String.valueOf(member.tlsPort())))
                .filter(_ -> isLocal(address.getFirst())).findFirst();
    }

    private static boolean isLocal(String host) {
        try {
            InetAddress address = InetAddress.getByName(host);
            return address.isLoopbackAddress() || NetworkInterface.getByInetAddress(address) != null;
        } catch (IOException unresolved) {
            return false;
        }
    }

    /// Replaces the file atomically. The replacement inherits the permissions of the file that it replaces.
    void write() throws IOException {
        String text = declaration() + "\n# Generated at every start. Edit the YAML file instead.\n"
                + lines().stream().map(line -> line.toRedisConf() + "\n").collect(Collectors.joining());
        Files.createDirectories(node.folder());
        if (Files.notExists(path())) {
            Files.createFile(path());
        }
        if (path().getFileSystem().supportedFileAttributeViews().contains("posix")) {
            Files.setPosixFilePermissions(path(), PosixFilePermissions.fromString("rw-------"));
        }
        FileReplacement.write(new FileDisk(), path(), SurrogateEscape.encode(text));
    }

    /// Undoes [#write] after a failed start, so that the file describes the run that left the node's data.
    void restore() throws IOException {
        if (replaced.isPresent()) {
            FileReplacement.write(new FileDisk(), path(), Bytes.owning(replaced.get()));
        }
    }

    /// Defaults first, then the YAML's settings, then what the YAML cannot override.
    private List<ConfigurationLine> lines() throws IOException {
        List<ConfigurationLine> lines = new ArrayList<>();
        memberAt(master).orElseGet(this::declaredMaster).value("requirepass")
                .ifPresent(password -> lines.add(line("masterauth", password)));
        String host = NodeEndpoint.host(node);
        if (!host.equals(NodeEndpoint.LOOPBACK)) {
            // Peers would otherwise use the source address of its connections, on which it may not listen.
            lines.add(line(node.shard().isEmpty() ? "replica-announce-ip" : "cluster-announce-ip", host));
        }
        node.resolvedLines().stream().filter(line -> !line.sets("dir") && !line.sets("port")).forEach(lines::add);
        if (!node.shard().isEmpty()) {
            lines.add(line("cluster-enabled", "yes"));
        } else if (!master.equals(replicaOf(lines))) {
            lines.add(master.isEmpty() ? line("replicaof", "no", "one") : line("replicaof", master.toArray(String[]::new)));
        }
        lines.add(line("port", String.valueOf(node.isTlsOnly() ? 0 : node.port())));
        lines.add(line("dir", node.folder().toString()));
        return lines;
    }

    private static ConfigurationLine line(String name, String... values) {
        return new ConfigurationLine("", "", name, List.of(values));
    }
}
