package readis.server.bench;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.RequestEncoder;
import readis.protocol.WireBuffer;
import readis.server.nodes.BlockingClient;
import readis.server.nodes.FreePorts;
import readis.server.nodes.LocalCluster;

/// Measures a cluster of three masters: total throughput, and the time to migrate a slot.
final class ClusterTrial implements AutoCloseable {

    private static final int MASTERS = 3;
    private static final int PIPELINE = 16;
    private static final List<String> TESTS = List.of("set", "get");
    private static final int KEYS = 50_000;
    private static final int KEYS_PER_STEP = 100;
    /// The slot of the hash tag `{ann}`, owned by the first master.
    private static final String SLOT = "2326";

    private final LocalCluster cluster;
    private final Map<String, List<Double>> rates = new LinkedHashMap<>();
    private final List<Double> moves = new ArrayList<>();

    /// Starts the cluster.
    ClusterTrial(Path folder, List<String> server) throws IOException, InterruptedException {
        cluster = new LocalCluster(folder, FreePorts.next(MASTERS), MASTERS, server);
        cluster.startAll();
        TESTS.forEach(test -> rates.put(test, new ArrayList<>()));
    }

    /// Runs one unmeasured round.
    void warmUp(int requests) throws IOException, InterruptedException {
        for (String test : TESTS) {
            serve(test, requests);
        }
    }

    void round(int requests) throws IOException, InterruptedException {
        for (String test : TESTS) {
            rates.get(test).add(serve(test, requests));
        }
        moves.add(moveSlot());
    }

    private double serve(String test, int requests) throws IOException, InterruptedException {
        return new RedisBenchmark(test, PIPELINE, List.of("-t", test, "--cluster"))
                .run(Endpoint.plain(cluster.ports().getFirst()), requests * PIPELINE).rate();
    }

    /// Migrates 100 keys per command, as redis-cli does. The slot ends up empty and with its original owner.
    private double moveSlot() throws IOException {
        try (BlockingClient source = new BlockingClient(cluster.ports().getFirst());
                BlockingClient target = new BlockingClient(cluster.ports().get(1))) {
            fill(source);
            target.ask("CLUSTER", "SETSLOT", SLOT, "IMPORTING", id(source));
            source.ask("CLUSTER", "SETSLOT", SLOT, "MIGRATING", id(target));
            long start = System.nanoTime();
            Reply.Array keys = keys(source);
            while (!keys.items().isEmpty()) {
                List<String> order = new ArrayList<>(List.of("MIGRATE", "127.0.0.1",
                        String.valueOf(cluster.ports().get(1)), "", "0", "60000", "KEYS"));
                keys.items().forEach(key -> order.add(((Reply.Bulk) key).value().toString()));
                source.ask(order.toArray(String[]::new));
                keys = keys(source);
            }
            double seconds = (System.nanoTime() - start) / (double) TimeUnit.SECONDS.toNanos(1);
            source.ask("CLUSTER", "SETSLOT", SLOT, "STABLE");
            target.ask("FLUSHALL");
            target.ask("CLUSTER", "SETSLOT", SLOT, "STABLE");
            return seconds;
        }
    }

    private static void fill(BlockingClient client) throws IOException {
        WireBuffer requests = new WireBuffer();
        for (int i = 0; i < KEYS; i++) {
            RequestEncoder.encode(Request.of("SET", "{ann}:" + i, "x".repeat(32)), requests);
        }
        Thread.ofVirtual().start(() -> send(client, requests));
        for (int i = 0; i < KEYS; i++) {
            client.reply();
        }
    }

    /// After a failure here, the thread that reads the replies fails too.
    private static void send(BlockingClient client, WireBuffer requests) {
        try {
            client.send(requests);
        } catch (IOException lost) {
            System.err.println("bench: " + lost.getMessage());
        }
    }

    private static Reply.Array keys(BlockingClient client) throws IOException {
        return (Reply.Array) client.ask("CLUSTER", "GETKEYSINSLOT", SLOT, String.valueOf(KEYS_PER_STEP));
    }

    private static String id(BlockingClient client) throws IOException {
        return ((Reply.Bulk) client.ask("CLUSTER", "MYID")).value().toString();
    }

    /// The results as a Markdown table of ratios of medians.
    static String table(ClusterTrial redis, ClusterTrial readis) {
        StringBuilder table = new StringBuilder("""
                Each cluster has three masters.

                | in a cluster | Readis / redis-server | single rounds | better |
                |---|---|---|---|
                """);
        readis.rates.forEach((test, rates) -> table.append(Comparison.row("%s -P %s, requests per second"
                .formatted(test.toUpperCase(Locale.ROOT), PIPELINE), rates, redis.rates.get(test), "above")));
        return table.append(Comparison.row(String.format(Locale.ROOT, "time to move a slot with %,d keys", KEYS),
                readis.moves, redis.moves, "below")).toString();
    }

    @Override
    public void close() {
        cluster.close();
    }
}
