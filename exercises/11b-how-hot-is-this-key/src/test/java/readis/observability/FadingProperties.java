package readis.observability;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import readis.kit.Task;

/// Decay applies to every counter, without rounding.
@Task(4)
class FadingProperties extends SharedCounters {

    private static final int KEYS = 12;
    private static final double ROUNDING = 1e-3;

    @Example
    void aSingleRequestHalvesAsWell() {
        AskedKeys keys = new AskedKeys(4, 1024);
        keys.ask(1, 1);
        keys.fade(0.5);
        assertThat(keys.estimate(1)).isCloseTo(0.5, within(ROUNDING));
        keys.ask(1, 1);
        assertThat(keys.estimate(1)).isCloseTo(1.5, within(ROUNDING));
    }

    @Example
    void fiveMinutesOfSmallStepsAddUp() {
        AskedKeys keys = new AskedKeys(4, 64);
        keys.ask(1, 1);
        IntStream.range(0, 3000).forEach(_ -> keys.fade(0.998));
        assertThat(keys.estimate(1)).as("one access, after 3000 fades by 0.998")
                .isCloseTo(keys.exact(1), withinPercentage(1));
    }

    /// After a fade, a key's counters can differ by less than one.
    @Example
    void noKeyIsUnderestimatedBetweenFades() {
        AskedKeys keys = new AskedKeys(3, 8);
        SplittableRandom random = new SplittableRandom(1);
        for (int fades = 0; fades < 3000; fades++) {
            random.ints(3, 0, KEYS + 1).forEach(key -> keys.ask(key, 1));
            for (int key = 0; key <= KEYS; key++) {
                assertThat(keys.estimate(key)).as("key %d, after %d fades with accesses in between", key, fades)
                        .isFinite().isGreaterThan(keys.exact(key) - ROUNDING);
            }
            keys.fade(0.75);
        }
    }

    @Property
    void everyEstimateFades(@ForAll @Size(max = 60) List<@IntRange(max = KEYS) Integer> asked) {
        AskedKeys keys = new AskedKeys(3, 4);
        asked.forEach(key -> keys.ask(key, 1));
        double[] before = IntStream.rangeClosed(0, KEYS).mapToDouble(keys::estimate).toArray();
        keys.fade(0.75);
        for (int key = 0; key <= KEYS; key++) {
            assertThat(keys.estimate(key)).as("key %d", key).isCloseTo(before[key] * 0.75, within(ROUNDING));
        }
    }
}
