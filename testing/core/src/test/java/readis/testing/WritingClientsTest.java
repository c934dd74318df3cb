package readis.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeout;
import static readis.build.Await.await;

import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The controls of the library, while clients write without a break.
@Tag("ci")
class WritingClientsTest {

    private static final int WRITERS = 16;
    private static final Duration HOUR = Duration.ofHours(1);
    /// Generous for a busy machine, but too short to wait repeatedly for a gap in the writes.
    private static final Duration LIMIT = Duration.ofSeconds(20);

    private final TestRedis redis = TestRedis.builder().replicas(1).start();
    private final TestRedis replica = redis.replicas().getFirst();
    private final ExecutorService writers = Executors.newFixedThreadPool(WRITERS);
    private final AtomicLong acknowledged = new AtomicLong();

    @AfterEach
    void stop() {
        redis.close();
        writers.close();
    }

    @Test
    void everyControlWorks() {
        for (int i = 0; i < WRITERS; i++) {
            RawClient client = new RawClient(redis);
            writers.execute(() -> writeUntilClosed(client));
        }
        awaitMoreWrites();
        assertTimeout(LIMIT, () -> {
            for (int i = 0; i < 5; i++) {
                assertExpiresOnReplica(() -> redis.advance(HOUR));
            }
        });
        redis.freezeTime();
        assertExpiresOnReplica(() -> redis.setTime(redis.clock().instant().plus(HOUR)));
        redis.unfreezeTime();

        assertTimeout(LIMIT, redis.faults()::failOver);
        assertThat(replica.isMaster()).isTrue();
        await(() -> replica.call("GET", "counter").equals(acknowledged.toString()));
        redis.faults().answerLoading();
        redis.faults().answerOutOfMemory();
        redis.faults().delayReplies(HOUR);
        redis.faults().refuseConnections();
        redis.faults().end();
        awaitMoreWrites();

        redis.call("SET", "k", "v");
        redis.reset();
        assertThat(replica.call("GET", "k")).isNull();
        awaitMoreWrites();

        redis.faults().cutConnections();
        writers.shutdown();
        await(writers::isTerminated);
    }

    private void assertExpiresOnReplica(Runnable jump) {
        redis.call("SET", "session", "ann", "EX", 600);
        assertThat(replica.call("GET", "session")).isEqualTo("ann");
        jump.run();
        assertThat(replica.call("DBSIZE")).as("only the counter is left").isEqualTo(1L);
    }

    private void awaitMoreWrites() {
        long wanted = acknowledged.get() + 1000;
        await(() -> acknowledged.get() >= wanted);
    }

    private void writeUntilClosed(RawClient client) {
        try (client) {
            for (String reply = ""; !reply.equals("closed"); reply = client.ask("INCR counter")) {
                if (reply.startsWith(":")) {
                    acknowledged.incrementAndGet();
                }
            }
        } catch (UncheckedIOException reset) {
            // A connection that the server closes with a request unread is reset.
        }
    }
}
