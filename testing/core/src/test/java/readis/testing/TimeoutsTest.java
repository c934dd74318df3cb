package readis.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static readis.build.Await.await;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What a jump of the clock does to timeouts.
class TimeoutsTest {

    private static final Duration TWO_HOURS = Duration.ofHours(2);

    private TestRedis redis;

    @AfterEach
    void stop() {
        redis.close();
    }

    private void startFrozen(TestRedisBuilder settings) {
        redis = settings.start();
        redis.freezeTime();
    }

    private void setBack() {
        redis.setTime(redis.clock().instant().minus(TWO_HOURS));
    }

    private boolean isBlocked() {
        return redis.call("INFO", "clients").toString().contains("blocked_clients:1");
    }

    @Test
    void aBlockedClientTimesOutAfterReset() {
        redis = TestRedis.start();
        redis.advance(TWO_HOURS);
        redis.freezeTime();
        try (RawClient client = new RawClient(redis).send("BRPOP jobs 0.05")) {
            await(this::isBlocked);
            redis.reset();
            assertThat(client.read()).isEqualTo("*-1");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"BRPOP jobs 2", "BLMOVE a b LEFT LEFT 2", "BZPOPMIN z 2", "XREAD BLOCK 2000 STREAMS s $",
        "WAIT 1 2000", "WAITAOF 0 1 2000"})
    void aBlockedClientKeepsTheTimeThatItHadLeft(String command) {
        startFrozen(TestRedis.builder());
        try (RawClient client = new RawClient(redis).send(command)) {
            await(this::isBlocked);
            redis.advance(Duration.ofMillis(500));
            setBack();
            redis.advance(Duration.ofMillis(1499));
            assertThat(isBlocked()).isTrue();
            redis.advance(Duration.ofMillis(1));
            assertThat(isBlocked()).isFalse();
            assertThat(client.read()).doesNotStartWith("-");
        }
    }

    @Test
    void blockedClientsKeepTheirOrder() {
        startFrozen(TestRedis.builder());
        try (RawClient first = new RawClient(redis).send("BRPOP jobs 2"); RawClient second = new RawClient(redis)) {
            await(this::isBlocked);
            second.send("BRPOP jobs 0");
            await(() -> redis.commands().size() == 2);
            setBack();
            redis.call("LPUSH", "jobs", "one");
            assertThat(first.read()).isEqualTo("*2");
            redis.advance(Duration.ofDays(1));
            assertThat(isBlocked()).isTrue();
        }
    }

    @Test
    void aPauseKeepsTheTimeThatItHadLeftAndDoesNotReturn() {
        startFrozen(TestRedis.builder());
        redis.call("CLIENT", "PAUSE", 2000, "WRITE");
        try (RawClient client = new RawClient(redis).send("SET k v")) {
            await(this::isBlocked);
            setBack();
            redis.advance(Duration.ofMillis(1999));
            assertThat(isBlocked()).isTrue();
            redis.advance(Duration.ofMillis(1));
            assertThat(client.read()).isEqualTo("+OK");
            setBack();
            assertThat(redis.call("SET", "k", "w")).isEqualTo("OK");
        }
    }

    @Test
    void aClientIsNotIdleAfterAVisitToThePast() {
        startFrozen(TestRedis.builder().config("timeout 10"));
        try (RawClient client = new RawClient(redis)) {
            client.ask("PING");
            setBack();
            redis.advance(TWO_HOURS);
            assertThat(client.ask("PING")).isEqualTo("+PONG");
        }
    }

    @Test
    void theAofIsStillSyncedEverySecond() {
        startFrozen(TestRedis.builder().config("appendonly yes"));
        setBack();
        try (RawClient client = new RawClient(redis)) {
            client.ask("SET k v");
            redis.advance(Duration.ofSeconds(1));
            assertThat(client.ask("WAITAOF 1 0 0")).isEqualTo("*2");
        }
    }

