package readis.observability;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tuple;
import net.jqwik.api.statistics.Statistics;
import readis.laws.Law;
import readis.protocol.Bytes;

/// Law OBS-3: the sketch against exact counts. Keys are numbers, and some stand for several sampled requests.
class HotKeySketchProperties {

    private static final int BUCKETS = 2;
    private static final int KEYS = 40;
    private static final int DECAY = -1;
    private static final double ROUNDING = 1e-9;

    @Property(tries = 500)
    @Law("OBS-3")
    void theErrorIsBounded(@ForAll("steps") List<Integer> steps) {
        HotKeySketch sketch = new HotKeySketch(BUCKETS);
        Map<Integer, Double> exact = new HashMap<>();
        for (int key : steps) {
            if (key == DECAY) {
                sketch.fade(0.5);
                exact.replaceAll((_, count) -> count * 0.5);
            } else {
                int requests = 1 + key % 3;
                sketch.count(0, Bytes.of(key), hash(key), requests);
                exact.merge(key, (double) requests, Double::sum);
            }
        }
        Map<Bytes, Double> estimates = sketch.hottest(KEYS).stream()
                .collect(Collectors.toMap(HotKeySketch.HotKey::key, HotKeySketch.HotKey::count));
        exact.forEach((key, count) -> assertThat(estimates.getOrDefault(Bytes.of(key), 0.0)).as("key %d", key)
                .isBetween(count - inBucketOf(key, exact) / 5 - ROUNDING, count + ROUNDING));
        Statistics.label("more keys than counters").collect(exact.size() > BUCKETS * HotKeySketch.PLACES)
                .coverage(seen -> seen.check(true).percentage(share -> share > 20));
    }

    private static double inBucketOf(int key, Map<Integer, Double> exact) {
        return exact.keySet().stream().filter(other -> bucket(other) == bucket(key)).mapToDouble(exact::get).sum();
    }

    private static long bucket(int key) {
        return hash(key) / HotKeySketch.PLACES % BUCKETS;
    }

    private static long hash(int key) {
        return (key + 1L) * 7919;
    }

    @Provide
    static Arbitrary<List<Integer>> steps() {
        return Arbitraries.frequencyOf(
                Tuple.of(20, Arbitraries.integers().between(0, KEYS - 1)),
                Tuple.of(20, Arbitraries.integers().between(0, 3)),
                Tuple.of(1, Arbitraries.just(DECAY))).list().ofMaxSize(300);
    }

    /// With a stopped clock and so few keys, nothing decays and no bucket overflows, so the model is an exact count.
    /// Here the step that decays the sketch is a RESET.
    @Property(tries = 100)
    void hotkeysListsTheMostRequestedKeysSinceItsReset(@ForAll("steps") List<Integer> steps, @ForAll boolean isCounted) {
        ObservedCommands commands = new ObservedCommands();
        commands.set("hotkeys-tracking", "yes");
        Map<Integer, Integer> requests = new HashMap<>();
        for (int key : steps) {
            if (key == DECAY) {
                commands.ask("HOTKEYS RESET");
                requests.clear();
            } else {
                commands.session.select(key % 2);
                commands.observe("get k" + key / 2, 1);
                requests.merge(key, 1, Integer::sum);
            }
        }
        int all = requests.values().stream().mapToInt(Integer::intValue).sum();
        Map<String, Integer> rows = new HashMap<>();
        requests.forEach((key, times) -> rows.put("{key=k%s database=%s requests-per-second=%s.0 percent=%s}"
                .formatted(key / 2, key % 2, times, Math.round(1000.0 * times / all) / 10.0), times));
        int limit = isCounted ? 3 : 10;

        // Keys with equal counts may come in any order.
        assertThat(commands.items(isCounted ? "hotkeys count 3" : "HOTKEYS")).doesNotHaveDuplicates().map(rows::get)
                .isEqualTo(rows.values().stream().sorted(Comparator.reverseOrder()).limit(limit).toList());
        Statistics.label("cut off").collect(rows.size() > limit).coverage(seen -> seen.check(true).count(n -> n > 3));
    }
}
