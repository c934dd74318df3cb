package readis.server.nodes;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import readis.protocol.Reply;

/// A master, two replicas and three sentinels that watch them, all on this machine.
public final class WatchedServers implements AutoCloseable {

    /// The master's name in the sentinels' configuration.
    public static final String MASTER = "demo";

    /// How many servers there are, and how many sentinels.
    public static final int SERVERS = 3;

    private static final long POLL_MILLIS = 20;

    private final Path folder;
    private final List<Integer> ports;
    private final List<String> server;
    private final List<String> sentinel;
    private final Map<Integer, LocalServer> running = new ConcurrentHashMap<>();

    /// Starts nothing yet.
    ///
    /// @param folder for their files
    /// @param ports six: those of the servers, the master first, then those of the sentinels
    /// @param server a command that accepts redis-server's arguments
    /// @param sentinel the command for the sentinels, which may be the same
    public WatchedServers(Path folder, List<Integer> ports, List<String> server, List<String> sentinel) {
        this.folder = folder;
        this.ports = List.copyOf(ports);
        this.server = server;
        this.sentinel = sentinel;
    }

    /// The ports of the initial master and its replicas.
    public List<Integer> servers() {
        return ports.subList(0, SERVERS);
    }

    /// The ports of the sentinels.
    public List<Integer> sentinels() {
        return ports.subList(SERVERS, ports.size());
    }

    /// Starts all of them.
    public void startAll() throws IOException {
        for (int port : servers()) {
            start(port);
        }
        for (int port : sentinels()) {
            Path file = Files.writeString(own(port).resolve("sentinel.conf"), """
                    sentinel monitor %1$s 127.0.0.1 %2$s 2
                    sentinel down-after-milliseconds %1$s 2000
                    sentinel failover-timeout %1$s 10000
                    """.formatted(MASTER, ports.getFirst()));
            start("sentinel", sentinel, port, file, List.of("--sentinel"));
        }
    }

    /// Starts a server, or restarts it with its rewritten configuration.
    public void start(int port) throws IOException {
        Path file = own(port).resolve("redis.conf");
        if (!Files.exists(file)) {
            Files.writeString(file, "repl-diskless-sync-delay 0\nsave \"\"\n"
                    + (port == ports.getFirst() ? "" : "replicaof 127.0.0.1 " + ports.getFirst() + "\n"));
        }
        start("server", server, port, file, List.of());
    }

    private void start(String kind, List<String> program, int port, Path file, List<String> further) throws IOException {
        List<String> command = new ArrayList<>(program);
        command.add(file.toString());
        running.put(port, LocalServer.start(kind + " " + port, command, port, own(port), further));
    }

    private Path own(int port) throws IOException {
        return Files.createDirectories(folder.resolve(String.valueOf(port)));
    }

    /// Waits, for a few seconds, until each sentinel sees a healthy master, two healthy replicas and the other sentinels.
    public void awaitReadiness() throws IOException, InterruptedException {
        for (int port : sentinels()) {
            try (BlockingClient client = new BlockingClient(port)) {
                while (!isReady(client)) {
                    TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
                }
            }
        }
    }

    private static boolean isReady(BlockingClient sentinel) throws IOException {
        String master = sentinel.ask("INFO", "sentinel").toString();
        String replicas = sentinel.ask("SENTINEL", "replicas", MASTER).toString();
        return master.contains("status=ok") && master.contains("slaves=2,sentinels=3")
                && !replicas.contains("s_down") && !replicas.contains("err");
    }

    /// The master's port according to the first sentinel.
    public int master() throws IOException {
        try (BlockingClient client = new BlockingClient(sentinels().getFirst())) {
            Reply.Array address = (Reply.Array) client.ask("SENTINEL", "get-master-addr-by-name", MASTER);
            return Integer.parseInt(((Reply.Bulk) address.items().getLast()).value().toString());
        }
    }

    /// Kills a server with SIGKILL.
    public void kill(int port) throws InterruptedException {
        running.remove(port).process().destroyForcibly().waitFor();
    }

    @Override
    public void close() {
        running.values().forEach(LocalServer::close);
    }
}
