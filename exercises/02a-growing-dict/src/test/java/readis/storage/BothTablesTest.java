package readis.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import readis.kit.Task;
import readis.protocol.Bytes;

/// Task 4: every key is found at every stage of a rehash. Unlike `find`, `own` looks a key up without moving a bucket.
@Task(4)
class BothTablesTest {

    private final Dict<String> dict = new Dict<>(SameHash.HASHING);
    private final List<Bytes> keys = new ArrayList<>();

    @Test
    void everyKeyIsFoundWhileTheDictGrowsAndShrinks() {
        for (int number = 0; number < 200; number++) {
            put(Bytes.of(number));
        }
        while (!keys.isEmpty()) {
            dict.remove(keys.removeLast());
            assertEveryKeyIsFound();
        }
    }

    /// The fifth key begins a rehash, and goes into the new table.
    @Test
    void keysWithTheSameHashMayBeInDifferentTables() {
        Stream.of("k" + SameHash.PAIR.getFirst(), "a", "b", "c", "k" + SameHash.PAIR.getLast()).map(Bytes::of)
                .forEach(this::put);
    }

    private void put(Bytes key) {
        keys.add(key);
        dict.put(key, "");
        assertEveryKeyIsFound();
    }

    /// `own` returns its argument itself only for a key that it does not find.
    private void assertEveryKeyIsFound() {
        for (Bytes key : keys) {
            assertThat(dict.own(key))
                    .withFailMessage("%s was not found, among %s keys in %s buckets", key, dict.size(), dict.buckets())
                    .isEqualTo(key).isNotSameAs(key);
        }
    }
}
