package readis.observability;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import readis.kit.Task;

/// A cold key may collide with a hot key in one row, but rarely in all rows.
@Task(2)
class ColdKeysTest extends SharedCounters {

    private static final int HOT = 20;
    private static final int OFTEN = 50;
    private static final int COLD = 200;

    /// With 64 counters per row, about a quarter of the cold keys collide with a hot key in each row.
    @Test
    void fewColdKeysLookHot() {
        AskedKeys keys = new AskedKeys(4, 64);
        for (int key = 0; key < HOT; key++) {
            keys.ask(key, OFTEN);
        }
        for (int key = HOT; key < HOT + COLD; key++) {
            keys.ask(key, 1);
        }
        assertThat(IntStream.range(HOT, HOT + COLD).filter(key -> keys.estimate(key) >= OFTEN).count())
                .as("so many of %d cold keys look hot", COLD).isLessThanOrEqualTo(10);
    }

    /// Expect about 18 such keys, and about 130 if only half of each row is used.
    @Test
    void aWideSketchUsesAllItsCounters() {
        AskedKeys keys = new AskedKeys(4, 65_536);
        IntStream.range(0, 30_000).forEach(key -> keys.ask(key, 1));
        assertThat(IntStream.range(30_000, 31_000).filter(key -> keys.estimate(key) > 0).count())
                .as("of 1000 new keys, those that look accessed after 30,000 others in 4 rows of 65536 counters")
                .isLessThanOrEqualTo(50);
    }
}
