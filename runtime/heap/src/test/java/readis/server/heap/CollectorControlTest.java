package readis.server.heap;

import static org.assertj.core.api.Assertions.assertThat;
import static readis.build.Await.await;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class CollectorControlTest {

    private final AtomicInteger checks = new AtomicInteger();
    private final CollectorControl control = new CollectorControl(checks::incrementAndGet);

    @Test
    void everyTickChecksTheData() {
        control.tick();
        control.tick();

        assertThat(checks).hasValue(2);
    }

    @Test
    void roundsCheckItTooButAtMostOncePerInterval() {
        await(Duration.ofSeconds(10), () -> "a round checks the data", () -> {
            control.beforeSleep();
            return checks.get() > 0;
        });

        long start = System.nanoTime();
        IntStream.range(0, 100).forEach(_ -> control.beforeSleep());
        long intervals = (System.nanoTime() - start) / OldGeneration.BETWEEN_LOOKS;

        assertThat(checks.longValue()).as("the number of checks").isLessThanOrEqualTo(2 + intervals);
    }
}
