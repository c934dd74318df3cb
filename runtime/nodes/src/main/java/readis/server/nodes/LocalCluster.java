package readis.server.nodes;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import readis.protocol.ByteOrderMark;
import readis.protocol.Bytes;

/// A cluster of local processes, with the same number of replicas per master.
public final class LocalCluster implements AutoCloseable {

    private static final String SETTINGS = """
            cluster-enabled yes
            cluster-node-timeout 5000
            repl-diskless-sync-delay 0
            """;

    private final Path folder;
    private final List<Integer> ports;
    private final int masters;
    private final List<String> server;
    /// In the order in which they were started.
    private final List<LocalServer> started = new CopyOnWriteArrayList<>();

    /// Starts nothing yet.
    ///
    /// @param folder holds the nodes' files; an existing cluster there is resumed
    /// @param ports those of the masters first
    /// @param server a command that accepts redis-server's arguments
    public LocalCluster(Path folder, List<Integer> ports, int masters, List<String> server) {
        this.folder = folder;
        this.ports = List.copyOf(ports);
        this.masters = masters;
        this.server = server;
    }

    /// The ports of all nodes.
    public List<Integer> ports() {
        return ports;
    }

    /// Starts all nodes, forms the cluster if necessary, and waits until its state is `ok`.
    public void startAll() throws IOException, InterruptedException {
        requireSameNodes();
        for (int port : ports) {
            start(port);
        }
        ClusterFormation.of(ports, masters, this::check).complete();
    }

    /// An existing cluster must be resumed with the same nodes, or it may never become available.
    private void requireSameNodes() throws IOException {
        try (Stream<Path> files = Files.list(Files.createDirectories(folder))) {
            List<Integer> there = files.map(file -> file.getFileName().toString()).filter(name -> name.matches("[0-9]{1,5}"))
                    .map(Integer::valueOf).sorted().toList();
            if (!there.isEmpty() && !there.equals(ports.stream().sorted().toList())) {
                throw new IOException(("%s already has a cluster of %s nodes, on ports %s to %s. Use the same number of "
                        + "nodes and the same ports, or choose another folder")
                        .formatted(folder, there.size(), there.getFirst(), there.getLast()));
            }
            for (int port : there) {
                requireClusterNode(folder.resolve(String.valueOf(port)));
            }
        }
    }

    /// A node overwrites the log and the snapshot in its folder, so the folder must be empty or a cluster node's.
    private static void requireClusterNode(Path own) throws IOException {
        Path settings = own.resolve("redis.conf");
        boolean isNode = Files.exists(settings)
                && ByteOrderMark.strip(Bytes.owning(Files.readAllBytes(settings))).toLatin1().lines()
                        .anyMatch("cluster-enabled yes"::equals);
        try (Stream<Path> files = Files.list(own)) {
            if (!isNode && files.findAny().isPresent()) {
                throw new IOException("%s has files that this command did not create. Choose another folder".formatted(own));
            }
        }
    }

    /// Throws, with the last line of its log, if a node has exited or exits within `moment` ms.
    private void check(long moment) throws IOException, InterruptedException {
        for (LocalServer node : started) {
            if (node.process().waitFor(moment, TimeUnit.MILLISECONDS)) {
                List<String> log = Files.readAllLines(node.log());
                throw new IOException(node.name() + " has exited" + (log.isEmpty() ? "" : ": " + log.getLast()));
            }
        }
    }

    /// Starts or restarts a node without waiting. It gets a configuration file, because `redis-cli --cluster set-timeout`
    /// sends CONFIG REWRITE.
    public void start(int port) throws IOException {
        Path own = Files.createDirectories(folder.resolve(String.valueOf(port)));
        Path settings = own.resolve("redis.conf");
        if (!Files.exists(settings)) {
            Files.writeString(settings, SETTINGS);
        }
        List<String> program = new ArrayList<>(server);
        program.add(settings.toString());
        started.removeIf(node -> node.port() == port);
        started.add(LocalServer.launch("node " + port, program, port, own, List.of()));
    }

    /// The ports of the running nodes, oldest process first, since its view of the cluster is the most complete.
    public List<Integer> running() {
        return started.stream().filter(node -> node.process().isAlive()).map(LocalServer::port).toList();
    }

    /// Kills a node with SIGKILL.
    public void kill(int port) throws InterruptedException {
        for (LocalServer node : started) {
            if (node.port() == port) {
                node.process().destroyForcibly().waitFor();
            }
        }
    }

    /// The ports of a cluster that begins at `first`.
    public static List<Integer> portsFrom(int first, int count) {
        return IntStream.range(first, first + count).boxed().toList();
    }

    @Override
    public void close() {
        started.forEach(node -> node.process().destroy());
        started.forEach(LocalServer::close);
    }
}