    @Test
    void waitAofNeedsNoTimeWithAppendfsyncAlways() {
        startFrozen(TestRedis.builder().config("appendonly yes").config("appendfsync always"));
        try (RawClient client = new RawClient(redis)) {
            client.ask("SET k v");
            assertThat(client.ask("WAITAOF 1 0 0")).isEqualTo("*2");
        }
    }

    /// The replica lacks a write and cannot get it.
    private void startWithStalledReplica() {
        startFrozen(TestRedis.builder().replicas(1));
        try (RawClient client = new RawClient(redis); RawClient ofReplica = new RawClient(redis.replicas().getFirst())) {
            ofReplica.ask("CLIENT PAUSE 20000 WRITE");
            client.ask("SET k v");
        }
    }

    /// `advance` and `setTime` would wait for the stalled replica.
    private void moveWithoutWaiting(Duration distance) {
        redis.server().moveClock(() -> redis.group().clock().advance(distance));
    }

    @Test
    void aFailoverTimesOut() {
        startWithStalledReplica();
        try (RawClient client = new RawClient(redis)) {
            assertThat(client.ask("FAILOVER TIMEOUT 20000")).isEqualTo("+OK");
            moveWithoutWaiting(TWO_HOURS.negated());
            moveWithoutWaiting(Duration.ofSeconds(21));
            assertThat(client.ask("SET k w")).isEqualTo("+OK");
        }
    }

    @Test
    void aShutdownWaitsNoLongerForReplicas() {
        startWithStalledReplica();
        try (RawClient client = new RawClient(redis).send("SHUTDOWN NOSAVE")) {
            await(() -> redis.server().ask("INFO", "server").toString().contains("shutdown_in_milliseconds"));
            moveWithoutWaiting(TWO_HOURS.negated());
            moveWithoutWaiting(Duration.ofSeconds(11));
            assertThat(client.read()).isEqualTo("closed");
        }
    }

    @Test
    void aManualFailoverInAClusterTimesOut() {
        try (TestCluster cluster = TestRedis.builder().replicas(1).startCluster(1)) {
            redis = cluster.nodes().getFirst();
            redis.freezeTime();
            try (RawClient client = new RawClient(redis); RawClient ofReplica = new RawClient(cluster.nodes().getLast())) {
                ofReplica.ask("CLIENT PAUSE 20000 WRITE");
                client.ask("SET k v");
                assertThat(ofReplica.ask("CLUSTER FAILOVER")).isEqualTo("+OK");
                await(redis.server()::isPaused);
                moveWithoutWaiting(TWO_HOURS.negated());
                moveWithoutWaiting(Duration.ofSeconds(6));
                assertThat(client.ask("SET k w")).isEqualTo("+OK");
            }
        }
    }

    /// A server that is not the first of its group adjusts its timeouts after the jump.
    @ParameterizedTest
    @ValueSource(ints = {-2, 2})
    void aReplicaThatHasReportedSinceTheJumpDoesNotLag(int hours) {
        startFrozen(TestRedis.builder().replicas(1));
        redis.server().moveClock(() -> Duration.ofHours(hours));
        assertThat(redis.call("INFO", "replication").toString()).contains("lag=0");
    }

    @Test
    void aHealthyReplicaDoesNotLagAfterAJump() {
        redis = TestRedis.builder().config("min-replicas-to-write 1").replicas(1).start();
        try (RawClient client = new RawClient(redis)) {
            for (int i = 0; i < 20; i++) {
                redis.advance(Duration.ofMinutes(1));
                assertThat(client.ask("SET k v")).isEqualTo("+OK");
            }
            redis.setTime(Instant.EPOCH);
            redis.reset();
            assertThat(client.ask("SET k v")).isEqualTo("+OK");
            redis.replicas().getFirst().close();
            await(() -> client.ask("SET k v").startsWith("-NOREPLICAS"));
        }
    }
}
