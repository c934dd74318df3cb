package readis.server.nodes;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import readis.cluster.Cluster;

/// A cluster on this machine: masters that share the slots, and as many replicas for each.
public final class LocalCluster implements AutoCloseable {

    private static final int FIRST_PORT = 12_000;
    /// From here on any connection may have a port just now.
    private static final int FIRST_PORT_OF_THE_SYSTEM = 32_768;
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
    /// @param folder for their files; a cluster that was there before goes on
    /// @param ports those of the masters first
    /// @param server the program, with its first arguments; it takes those of a redis-server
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

    /// Starts all nodes, and makes them a cluster unless they are one already. Returns when it serves.
    public void startAll() throws IOException, InterruptedException {
        requireSameNodes();
        for (int port : ports) {
            start(port);
        }
        ClusterFormation.of(ports, masters, this::check).complete();
    }

    /// A cluster that lacks some of its nodes might never serve, and one that gets others does not know them.
    private void requireSameNodes() throws IOException {
        try (Stream<Path> files = Files.list(Files.createDirectories(folder))) {
            List<Integer> there = files.map(file -> file.getFileName().toString()).filter(name -> name.matches("[0-9]{1,5}"))
                    .map(Integer::valueOf).sorted().toList();
            if (!there.isEmpty() && !there.equals(ports.stream().sorted().toList())) {
                throw new IOException("%s has a cluster of %d nodes, %d to %d. Start just these, or choose another folder"
                        .formatted(folder, there.size(), there.getFirst(), there.getLast()));
            }
        }
    }

    /// Makes sure that no node has ended, nor does so within a moment: its log says why.
    private void check(long moment) throws IOException, InterruptedException {
        for (LocalServer node : started) {
            if (node.process().waitFor(moment, TimeUnit.MILLISECONDS)) {
                List<String> log = Files.readAllLines(node.log());
                throw new IOException(node.name() + " has ended" + (log.isEmpty() ? "" : ": " + log.getLast()));
            }
        }
    }

    /// Starts a node, or starts it again with what it had, and does not wait for it. Its settings stand in a file, for
    /// CONFIG REWRITE: `redis-cli --cluster set-timeout` asks for that.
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

    /// The ports of the nodes that run, the longest running one first: it knows the cluster best.
    public List<Integer> running() {
        return started.stream().filter(node -> node.process().isAlive()).map(LocalServer::port).toList();
    }

    /// Ends a node as a power cut would.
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

    /// Ports that are free now, each with the one on which that node talks to others.
    public static List<Integer> freePorts(int count) {
        return ThreadLocalRandom.current().ints(FIRST_PORT, FIRST_PORT_OF_THE_SYSTEM - Cluster.BUS_PORT_DISTANCE).distinct()
                .filter(port -> isFree(port) && isFree(port + Cluster.BUS_PORT_DISTANCE)).limit(count).boxed().toList();
    }

    private static boolean isFree(int port) {
        try {
            LocalServer.requireFree(port);
            return true;
        } catch (IOException taken) {
            return false;
        }
    }

    @Override
    public void close() {
        started.forEach(node -> node.process().destroy());
        started.forEach(LocalServer::close);
    }
}
