package readis.server.bench;

import java.io.IOException;
import java.util.concurrent.TimeUnit;
import readis.server.nodes.BlockingClient;

/// Clients read while the server is busy with a million keys: how many requests a second are answered then, and how long the
/// longest wait is. redis-benchmark has no such tests.
///
/// @param pipeline how many requests a client sends before it reads replies
/// @param work what makes the server busy
record BusyServer(String test, int pipeline, Work work) implements Workload {

    /// All keys die in the same millisecond, and the server buries them.
    static final String DYING_KEYS = "dying_keys";

    /// The server writes a snapshot.
    static final String BGSAVE = "get_bgsave";

    private static final int KEYS = 1_000_000;
    private static final long FILLING_MILLIS = 10_000;

    /// Makes a server busy that has no keys.
    interface Work {
        void begin(BlockingClient client) throws IOException, InterruptedException;
    }

    static BusyServer burying(int pipeline) {
        return new BusyServer(DYING_KEYS, pipeline, client -> {
            long deadline = System.currentTimeMillis() + FILLING_MILLIS;
            Filling.mortals(KEYS, deadline).into(client);
            long left = deadline - System.currentTimeMillis();
            if (left < 0) {
                throw new IOException(
                        "the keys expired before all were written: this machine is too slow for " + DYING_KEYS);
            }
            TimeUnit.MILLISECONDS.sleep(left);
        });
    }

    static BusyServer saving(int pipeline) {
        return new BusyServer(BGSAVE, pipeline, client -> {
            Filling.mortals(KEYS, System.currentTimeMillis() + TimeUnit.HOURS.toMillis(1)).into(client);
            client.ask("BGSAVE");
        });
    }

    @Override
    public int weight() {
        return 1;
    }

    @Override
    public Turn run(Endpoint server, int requests) throws IOException, InterruptedException {
        try (BlockingClient client = new BlockingClient(server.port())) {
            client.ask("FLUSHALL");
            work.begin(client);
        }
        return RedisBenchmark.named("get", pipeline).run(server, requests);
    }
}
