package readis.server.bench;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import readis.protocol.Reply;
import readis.server.nodes.BlockingClient;
import readis.server.nodes.LocalServer;

/// Measures a master and a replica of the same implementation: full sync time, write throughput and replication lag.
final class ReplicationTrial implements AutoCloseable {

    /// Starts a full sync without delay.
    static final List<String> SETTINGS = List.of("--save", "", "--repl-diskless-sync-delay", "0");

    private static final int PIPELINE = 16;
    private static final String PROBE = "probe";
    private static final long POLL_MILLIS = 5;

    private final LocalServer master;
    private final LocalServer replica;
    private final List<Double> rates = new ArrayList<>();
    private final List<Double> lags = new ArrayList<>();
    private final List<Double> synchronizations = new ArrayList<>();

    /// Fills the master.
    ReplicationTrial(LocalServer master, LocalServer replica, Filling filling) throws IOException {
        this.master = master;
        this.replica = replica;
        try (BlockingClient client = new BlockingClient(master.port())) {
            filling.into(client);
        }
    }

    void round(int requests) throws IOException, InterruptedException {
        synchronize();
        List<Double> probes = new ArrayList<>();
        Thread probing = Thread.ofPlatform().start(() -> probe(probes));
        rates.add(Workload.named("set", PIPELINE).run(Endpoint.plain(master.port()), requests * PIPELINE).rate());
        probing.interrupt();
        probing.join();
        if (probes.isEmpty()) {
            throw new IOException("the workload finished before the lag of " + replica.name() + " could be measured");
        }
        lags.add(Comparison.median(probes));
    }

    /// Empties the replica and times a full sync.
    private void synchronize() throws IOException, InterruptedException {
        try (BlockingClient client = new BlockingClient(replica.port())) {
            client.ask("REPLICAOF", "NO", "ONE");
            client.ask("FLUSHALL");
            long start = System.nanoTime();
            client.ask("REPLICAOF", "127.0.0.1", String.valueOf(master.port()));
            while (!isLinked(client)) {
                TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
            }
            synchronizations.add((double) System.nanoTime() - start);
        }
    }

    /// While it loads its data, redis-server answers INFO and little else.
    private static boolean isLinked(BlockingClient client) throws IOException {
        return client.ask("INFO", "replication").toString().contains("master_link_status:up");
    }

    /// Times how long writes to the master take to reach the replica, until interrupted.
    private void probe(List<Double> probes) {
        try (BlockingClient writer = new BlockingClient(master.port());
                BlockingClient reader = new BlockingClient(replica.port())) {
            for (int number = 0; !Thread.currentThread().isInterrupted(); number++) {
                Reply value = Reply.bulk(String.valueOf(number));
                writer.ask("SET", PROBE, String.valueOf(number));
                long start = System.nanoTime();
                while (!reader.ask("GET", PROBE).equals(value)) {
                    Thread.onSpinWait();
                }
                probes.add((double) System.nanoTime() - start);
            }
        } catch (IOException failed) {
            System.err.println("bench: measuring the lag failed: " + failed.getMessage());
        }
    }

    /// The results as a Markdown table of ratios of medians.
    static String table(Filling filling, ReplicationTrial redis, ReplicationTrial readis) {
        return """
                Redis replicates to Redis, and Readis to Readis.

                | with a replica | Readis / redis-server | single rounds | better |
                |---|---|---|---|
                %s%s%s""".formatted(
                Comparison.row("SET -P %s, requests per second".formatted(PIPELINE), readis.rates, redis.rates, "above"),
                Comparison.row("replication lag under that load", readis.lags, redis.lags, "below"),
                Comparison.row("time for a full sync, " + filling.name(), readis.synchronizations,
                        redis.synchronizations, "below"));
    }

    @Override
    public void close() {
        replica.close();
        master.close();
    }
}
