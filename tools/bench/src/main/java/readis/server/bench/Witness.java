package readis.server.bench;

import java.io.IOException;
import java.util.concurrent.TimeUnit;
import readis.server.nodes.BlockingClient;
import readis.server.nodes.LocalServer;

/// Samples a busy server's resident size and PING latency from another thread.
final class Witness implements AutoCloseable {

    private static final long BETWEEN_PINGS_MILLIS = 2;
    private static final long SAMPLE_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final LocalServer server;
    private final Thread thread = Thread.ofPlatform().name("witness").unstarted(this::sample);
    private volatile long resident;
    private volatile long longestWait;

    Witness(LocalServer server) {
        this.server = server;
    }

    void begin() {
        thread.start();
    }

    long resident() {
        return resident;
    }

    long longestWait() {
        return longestWait;
    }

    private void sample() {
        try (BlockingClient client = new BlockingClient(server.port())) {
            long nextSample = System.nanoTime();
            while (!Thread.currentThread().isInterrupted()) {
                long start = System.nanoTime();
                client.ask("PING");
                longestWait = Math.max(longestWait, System.nanoTime() - start);
                if (start - nextSample >= 0) {
                    resident = Math.max(resident, server.residentBytes());
                    nextSample = start + SAMPLE_INTERVAL_NANOS;
                }
                TimeUnit.MILLISECONDS.sleep(BETWEEN_PINGS_MILLIS);
            }
        } catch (IOException failed) {
            System.err.println("bench: sampling memory and latency failed: " + failed.getMessage());
        } catch (InterruptedException end) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() throws IOException {
        thread.interrupt();
        try {
            thread.join();
        } catch (InterruptedException stopped) {
            throw new IOException("interrupted", stopped);
        }
    }
}
