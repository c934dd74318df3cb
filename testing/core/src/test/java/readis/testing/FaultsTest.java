package readis.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static readis.build.Await.await;

import java.net.ConnectException;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisConnectionException;

class FaultsTest {

    private static final int TIMEOUT_MS = 60_000;

    private final TestRedis redis = TestRedis.start();
    private final Jedis jedis = connect();

    private Jedis connect() {
        return new Jedis(redis.host(), redis.port(), TIMEOUT_MS);
    }

    @AfterEach
    void stop() {
        jedis.close();
        redis.close();
    }

    private void assertWorks() {
        redis.faults().end();
        try (Jedis client = connect()) {
            assertThat(client.set("a", "1")).isEqualTo("OK");
        }
    }

    @Test
    void connectionsAreRefusedAndThenNot() {
        jedis.ping();
        redis.faults().refuseConnections();
        assertThat(jedis.ping()).isEqualTo("PONG");
        assertThatThrownBy(() -> new Socket(redis.host(), redis.port()).close()).isInstanceOf(ConnectException.class);
        assertWorks();
    }

    @Test
    void connectionsAreCut() {
        jedis.ping();
        redis.faults().cutConnections();
        assertThatThrownBy(jedis::ping).isInstanceOf(JedisConnectionException.class);
        assertWorks();
    }

    @Test
    void aDelayedReplyComesAfterTheTimeOutOfAClient() {
        jedis.ping();
        jedis.getConnection().setSoTimeout(50);
        redis.faults().delayReplies(Duration.ofMinutes(1));
        assertThatThrownBy(() -> jedis.get("slow")).hasMessageContaining("timed out");
        await(() -> redis.commands().equals(List.of("GET slow")));
        assertWorks();
    }

    @Test
    void aDelayedCommandRunsOnce() {
        redis.faults().delayReplies(Duration.ofMillis(10));
        assertThat(jedis.incr("counter")).isOne();
        assertThat(jedis.incr("counter")).isEqualTo(2);
        assertThat(redis.commands()).containsExactly("INCR counter", "INCR counter");
    }

    @Test
    void loadingRefusesWhatNeedsTheData() {
        redis.faults().answerLoading();
        assertThatThrownBy(() -> jedis.get("a")).hasMessageStartingWith("LOADING");
        assertThat(jedis.info("persistence")).contains("\nloading:1");
        assertWorks();
    }

    @Test
    void outOfMemoryRefusesWhatMayNeedMore() {
        redis.faults().answerOutOfMemory();
        assertThatThrownBy(() -> jedis.set("a", "1")).hasMessageStartingWith("OOM");
        assertThat(jedis.get("a")).isNull();
        assertThat(jedis.del("a")).isZero();
        assertWorks();
    }

    @Test
    void aFaultCanBeLimitedToACommandAKeyAndACount() {
        redis.faults().onCommand("GET").onKey("a").times(1).answerError("TRYAGAIN later");
        jedis.set("a", "1");
        assertThat(jedis.get("b")).isNull();
        assertThatThrownBy(() -> jedis.get("a")).hasMessage("TRYAGAIN later");
        assertThat(jedis.get("a")).isEqualTo("1");
        assertThatThrownBy(() -> redis.faults().onCommand("GET a")).hasMessageContaining("no command");
    }

    @Test
    void oneSubcommandCutsTheConnection() {
        redis.faults().onCommand("CONFIG GET").cutConnection();
        jedis.configResetStat();
        assertThatThrownBy(() -> jedis.configGet("hz")).hasMessageContaining("end of stream");
    }

    @Test
    void oneKeyIsDelayedUntilTheFaultsEnd() {
        redis.faults().onKey("slow").delayReplies(Duration.ofHours(1));
        jedis.incr("fast");
        CompletableFuture<Long> reply = CompletableFuture.supplyAsync(() -> jedis.incr("slow"));
        await(() -> redis.commands().contains("INCR slow"));
        assertThat(redis.call("GET", "slow")).isNull();
        redis.faults().end();
        assertThat(reply.join()).isOne();
    }
}
