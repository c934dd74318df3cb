package readis.server.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// The production clock and source of randomness.
class SystemPortsTest {

    private final Instant now = Instant.parse("2025-01-01T00:00:00.001002Z");
    private final SystemTime time = new SystemTime(InstantSource.fixed(now));

    @Test
    void theWallClockIsTheOneThatWasGiven() {
        assertThat(time.instant()).isEqualTo(now);
        assertThat(time.millis()).isEqualTo(now.toEpochMilli());
    }

    @Test
    @Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void aSleepOutlastsAnEarlyWakeUp() {
        long start = System.nanoTime();
        LockSupport.unpark(Thread.currentThread());

        time.sleep(5_000_000);

        assertThat(System.nanoTime() - start).as("the nanoseconds that have passed").isGreaterThanOrEqualTo(5_000_000);
    }

    @Test
    void twoServersDrawDifferentNumbers() {
        RandomGenerator one = SystemRandom.open();

        assertThat(List.of(one.nextLong(), one.nextLong(), SystemRandom.open().nextLong())).doesNotHaveDuplicates();
    }
}
