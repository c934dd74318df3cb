package readis.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static readis.build.Await.await;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.lifecycle.AfterContainer;

/// A frozen clock against a model of the time and of one key's deadline.
class ClockMachineProperties {

    private static final TestRedis REDIS = TestRedis.builder().replicas(1).start();
    private static final Instant START = Instant.parse("2001-02-03T04:05:06Z");

    enum Action { ADVANCE, SET_TIME, WRITE }

    record Step(Action action, int millis) {
    }

    @AfterContainer
    static void stop() {
        REDIS.close();
    }

    @Property(tries = 30)
    void keysExpireExactlyByTheFrozenClock(@ForAll("steps") List<Step> steps) {
        REDIS.reset();
        REDIS.freezeTime();
        REDIS.setTime(START);
        long now = 0;
        long deadline = -1;
        for (Step step : steps) {
            switch (step.action()) {
                case ADVANCE -> {
                    REDIS.advance(Duration.ofMillis(step.millis()));
                    now += step.millis();
                }
                case SET_TIME -> {
                    REDIS.setTime(START.plusMillis(step.millis()));
                    now = step.millis();
                }
                case WRITE -> {
                    REDIS.call("SET", "k", "v", "PX", step.millis());
                    deadline = now + step.millis();
                }
            }
            deadline = now > deadline ? -1 : deadline;
            assertThat(REDIS.clock().instant()).isEqualTo(START.plusMillis(now));
            assertThat(REDIS.replicas().getFirst().call("DBSIZE")).as("DBSIZE on the replica")
                    .isEqualTo(deadline < 0 ? 0L : 1L);
            assertThat(REDIS.call("PTTL", "k")).as("PTTL k").isEqualTo(deadline < 0 ? -2 : deadline - now);
        }
    }

    @Example
    void anUnfrozenClockRunsOnFromItsTime() {
        REDIS.freezeTime();
        REDIS.setTime(START);
        REDIS.unfreezeTime();
        await(() -> REDIS.clock().instant().isAfter(START));
        assertThat(REDIS.clock().instant()).isBefore(START.plusSeconds(3600));
    }

    @Example
    void everyCallReturnsAnEqualClock() {
        assertThat(REDIS.clock()).isEqualTo(REDIS.replicas().getFirst().clock());
    }

    @Provide
    static Arbitrary<List<Step>> steps() {
        return Combinators.combine(Arbitraries.of(Action.class), Arbitraries.integers().between(1, 4)).as(Step::new)
                .list().ofMaxSize(10);
    }
}
