package readis.server.bench;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import readis.protocol.Reply;
import readis.server.nodes.BlockingClient;
import readis.server.nodes.FreePorts;
import readis.server.nodes.WatchedServers;

/// Kills the master of three servers, round by round, and measures the write outage.
final class FailoverTrial implements AutoCloseable {

    private static final long POLL_MILLIS = 5;

    private final WatchedServers servers;
    private final List<Double> outages = new ArrayList<>();

    /// Starts the servers, and the sentinels that are measured.
    FailoverTrial(Path folder, List<String> server, List<String> sentinel) throws IOException, InterruptedException {
        List<Integer> ports = new ArrayList<>();
        while (ports.size() < 2 * WatchedServers.SERVERS) {
            ports.add(FreePorts.next());
        }
        servers = new WatchedServers(folder, ports, server, sentinel);
        servers.startAll();
        servers.awaitReadiness();
    }

    /// Kills the master. [#recover()] must be called before the next round.
    void kill() throws IOException, InterruptedException {
        int master = servers.master();
        List<Integer> others = servers.servers().stream().filter(port -> port != master).toList();
        servers.kill(master);
        long start = System.nanoTime();
        while (others.stream().noneMatch(FailoverTrial::takesWrites)) {
            TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
        }
        outages.add((System.nanoTime() - start) / (double) TimeUnit.SECONDS.toNanos(1));
        servers.start(master);
    }

    /// Waits until the server that was killed is a replica.
    void recover() throws IOException, InterruptedException {
        servers.awaitReadiness();
    }

    private static boolean takesWrites(int port) {
        try (BlockingClient client = new BlockingClient(port)) {
            return client.ask("SET", "probe", "written").equals(Reply.OK);
        } catch (IOException disconnected) {
            return false;
        }
    }

    /// The results as a Markdown table of ratios of medians.
    static String table(FailoverTrial redis, FailoverTrial readis) {
        return """
                Redis and Readis each run three sentinels, which monitor three redis-servers.

                | when the master is killed | Readis / redis-server | single rounds | better |
                |---|---|---|---|
                %s""".formatted(Comparison.row(String.format(Locale.ROOT, "time without a master (medians %.1f and %.1f s)",
                Comparison.median(readis.outages), Comparison.median(redis.outages)), readis.outages, redis.outages,
                "below"));
    }

    @Override
    public void close() {
        servers.close();
    }
}
