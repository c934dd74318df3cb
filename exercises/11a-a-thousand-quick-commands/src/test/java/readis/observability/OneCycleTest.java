package readis.observability;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import readis.kit.Task;

/// Fast commands that together reach the threshold produce one event.
@Task(1)
class OneCycleTest {

    private final Cycles cycles = new Cycles(10);

    @Test
    void twelveQuickCommandsAreOneEvent() {
        cycles.quick("get", 7);
        cycles.quick("set", 5);
        assertThat(cycles.bursts()).as("before the cycle is over").isEmpty();
        cycles.end();
        assertThat(cycles.bursts()).containsExactly(12L);
    }

    @Test
    void whatTakesLessThanTheThresholdIsNone() {
        cycles.quick("get", 9);
        cycles.end();
        assertThat(cycles.bursts()).isEmpty();
        cycles.quick("get", 10);
        cycles.end();
        assertThat(cycles.bursts()).as("as long as the threshold is long enough").containsExactly(10L);
    }

    @Test
    void eachCycleBeginsAnew() {
        for (int i = 0; i < 5; i++) {
            cycles.quick("get", 6);
            cycles.end();
        }
        assertThat(cycles.bursts()).isEmpty();
        cycles.quick("set", 11);
        cycles.end();
        cycles.end();
        assertThat(cycles.bursts()).as("a cycle without commands adds nothing").containsExactly(11L);
    }

    @Test
    void commandsOfLessThanAMillisecondAddUp() {
        for (int i = 0; i < 12_000; i++) {
            cycles.run("ping", 1);
        }
        cycles.end();
        assertThat(cycles.bursts()).containsExactly(12L);
    }

    @Test
    void theThresholdMayChange() {
        for (int millis : new int[] {10, 5000, 3}) {
            cycles.threshold(millis);
            cycles.end();
            cycles.quick("get", millis - 1);
            cycles.end();
            cycles.quick("get", millis + 1);
            cycles.end();
        }
        assertThat(cycles.bursts()).as("with thresholds of 10, 5000 and 3 ms").containsExactly(11L, 5001L, 4L);
    }
}
