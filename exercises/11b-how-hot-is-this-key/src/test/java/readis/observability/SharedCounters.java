package readis.observability;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.SplittableRandom;
import java.util.stream.IntStream;
import net.jqwik.api.Example;
import readis.kit.Heap;

/// What makes the class a sketch. Tasks 1 to 4 each inherit these tests, because an exact map would pass their others.
abstract class SharedCounters {

    @Example
    void aFullSketchOverestimates() {
        AskedKeys keys = new AskedKeys(4, 64);
        for (int key = 0; key < 5000; key++) {
            keys.ask(key, 1);
        }
        assertThat(keys.estimate(-1)).as("a new key, after 5000 others have shared 4 rows of 64 counters").isPositive();
    }

    @Example
    void thereAreNoMoreEstimatesThanCounters() {
        AskedKeys keys = new AskedKeys(1, 8);
        IntStream.range(0, 100).forEach(key -> keys.ask(key, key));
        assertThat(IntStream.range(0, 100).mapToDouble(keys::estimate).distinct().count())
                .as("different estimates from one row of 8 counters").isLessThanOrEqualTo(8);
    }

    @Example
    void memoryDoesNotGrowWithTheKeys() {
        long growth = Heap.growth(new CountMinSketch(4, 1024), sketch ->
                new SplittableRandom(1).longs(300_000).forEach(sketch::count));
        assertThat(growth).as("bytes added by counting 300,000 keys").isLessThan(2_000_000);
    }
}
