package readis.server.demo;

import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import readis.protocol.Reply;
import readis.server.nodes.BlockingClient;
import readis.server.nodes.WatchedServers;

/// A client that counts in a key, ten times a second. When its master is gone it asks the sentinels for another one, as
/// client libraries do.
///
/// Runs in a thread of its own.
final class PersistentWriter implements Runnable {

    private static final long PAUSE_MILLIS = 100;

    private final WatchedServers servers;
    private final Consumer<String> audience;
    private long lastSuccess = System.nanoTime();
    private long acknowledged;
    private int failures;

    /// @param audience is told when writes work again
    PersistentWriter(WatchedServers servers, Consumer<String> audience) {
        this.servers = servers;
        this.audience = audience;
    }

    @Override
    public void run() {
        while (!Thread.currentThread().isInterrupted()) {
            try (BlockingClient master = new BlockingClient(servers.master())) {
                write(master);
            } catch (IOException gone) {
                failures++;
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(PAUSE_MILLIS));
            } catch (InterruptedException over) {
                return;
            }
        }
    }

    private void write(BlockingClient master) throws IOException, InterruptedException {
        while (true) {
            long number = ((Reply.Int) master.ask("INCR", "counter")).value();
            long now = System.nanoTime();
            if (failures > 0) {
                audience.accept("Writes work again after %.1f s. %s".formatted(
                        (now - lastSuccess) / (double) TimeUnit.SECONDS.toNanos(1), loss(number)));
            }
            acknowledged = number;
            failures = 0;
            lastSuccess = now;
            TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
        }
    }

    /// The new master may lack what had not reached it. The counter shows how much that was.
    private String loss(long number) {
        long lost = acknowledged + 1 - number;
        return lost <= 0 ? "None of the %d that were acknowledged is lost.".formatted(acknowledged)
                : "%d that were acknowledged had not reached the replica: they are lost.".formatted(lost);
    }
}
