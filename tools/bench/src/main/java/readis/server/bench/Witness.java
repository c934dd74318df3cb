package readis.server.bench;

import java.io.IOException;
import java.util.concurrent.TimeUnit;
import readis.server.nodes.BlockingClient;
import readis.server.nodes.LocalServer;

/// Looks at a busy server from beside: how large its process is, and how long a client waits for the reply to a PING.
final class Witness implements AutoCloseable {

    private static final long BETWEEN_PINGS_MILLIS = 2;
    private static final long BETWEEN_LOOKS = TimeUnit.SECONDS.toNanos(1);

    private final LocalServer server;
    private final Thread thread = Thread.ofPlatform().name("witness").unstarted(this::look);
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

    private void look() {
        try (BlockingClient client = new BlockingClient(server.port())) {
            long nextLook = System.nanoTime();
            while (!Thread.currentThread().isInterrupted()) {
                long start = System.nanoTime();
                client.ask("PING");
                longestWait = Math.max(longestWait, System.nanoTime() - start);
                if (start - nextLook >= 0) {
                    resident = Math.max(resident, server.residentBytes());
                    nextLook = start + BETWEEN_LOOKS;
                }
                TimeUnit.MILLISECONDS.sleep(BETWEEN_PINGS_MILLIS);
            }
        } catch (IOException failed) {
            System.err.println("bench: size and pauses can be measured no further: " + failed.getMessage());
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
