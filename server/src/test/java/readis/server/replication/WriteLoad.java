package readis.server.replication;

import static readis.build.Await.await;

import java.io.UncheckedIOException;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import readis.server.WireClient;

/// A client that writes at random, with all types, scripts, deadlines and transactions, until it is stopped or the server is
/// gone.
final class WriteLoad implements AutoCloseable {

    /// `%d` is a small number, and a key of that type.
    private static final List<String> LINES = List.of(
            "SET s%d value%d", "SET s%d x PX %d", "APPEND s%d tail%d", "SETRANGE s%d 5 %d", "GETDEL s%d", "GETEX s%d EX 100",
            "INCR n%d", "INCRBYFLOAT n%d 0.5", "DEL s%d", "PEXPIRE l%d 50", "EXPIRE h%d 1000", "PERSIST h%d",
            "RPUSH l%d a%d b c", "LPUSH l%d %d", "LPOP l%d 2", "LINSERT l%d BEFORE b %d", "LTRIM l%d 0 20",
            "LMOVE l%d l%d LEFT RIGHT", "SORT l%d ALPHA STORE l%d", "HSET h%d f%d 1 g 2", "HINCRBY h%d n %d", "HDEL h%d f%d",
            "SADD u%d a%d b c d", "SPOP u%d 2", "SMOVE u%d u%d b", "SUNIONSTORE u%d u%d u1", "ZADD z%d %d a 2 b",
            "ZINCRBY z%d %d a", "ZPOPMIN z%d", "ZUNIONSTORE z%d 2 z%d z1", "XADD x%d * f %d", "XADD x%d MAXLEN 9 * f %d",
            "XTRIM x%d MAXLEN %d", "XGROUP CREATE x%d g $ MKSTREAM", "XREADGROUP GROUP g c COUNT 2 STREAMS x%d >",
            "PFADD p%d a%d", "PFMERGE p%d p%d", "SETBIT b%d %d 1", "BITOP XOR b%d b%d b1",
            "GEOADD g%d 13.361389 38.115556 %d", "RENAME s%d s%d", "COPY h%d h%d REPLACE", "MOVE s%d 2", "SELECT %d",
            "EVAL \"redis.call('INCR', KEYS[1]) return redis.call('SADD', KEYS[2], redis.call('TIME')[2])\" 2 n%d u%d",
            "MULTI", "EXEC", "EXEC", "PUBLISH news %d");

    private static final int NUMBERS = 8;

    private final WireClient client;
    private final Random random;
    private final AtomicLong written = new AtomicLong();
    private final Thread thread;
    private volatile boolean isOver;

    WriteLoad(int port, long seed) {
        client = WireClient.to(port);
        random = new Random(seed);
        thread = Thread.ofPlatform().name("write-load").start(this::run);
    }

    private void run() {
        try {
            while (!isOver) {
                client.call(line());
                written.incrementAndGet();
            }
            client.call("EXEC");
        } catch (UncheckedIOException | IllegalStateException killed) {
            isOver = true;
        }
    }

    private String line() {
        String line = LINES.get(random.nextInt(LINES.size()));
        while (line.contains("%d")) {
            line = line.replaceFirst("%d", String.valueOf(1 + random.nextInt(NUMBERS)));
        }
        return line;
    }

    /// Waits for this many more writes.
    void awaitWrites(long count) {
        long end = written.get() + count;
        await(() -> written.get() >= end || !thread.isAlive());
    }

    @Override
    public void close() {
        isOver = true;
        try {
            thread.join();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
        client.close();
    }
}
