package readis.server.demo;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine;
import readis.cluster.Cluster;
import readis.server.nodes.Interruption;
import readis.server.nodes.LocalCluster;
import readis.server.nodes.LocalServer;
import readis.server.nodes.TemporaryFolder;
import readis.server.process.ServerCommandLine;

/// `./readis cluster 3`: three masters and three replicas on this machine, and a map of them that changes as they do.
@CommandLine.Command(name = "cluster", sortOptions = false,
        description = "Start a cluster on this machine, and show who serves which slots.",
        footer = {"", "Type the port of a node and Enter: it is killed, or starts again. Ctrl-C stops all of them.",
            "Without --dir their files are gone afterwards."})
public final class ClusterCommand implements Callable<Integer> {

    private static final long PATIENCE_MILLIS = 200;
    private static final int MOST_NODES = 100;

    @CommandLine.Parameters(index = "0", paramLabel = "MASTERS", defaultValue = "3",
            description = "How many masters share the slots (${DEFAULT-VALUE}).")
    private int masters;

    @CommandLine.Option(names = "--replicas", defaultValue = "1",
            description = "How many replicas each has (${DEFAULT-VALUE}).")
    private int replicas;

    @CommandLine.Option(names = "--port", defaultValue = "7000",
            description = "The first of the ports (${DEFAULT-VALUE}); nodes talk 10000 above theirs.")
    private int firstPort;

    @CommandLine.Option(names = "--dir", paramLabel = "FOLDER",
            description = "Keep the files there; a cluster that has them goes on.")
    private Path folder;

    @CommandLine.Option(names = "--help", usageHelp = true, description = "Show this help.")
    @SuppressWarnings("unused")
    private boolean help;

    private final boolean isAtTerminal = Terminal.isThere();
    private final LiveLines display = new LiveLines(System.out, isAtTerminal);
    private volatile String hint = "Type a port and Enter to kill that node, and again to start it.";

    @Override
    public Integer call() {
        if (masters < 1 || replicas < 0 || (long) masters * (replicas + 1L) > MOST_NODES) {
            System.err.println("cluster: needs a master, and has room for " + MOST_NODES + " nodes.");
            return CommandLine.ExitCode.USAGE;
        }
        try (Interruption interruption = new Interruption()) {
            return serve(interruption);
        }
    }

    private int serve(Interruption interruption) {
        List<Integer> ports = LocalCluster.portsFrom(firstPort, masters * (replicas + 1));
        try (TemporaryFolder temporary = TemporaryFolder.create();
                LocalCluster cluster = new LocalCluster(folder == null ? temporary.path() : folder.toAbsolutePath(), ports,
                        masters, ServerCommandLine.readis())) {
            requireFree(ports);
            serve(cluster);
            return CommandLine.ExitCode.OK;
        } catch (IOException failed) {
            if (!interruption.happened()) {
                System.err.println("cluster: " + failed.getMessage());
                return CommandLine.ExitCode.SOFTWARE;
            }
            return CommandLine.ExitCode.OK;
        } catch (InterruptedException stopped) {
            return CommandLine.ExitCode.OK;
        }
    }

    private static void requireFree(List<Integer> ports) throws IOException {
        try {
            for (int port : ports) {
                LocalServer.requireFree(port);
                LocalServer.requireFree(port + Cluster.BUS_PORT_DISTANCE);
            }
        } catch (IOException | IllegalArgumentException failed) {
            throw new IOException(failed.getMessage() + ". Choose other ports with --port", failed);
        }
    }

    private void serve(LocalCluster cluster) throws IOException, InterruptedException {
        System.out.printf("Starting %d nodes ...%n", cluster.ports().size());
        try {
            cluster.startAll();
            System.out.printf("Talk to them: ./readis cli -c -p %d. Ctrl-C stops them all.%n%n", firstPort);
            if (isAtTerminal) {
                Thread.ofVirtual().start(() -> takeOrders(cluster));
            }
            show(cluster);
        } finally {
            System.out.println("\nStopping them ...");
        }
    }

    private void show(LocalCluster cluster) throws InterruptedException {
        try (ClusterView view = new ClusterView(cluster)) {
            while (true) {
                List<String> below = isAtTerminal ? List.of("", hint) : List.of();
                List<String> lines = new ArrayList<>(view.look().lines());
                lines.addAll(below);
                display.show(lines);
                TimeUnit.MILLISECONDS.sleep(PATIENCE_MILLIS);
            }
        }
    }

    private void takeOrders(LocalCluster cluster) {
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        try {
            String line = input.readLine();
            while (line != null) {
                display.removeInput();
                String order = line.strip();
                if (!order.isEmpty()) {
                    hint = obey(cluster, order);
                }
                line = input.readLine();
            }
        } catch (IOException closed) {
            // nobody gives orders any more
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    /// Kills or starts the node whose port this is.
    ///
    /// @return what has been done
    private static String obey(LocalCluster cluster, String order) throws IOException, InterruptedException {
        if (!order.matches("[0-9]{1,5}") || !cluster.ports().contains(Integer.valueOf(order))) {
            return "There is no such node. Type one of the ports above, or Ctrl-C to leave.";
        }
        int port = Integer.parseInt(order);
        if (cluster.running().contains(port)) {
            cluster.kill(port);
            return "%d is killed. Type it again to start it.".formatted(port);
        }
        cluster.start(port);
        return "%d starts again.".formatted(port);
    }
}
