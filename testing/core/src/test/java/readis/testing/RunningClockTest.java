package readis.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import readis.build.NeedsLua;
import readis.protocol.command.Gate;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.params.SetParams;

/// Jumps to exactly a deadline. Each is tried many times, because a millisecond often ends by itself in between. There is no
/// replica for the same reason.
class RunningClockTest {

    private static final int TRIES = 100;
    private static final Duration TTL = Duration.ofSeconds(60);

    private final TestRedis redis = TestRedis.start();
    private final Clock clock = redis.clock();

    @AfterEach
    void stop() {
        redis.close();
    }

    private void assertExpires(String key, Runnable jump) {
        for (int i = 0; i < TRIES; i++) {
            long deadline = clock.millis() + TTL.toMillis();
            redis.call("SET", key, "v", "PX", TTL.toMillis());
            jump.run();
            assertThat(clock.millis()).isGreaterThan(deadline);
            assertThat(redis.call("GET", key)).isNull();
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 1, 500_000, 1_000_000, 30_000_000_000L})
    void theKeyAndTheApplicationAgreeAfterJumpsThatSumToTheTtl(long firstNanos) {
        assertExpires("k", () -> {
            redis.advance(Duration.ofNanos(firstNanos));
            redis.advance(TTL.minusNanos(firstNanos));
        });
    }

    @Test
    void theyAgreeAfterAJumpToTheDeadline() {
        assertExpires("k", () -> redis.setTime(deadlineOf("k")));
        assertExpires("k", () -> redis.advance(Duration.between(clock.instant(), deadlineOf("k"))));
    }

    private Instant deadlineOf(String key) {
        return Instant.ofEpochMilli((Long) redis.call("PEXPIRETIME", key));
    }

    @Test
    void theyAgreeDuringConcurrentJumps() {
        IntStream.range(0, 3).<Runnable>mapToObj(i -> () -> assertExpires("k" + i, () -> redis.advance(TTL)))
                .map(task -> CompletableFuture.runAsync(task, Thread::startVirtualThread)).toList()
                .forEach(CompletableFuture::join);
    }

    @Test
    void theyAgreeDuringAPause() {
        assertExpires("k", () -> {
            redis.call("CLIENT", "PAUSE", TTL.multipliedBy(2).toMillis(), "WRITE");
            redis.advance(TTL);
            redis.call("CLIENT", "UNPAUSE");
        });
    }

    @Test
    void theKeyOfAClientExpiresToo() {
        try (Jedis jedis = new Jedis(redis.host(), redis.port())) {
            for (int i = 0; i < TRIES; i++) {
                jedis.set("k", "v", SetParams.setParams().px(TTL.toMillis()));
                redis.advance(TTL);
                assertThat(jedis.dbSize()).isZero();
            }
        }
    }

    /// TIME may report a later millisecond than the one in which the request arrived. A slow gate makes that the rule.
    @Test
    @NeedsLua
    void theKeyOfAScriptThatReadsTheTimeExpiresToo() {
        String script = """
                local time = redis.call('TIME')
                redis.call('SET', 'k', 'v', 'PXAT', time[1] * 1000 + math.floor(time[2] / 1000) + ARGV[1])
                """;
        redis.faults().interceptor().add((_, _, request) -> {
            LockSupport.parkNanos(request.name().equalsIgnoreCase("eval") ? 1_000_000 : 0);
            return Gate.Verdict.PASS;
        });
        try (Jedis jedis = new Jedis(redis.host(), redis.port())) {
            for (int i = 0; i < TRIES; i++) {
                jedis.eval(script, 0, String.valueOf(TTL.toMillis()));
                redis.advance(TTL);
                assertThat(jedis.dbSize()).isZero();
            }
        }
    }

    /// Without a server, whose round trip on a busy machine would end the millisecond by itself.
    @Test
    void overshootEndsTheMillisecondThatACommandHasRead() {
        TestClock running = new TestClock(Instant::now);
        for (int i = 0; i < TRIES; i++) {
            long read = running.forServers.instant().toEpochMilli();
            running.overshoot();
            assertThat(running.millis()).isGreaterThan(read);
        }
    }

    /// As in a test that mocks `Instant.now()`.
    @Test
    @Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void aJumpReturnsAlthoughTheSystemClockHasStopped() {
        Instant newYear = Instant.parse("2024-01-01T00:00:00Z");
        TestClock stopped = new TestClock(() -> newYear);
        stopped.noteUse();
        stopped.advance(TTL);
        stopped.overshoot();
        assertThat(stopped.instant()).isEqualTo(newYear.plus(TTL));
    }

    @Test
    void aDeadlineWithoutAKeyPassesToo() {
        for (int i = 0; i < TRIES; i++) {
            long deadline = clock.millis() + TTL.toMillis();
            redis.advance(TTL);
            assertThat(clock.millis()).isGreaterThan(deadline);
        }
    }

    @Test
    void theClockGainsOnlyWhatItIsAdvancedBy() {
        for (int i = 0; i < TRIES; i++) {
            redis.call("SET", "k", "v", "PX", 1);
            redis.advance(Duration.ofMillis(1));
        }
        Instant before = Instant.now();
        Instant time = clock.instant();
        assertThat(time.minusMillis(TRIES)).isBetween(before, Instant.now());
    }

    /// The remedy of `docs/manual/testing.md` for an application that computes its deadlines from the system clock.
    @Test
    void afterAReturnToTheSystemTimeItsDeadlinesHoldAgain() {
        long deadline = Instant.now().plus(Duration.ofHours(1)).toEpochMilli();
        redis.call("SET", "beforeAdvance", "v", "PXAT", deadline);
        redis.advance(Duration.ofHours(2));
        redis.call("SET", "afterAdvance", "v", "PXAT", deadline);
        assertThat(redis.call("EXISTS", "afterAdvance")).isEqualTo(0L);
        redis.setTime(Instant.now());
        redis.call("SET", "afterReturn", "v", "PXAT", deadline);
        assertThat(redis.call("KEYS", "*")).isEqualTo(List.of("afterReturn"));
    }

    /// Waiting would take 100 s, and the clock would run on meanwhile.
    @Test
    void jumpsWithoutAUseInBetweenDoNotWait() {
        TestClock alone = new TestClock(Instant::now);
        Instant end = alone.forApplications.instant().plusSeconds(60);
        for (int i = 0; i < 100_000; i++) {
            alone.advance(Duration.ZERO);
            alone.overshoot();
            assertThat(alone.instant().isBefore(end)).isTrue();
        }
    }
}
