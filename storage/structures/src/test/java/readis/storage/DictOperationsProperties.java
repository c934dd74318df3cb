package readis.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Field;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.GenerationMode;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tuple;
import net.jqwik.api.statistics.Statistics;
import net.jqwik.api.statistics.StatisticsReport;
import readis.laws.Law;
import readis.protocol.Bytes;
import readis.seed.Seed;

/// Every operation of a dict, on runs of keys that are long enough to grow, shrink, empty and refill it during a rehash.
@StatisticsReport(onFailureOnly = true)
class DictOperationsProperties {

    private static final int MAX_EMPTY_BUCKETS = 10;
    /// Counting the occupied buckets of a larger table after each operation would take too long.
    private static final int MAX_COUNTED_BUCKETS = 128;
    private static final List<String> ON_KEYS = List.of("put", "remove", "find", "exchange", "contains", "own");

    /// An operation on each of `count` keys from `first` on, or one operation on the whole dict.
    private record Run(String operation, int first, int count) {

        List<Bytes> keys() {
            return IntStream.range(first, first + count).mapToObj(DictOperationsProperties::key).toList();
        }

        @Override
        public String toString() {
            if (ON_KEYS.contains(operation)) {
                return operation + " " + key(first) + (count == 1 ? "" : " to " + key(first + count - 1));
            }
            return operation.matches("rehash|expect") ? operation + " " + count : operation;
        }
    }

    @Property(tries = 400)
    @Law("STO-1")
    void everyOperationAgreesWithAMap(@ForAll("allRuns") List<Run> runs) {
        Dict<Integer> dict = new Dict<>(SameHash.HASHING);
        Map<Bytes, Integer> map = new HashMap<>();
        for (int step = 0; step < runs.size(); step++) {
            Run run = runs.get(step);
            Statistics.label("a run begins during a rehash").collect(dict.isRehashing())
                    .coverage(coverage -> coverage.check(true).percentage(share -> share > 3));
            switch (run.operation()) {
                case "rehash" -> dict.rehash(run.count());
                case "expect" -> dict.expect(run.count());
                case "clear" -> {
                    dict.clear();
                    map.clear();
                }
                case "copy" -> dict = independentCopy(dict, map.keySet());
                case "randomKey" -> assertThat(dict.randomKey(Seed.random()).filter(map::containsKey).isEmpty())
                        .withFailMessage("randomKey returned none of the %s keys", map.size()).isEqualTo(map.isEmpty());
                default -> compare(run, step, dict, map);
            }
            assertThat(dict.size()).as("the size after %s", run).isEqualTo(map.size());
            assertThat(entries(dict)).as("the entries after %s", run).isEqualTo(map);
        }
    }

    /// Overwrites and removes the keys of the original, which must not affect the copy.
    private static Dict<Integer> independentCopy(Dict<Integer> original, Set<Bytes> keys) {
        Dict<Integer> copy = original.copy();
        assertThat(entries(original.copy(_ -> -1)).values()).as("a copy that maps all values to -1").isSubsetOf(-1);
        keys.forEach(key -> original.put(key, -1));
        keys.forEach(original::remove);
        return copy;
    }

    private static void compare(Run run, int value, Dict<Integer> dict, Map<Bytes, Integer> map) {
        for (Bytes key : run.keys()) {
            Object expected = switch (run.operation()) {
                case "put" -> map.put(key, value) == null;
                case "exchange" -> Objects.requireNonNullElse(map.put(key, value), value);
                case "remove" -> Optional.ofNullable(map.remove(key));
                case "find" -> Optional.ofNullable(map.get(key));
                case "contains" -> map.containsKey(key);
                default -> key;
            };
            assertThat(apply(run, key, value, dict)).as("the result of %s %s", run.operation(), key).isEqualTo(expected);
        }
    }

    private static Object apply(Run run, Bytes key, int value, Dict<Integer> dict) {
        return switch (run.operation()) {
            case "put" -> dict.put(key, value);
            case "exchange" -> dict.exchange(key, value);
            case "remove" -> dict.remove(key);
            case "find" -> dict.find(key);
            case "contains" -> dict.contains(key);
            default -> dict.own(key);
        };
    }

