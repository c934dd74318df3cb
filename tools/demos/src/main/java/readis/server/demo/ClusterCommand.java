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

/// `./readis cluster`: starts a local cluster and shows a live table of its shards.
@CommandLine.Command(name = "cluster", sortOptions = false,
        description = "Start a cluster on this machine, and show which node serves which slots.",
        footer = {"", "Type a node's port and Enter to kill or restart it. Ctrl-C stops all nodes.",
            "Without --dir their files are deleted on exit."})
public final class ClusterCommand implements Callable<Integer> {

    private static final long POLL_MILLIS = 200;
    private static final int MAX_NODES = 100;

    @CommandLine.Parameters(index = "0", arity = "0..1", paramLabel = "MASTERS", defaultValue = "3",
            description = "How many masters share the slots (${DEFAULT-VALUE}).")
    private int masters;

    @CommandLine.Option(names = "--replicas", paramLabel = "N", defaultValue = "1",
            description = "Replicas per master (${DEFAULT-VALUE}).")
    private int replicas;

    @CommandLine.Option(names = "--port", paramLabel = "PORT",
            description = "The first client port (7000; if that is in use and --dir is not given, the next free one)."
                    + " The cluster bus uses each port + 10000.")
    private Integer firstPort;

    @CommandLine.Option(names = "--dir", paramLabel = "FOLDER",
            description = "Keep the files in FOLDER, and resume a cluster that is already there.")
    private Path folder;

    @CommandLine.Option(names = {"-h", "--help"}, usageHelp = true, description = "Show this help.")
    @SuppressWarnings("unused")
    private boolean help;

    private final boolean isAtTerminal = Terminal.isThere();
    private final LiveLines display = new LiveLines(System.out, isAtTerminal);
    private volatile String hint = "Type a port and Enter to kill that node, and again to start it.";

    @Override
    public Integer call() {
        if (masters < 1 || replicas < 0 || (long) masters * (replicas + 1L) > MAX_NODES) {
            System.err.println("cluster: needs at least one master, and at most " + MAX_NODES + " nodes.");
            return CommandLine.ExitCode.USAGE;
        }
        if (firstPort == null) {
            // A cluster that is resumed needs the same ports every time.
            firstPort = folder == null ? DefaultPort.avoidingTaken(DefaultPort.USUAL, masters * (replicas + 1))
                    : DefaultPort.USUAL;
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
        } catch (IOException failed) {
            throw new IOException(failed.getMessage() + ". Choose other ports with --port", failed);
        }
    }

    private void serve(LocalCluster cluster) throws IOException, InterruptedException {
        System.out.printf("Starting %s nodes ...%n", cluster.ports().size());
        try {
            cluster.startAll();
            System.out.printf("Talk to them: ./readis cli -c -p %s. Ctrl-C stops them all.%n%n", firstPort);
            if (isAtTerminal) {
                Thread.ofVirtual().start(() -> readInput(cluster));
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
                TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
            }
        }
    }

    private void readInput(LocalCluster cluster) {
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        try {
            String line = input.readLine();
            while (line != null) {
                display.removeInput();
                String order = line.strip();
                if (!order.isEmpty()) {
                    hint = toggle(cluster, order);
                }
                line = input.readLine();
            }
        } catch (IOException closed) {
            // The table keeps updating without input.
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    /// Kills or restarts the node whose port the user typed.
    ///
    /// @return the status line to show
    private static String toggle(LocalCluster cluster, String order) throws IOException, InterruptedException {
        if (!order.matches("[0-9]{1,5}") || !cluster.ports().contains(Integer.valueOf(order))) {
            return "There is no such node. Type one of the ports above, or Ctrl-C to leave.";
        }
        int port = Integer.parseInt(order);
        if (cluster.running().contains(port)) {
            cluster.kill(port);
            return "%s was killed. Type its port again to restart it.".formatted(port);
        }
        cluster.start(port);
        return "%s is restarting.".formatted(port);
    }
}
