package readis.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/// In MIGRATE one server waits for another, so a jump of the clock must not make the other wait for it in turn.
class MigrationTest {

    private static final int MIGRATIONS = 200;

    @Test
    void keysMigrateInBothDirectionsWhileTheClockJumps() {
        try (TestCluster cluster = TestCluster.start(2)) {
            TestRedis first = cluster.nodes().getFirst();
            TestRedis last = cluster.nodes().getLast();
            CompletableFuture<Void> migrations = CompletableFuture.runAsync(() -> {
                copyRepeatedly("bar", first, last);
                copyRepeatedly("foo", last, first);
            });
            while (!migrations.isDone()) {
                cluster.advance(Duration.ofMillis(1));
            }
            migrations.join();
        }
    }

    private static void copyRepeatedly(String key, TestRedis owner, TestRedis target) {
        owner.call("SET", key, "v");
        target.call("CLUSTER", "SETSLOT", owner.call("CLUSTER", "KEYSLOT", key), "IMPORTING", owner.call("CLUSTER", "MYID"));
        String migrate = "MIGRATE %s %s %s 0 10000 COPY REPLACE".formatted(target.host(), target.port(), key);
        try (RawClient client = new RawClient(owner)) {
            for (int i = 0; i < MIGRATIONS; i++) {
                assertThat(client.ask(migrate)).isEqualTo("+OK");
            }
        }
    }
}
