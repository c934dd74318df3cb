package readis.server.demo;

import java.io.EOFException;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import picocli.CommandLine;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.server.nodes.BlockingClient;
import readis.server.nodes.Interruption;
import readis.server.nodes.LocalServer;
import readis.server.nodes.TemporaryFolder;
import readis.server.nodes.WatchedServers;
import readis.server.process.ServerCommandLine;

/// `./readis failover-demo`: starts a master, two replicas and three sentinels, kills the master, and narrates the
/// failover.
@CommandLine.Command(name = "failover-demo", sortOptions = false,
        description = "Start a master, two replicas and three sentinels, and watch what happens when the master is killed.",
        footer = {"", "Without a terminal it kills the master once, waits until it rejoins as a replica, and exits."})
public final class FailoverDemo implements Callable<Integer> {

    private static final long POLL_MILLIS = 50;
    private static final int SECONDS_BETWEEN = 3;

    @CommandLine.Option(names = "--port", paramLabel = "PORT",
            description = "The first of six consecutive ports (7000, or the next free one).")
    private Integer firstPort;

    @CommandLine.Option(names = {"-h", "--help"}, usageHelp = true, description = "Show this help.")
    @SuppressWarnings("unused")
    private boolean help;

    private final FailoverNarration narration = new FailoverNarration(WatchedServers.SERVERS);
    private final boolean isAtTerminal = Terminal.isThere();
    private long start = System.nanoTime();

    @Override
    public Integer call() {
        if (firstPort == null) {
            firstPort = DefaultPort.avoidingTaken(DefaultPort.USUAL, 2 * WatchedServers.SERVERS);
        }
        try (Interruption interruption = new Interruption()) {
            return run(interruption);
        }
    }

    private int run(Interruption interruption) {
        List<Integer> ports = IntStream.range(firstPort, firstPort + 2 * WatchedServers.SERVERS).boxed().toList();
        List<String> program = ServerCommandLine.readis();
        try (TemporaryFolder folder = TemporaryFolder.create();
                WatchedServers servers = new WatchedServers(folder.path(), ports, program, program)) {
            for (int port : ports) {
                LocalServer.requireFree(port);
            }
            show(servers);
            return CommandLine.ExitCode.OK;
        } catch (EOFException endOfInput) {
            return CommandLine.ExitCode.OK;
        } catch (IOException failed) {
            if (interruption.happened()) {
                return CommandLine.ExitCode.OK;
            }
            System.err.println("failover-demo: " + failed.getMessage() + ". For other ports, use --port 17000");
            return CommandLine.ExitCode.SOFTWARE;
        } catch (InterruptedException stopped) {
            return CommandLine.ExitCode.OK;
        }
    }

    private void show(WatchedServers servers) throws IOException, InterruptedException {
        System.out.println("Starting six servers ...");
        servers.startAll();
        servers.awaitReadiness();
        List<Integer> sentinels = servers.sentinels();
        sentinels.forEach(port -> Thread.ofVirtual().start(() -> follow(port)));
        Thread writer = Thread.ofVirtual().start(new PersistentWriter(servers, this::say));
        System.out.printf("""
                A master runs on port %s, with replicas on %s and %s. Three sentinels monitor them (%s to %s).
                A client writes ten times per second.
                """, firstPort, firstPort + 1, firstPort + 2, sentinels.getFirst(), sentinels.getLast());
        do {
            killMaster(servers);
        } while (isAtTerminal);
        writer.interrupt();
    }

    /// Narrates the events of one sentinel until its connection closes.
    private void follow(int port) {
        try (BlockingClient client = new BlockingClient(port)) {
            if (client.ask("SENTINEL", "MYID") instanceof Reply.Bulk(Bytes id)) {
                narration.introduce(port, id.toString());
            }
            client.ask("PSUBSCRIBE", "*");
            while (true) {
                if (client.reply() instanceof Reply.Array(var message) && message.getLast() instanceof Reply.Bulk(Bytes text)
                        && message.get(2) instanceof Reply.Bulk(Bytes event)) {
                    narration.describe(port, event.toString(), text.toString()).ifPresent(this::say);
                }
            }
        } catch (IOException over) {
            // The demo is shutting down.
        }
    }

    private void say(String text) {
        System.out.printf(Locale.ROOT, "%5.1f s  %s%n", (System.nanoTime() - start) / (double) TimeUnit.SECONDS.toNanos(1),
                text);
    }

    private void killMaster(WatchedServers servers) throws IOException, InterruptedException {
        int master = servers.master();
        prompt("Press Enter to kill the master at port %s, as a power cut would.".formatted(master));
        narration.reset();
        start = System.nanoTime();
        servers.kill(master);
        say("The master at port " + master + " has been killed.");
        while (servers.master() == master) {
            TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
        }
        prompt("Press Enter to restart it.");
        servers.start(master);
        say("Port " + master + " has restarted.");
        servers.awaitReadiness();
        say("Port " + master + " is a replica now. The failover is complete.");
    }

    private void prompt(String text) throws IOException, InterruptedException {
        if (!isAtTerminal) {
            TimeUnit.SECONDS.sleep(SECONDS_BETWEEN);
        } else {
            System.out.println("\n" + text);
            Terminal.awaitEnter();
        }
    }
}