    private static Map<Bytes, Integer> entries(Dict<Integer> dict) {
        Map<Bytes, Integer> entries = new HashMap<>();
        long cursor = 0;
        do {
            cursor = dict.scan(cursor, entries::put);
        } while (cursor != 0);
        return entries;
    }

    @Property(tries = 300)
    @Law("STO-2")
    void everyOperationTakesASmallStep(@ForAll("runsOnKeys") List<Run> runs) {
        checkSteps(runs);
    }

    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("STO-2")
    void aLargeDictTakesEquallySmallSteps(@ForAll("largeRuns") List<Run> runs) {
        checkSteps(runs);
    }

    private static void checkSteps(List<Run> runs) {
        Dict<Integer> dict = new Dict<>(SameHash.HASHING);
        for (Run run : runs) {
            for (Bytes key : run.keys()) {
                Object[] table = (Object[]) read("table", dict);
                int start = position(dict);
                int allowed = allowedBuckets(table, start);
                int occupied = occupiedBuckets(table);
                int size = dict.size();

                apply(run, key, 0, dict);

                int passed = position(dict) - start + (read("table", dict) == table ? 0 : table.length);
                int removed = Math.max(0, size - dict.size());
                int moved = occupied - occupiedBuckets(table) - removed;
                if (passed > allowed || moved > 1) {
                    throw new AssertionError("%s %s rehashed %s of %s buckets, but may move only one, and pass %s in all"
                            .formatted(run.operation(), key, Math.max(passed, moved), table.length, allowed));
                }
            }
        }
    }

    /// A step ends with the first occupied bucket, or after ten empty ones.
    private static int allowedBuckets(Object[] table, int start) {
        for (int i = start; i < table.length && i <= start + MAX_EMPTY_BUCKETS; i++) {
            if (table[i] != null) {
                return i - start + 1;
            }
        }
        return MAX_EMPTY_BUCKETS;
    }

    private static int occupiedBuckets(Object[] table) {
        return table.length > MAX_COUNTED_BUCKETS ? 0 : table.length - Collections.frequency(Arrays.asList(table), null);
    }

    private static int position(Dict<?> dict) {
        return dict.isRehashing() ? (int) read("rehashIndex", dict) : 0;
    }

    /// No method reports the progress of a rehash, so the test reads the dict's fields.
    private static Object read(String name, Dict<?> dict) {
        try {
            Field field = Dict.class.getDeclaredField(name);
            field.setAccessible(true);
            return field.get(dict);
        } catch (ReflectiveOperationException missing) {
            throw new IllegalStateException("Dict must have the field " + name, missing);
        }
    }

    private static Bytes key(int number) {
        return Bytes.of("k" + number);
    }

    private static Arbitrary<Run> runs(Arbitrary<String> operations) {
        Arbitrary<Integer> counts = Arbitraries.of(1, 2, 3, 5, 9, 17, 33, 60, 65, 130);
        return Arbitraries.frequencyOf(
                Tuple.of(3, Combinators.combine(operations, Arbitraries.of(1, 2, 5, 30), counts).as(Run::new)),
                Tuple.of(1, Combinators.combine(operations, Arbitraries.of(SameHash.PAIR), Arbitraries.just(1))
                        .as(Run::new)));
    }

    private static Arbitrary<String> operationsOnKeys() {
        return Arbitraries.oneOf(Arbitraries.of("put", "remove"), Arbitraries.of(ON_KEYS));
    }

    @Provide
    Arbitrary<List<Run>> runsOnKeys() {
        return runs(operationsOnKeys()).list().ofMaxSize(30).withoutEdgeCases();
    }

    @Provide
    Arbitrary<List<Run>> allRuns() {
        Arbitrary<String> onDict = Arbitraries.of("rehash", "expect", "clear", "copy", "randomKey");
        return runs(Arbitraries.frequencyOf(Tuple.of(3, operationsOnKeys()), Tuple.of(1, onDict)))
                .list().ofMaxSize(30).withoutEdgeCases();
    }

    @Provide
    Arbitrary<List<Run>> largeRuns() {
        return Arbitraries.of(600, 5000, 70_000)
                .map(keys -> List.of(new Run("put", 1, keys), new Run("remove", 1, keys), new Run("put", 1, keys / 2)));
    }
}
