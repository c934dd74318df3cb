package readis.observability;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import readis.kit.Task;

/// Counting a key may raise the estimates of colliding keys, but only up to its own estimate.
@Task(3)
class WarmedKeysProperties extends SharedCounters {

    private static final int KEYS = 12;

    @Property
    void countingAKeyWarmsNoHotterOne(@ForAll @Size(max = 60) List<@IntRange(max = KEYS) Integer> asked) {
        AskedKeys keys = new AskedKeys(3, 4);
        for (int counted : asked) {
            double[] before = IntStream.rangeClosed(0, KEYS).mapToDouble(keys::estimate).toArray();
            keys.ask(counted, 1);
            assertThat(keys.estimate(counted)).as("key %d, after one more access", counted).isEqualTo(before[counted] + 1);
            for (int key = 0; key <= KEYS; key++) {
                assertThat(keys.estimate(key)).as("key %d, after key %d was asked for and has %s", key, counted,
                        keys.estimate(counted)).isBetween(before[key], Math.max(before[key], keys.estimate(counted)));
            }
        }
    }
}
