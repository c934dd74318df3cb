package readis.observability;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import readis.kit.Task;

/// No key is underestimated, however many keys share a counter.
@Task(1)
class NeverTooLittleProperties extends SharedCounters {

    private static final int KEYS = 30;

    @Example
    void aKeyThatSharesNothingIsCountedExactly() {
        AskedKeys keys = new AskedKeys(4, 1024);
        keys.ask(1, 3);
        assertThat(keys.estimate(1)).isEqualTo(3);
        assertThat(keys.estimate(2)).as("a key that nobody has asked for").isZero();
        keys.ask(1, 70_000);
        assertThat(keys.estimate(1)).isEqualTo(70_003);
    }

    @Property
    void noKeyIsCountedTooLittle(@ForAll @Size(max = 100) List<@IntRange(max = KEYS) Integer> asked,
            @ForAll @IntRange(min = 1, max = 4) int rows) {
        AskedKeys keys = new AskedKeys(rows, 8);
        asked.forEach(key -> keys.ask(key, 1));
        for (int key = 0; key <= KEYS; key++) {
            assertThat(keys.estimate(key)).as("key %d", key).isBetween(keys.exact(key), (double) asked.size());
        }
    }
}
