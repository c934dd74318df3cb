package readis.server.demo;

import java.io.IOException;
import java.util.List;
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

/// `./readis failover-demo`: a master, two replicas and three sentinels on this machine, and what happens when the master is
/// killed, in plain words.
@CommandLine.Command(name = "failover-demo", sortOptions = false,
        description = "Start a master, two replicas and three sentinels, and watch what happens when the master is killed.",
        footer = {"", "Without a terminal it kills the master by itself, waits until it is back as a replica, and ends."})
public final class FailoverDemo implements Callable<Integer> {

    private static final long PATIENCE_MILLIS = 50;
    private static final int SECONDS_BETWEEN = 3;

    @CommandLine.Option(names = "--port", defaultValue = "7000",
            description = "The first of six ports in a row (${DEFAULT-VALUE}).")
    private int firstPort;

    @CommandLine.Option(names = "--help", usageHelp = true, description = "Show this help.")
    @SuppressWarnings("unused")
    private boolean help;

    private final SentinelStory story = new SentinelStory();
    private final boolean isAtTerminal = Terminal.isThere();
    private long start = System.nanoTime();

    @Override
    public Integer call() {
        List<Integer> ports = IntStream.range(firstPort, firstPort + 2 * WatchedServers.SERVERS).boxed().toList();
        List<String> program = ServerCommandLine.readis();
        try (Interruption _ = new Interruption(); TemporaryFolder folder = TemporaryFolder.create();
                WatchedServers servers = new WatchedServers(folder.path(), ports, program, program)) {
            for (int port : ports) {
                LocalServer.requireFree(port);
            }
            show(servers);
            return CommandLine.ExitCode.OK;
        } catch (IOException failed) {
            System.err.println("failover-demo: " + failed.getMessage() + ". Other ports: --port 17000");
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
                A master runs at port %d, with replicas at %d and %d. Three sentinels watch them (%d to %d).
                A client writes ten times a second.
                """, firstPort, firstPort + 1, firstPort + 2, sentinels.getFirst(), sentinels.getLast());
        do {
            killMaster(servers);
        } while (isAtTerminal);
        writer.interrupt();
    }

    /// Tells what this sentinel tells, until it is gone.
    private void follow(int port) {
        try (BlockingClient client = new BlockingClient(port)) {
            client.ask("PSUBSCRIBE", "*");
            while (true) {
                if (client.reply() instanceof Reply.Array(var message) && message.getLast() instanceof Reply.Bulk(Bytes text)
                        && message.get(2) instanceof Reply.Bulk(Bytes event)) {
                    story.tell(event.toString(), text.toString()).ifPresent(this::say);
                }
            }
        } catch (IOException over) {
            // and so is this demonstration
        }
    }

    private void say(String text) {
        System.out.printf("%5.1f s  %s%n", (System.nanoTime() - start) / (double) TimeUnit.SECONDS.toNanos(1), text);
    }

    private void killMaster(WatchedServers servers) throws IOException, InterruptedException {
        int master = servers.master();
        prompt("Press Enter to kill the master at port %d, as a power cut would.".formatted(master));
        story.beginAnew();
        start = System.nanoTime();
        servers.kill(master);
        say("The master at port " + master + " is dead.");
        while (servers.master() == master) {
            TimeUnit.MILLISECONDS.sleep(PATIENCE_MILLIS);
        }
        prompt("Press Enter to start it again.");
        servers.start(master);
        say("Port " + master + " runs again.");
        servers.awaitReadiness();
        say("Port " + master + " is a replica now. All is well again.");
    }

    private void prompt(String text) throws IOException, InterruptedException {
        if (!isAtTerminal) {
            TimeUnit.SECONDS.sleep(SECONDS_BETWEEN);
        } else {
            System.out.println("\n" + text);
            if (System.in.read() < 0) {
                throw new IOException("the terminal is closed");
            }
        }
    }
}
