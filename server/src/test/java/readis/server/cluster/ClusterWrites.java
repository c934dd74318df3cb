package readis.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static readis.build.Await.await;
import static readis.build.Await.retry;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;

/// A client library that appends numbers to lists all over a cluster, and knows which ones have been acknowledged.
final class ClusterWrites implements AutoCloseable {

    private static final int LISTS = 500;

    private final ClusterLists lists;
    private final Map<String, List<String>> acknowledged = new HashMap<>();
    private final Random random;
    private final AtomicLong written = new AtomicLong();
    private final List<RuntimeException> errors = new ArrayList<>();
    private volatile boolean isOver;
    private Thread thread = new Thread(this::write);

    ClusterWrites(ClusterLists lists, long seed) {
        this.lists = lists;
        random = new Random(seed);
    }

    /// Writes until [paused][#pause].
    void begin() {
        isOver = false;
        thread = Thread.ofPlatform().name("cluster-writes").start(this::write);
    }

    private void write() {
        while (!isOver) {
            String key = "list:" + random.nextInt(LISTS);
            String value = String.valueOf(written.get());
            try {
                lists.append(key, value);
                acknowledged.computeIfAbsent(key, _ -> new ArrayList<>()).add(value);
            } catch (RuntimeException error) {
                errors.add(error);
                isOver = true;
            }
            written.incrementAndGet();
        }
    }

    /// Waits for this many more writes.
    void awaitWrites(long count) {
        long end = written.get() + count;
        await(() -> written.get() >= end || !thread.isAlive());
    }

    /// Ends the writes. None of them may have got an error.
    void pause() {
        end();
        assertThat(errors).isEmpty();
    }

    private void end() {
        isOver = true;
        try {
            thread.join();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /// Every acknowledged write is present exactly once. A client library gives up before a new master is elected.
    void check() {
        acknowledged.forEach((key, values) -> {
            List<String> found = retry(RuntimeException.class, () -> lists.read(key));
            assertThat(found).as(key).isEqualTo(values);
        });
    }

    @Override
    public void close() {
        end();
        lists.close();
    }
}
