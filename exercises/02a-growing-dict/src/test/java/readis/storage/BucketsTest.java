package readis.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import readis.kit.Task;
import readis.kit.ValueText;
import readis.protocol.Bytes;

/// Tasks 1 and 2. These tests pass before `rehash` is written.
class BucketsTest {

    /// Two keys with the same hash: whatever the table's size, they share a bucket.
    private static final List<Bytes> TWINS = SameHash.PAIR.stream().map(number -> Bytes.of("k" + number)).toList();

    private final Dict<String> dict = new Dict<>(SameHash.HASHING);

    @Test
    @Task(1)
    void findsWhatWasPut() {
        put("a", "1");
        put("b", "2");
        assertThat(find("a")).isEqualTo("1");
        assertThat(find("b")).isEqualTo("2");
    }

    @Test
    @Task(1)
    void findsNothingWhereNothingIs() {
        put("a", "1");
        assertThat(dict.find(Bytes.of("b"))).isEmpty();
        assertThat(dict.contains(Bytes.of("c"))).isFalse();
    }

    @Test
    @Task(1)
    void aKeyThatIsThereGetsTheNewValue() {
        put("a", "1");
        assertThat(dict.put(Bytes.of("a"), "2")).as("new").isFalse();
        assertThat(find("a")).isEqualTo("2");
        assertThat(dict.size()).isEqualTo(1);
    }

    @Test
    @Task(1)
    void keysWithTheSameHashAreTwoKeys() {
        dict.put(TWINS.getFirst(), "one");
        assertThat(dict.find(TWINS.getLast())).as("a key that only has the same hash").isEmpty();
        dict.put(TWINS.getLast(), "other");
        assertThat(dict.find(TWINS.getFirst())).contains("one");
        assertThat(dict.find(TWINS.getLast())).contains("other");
    }

    @Test
    @Task(2)
    void whatWasTakenOutIsGone() {
        put("a", "1");
        assertThat(dict.remove(Bytes.of("a"))).contains("1");
        assertThat(dict.find(Bytes.of("a"))).isEmpty();
        assertThat(dict.size()).isZero();
        assertThat(dict.remove(Bytes.of("a"))).isEmpty();
    }

    @Test
    @Task(2)
    void theOthersStayWhenTheFirstOfTheChainLeaves() {
        TWINS.forEach(key -> dict.put(key, key.toString()));
        dict.remove(TWINS.getLast());
        assertThat(dict.find(TWINS.getLast())).isEmpty();
        assertThat(dict.find(TWINS.getFirst())).contains(TWINS.getFirst().toString());
    }

    @Test
    @Task(2)
    void theOthersStayWhenTheLastOfTheChainLeaves() {
        TWINS.forEach(key -> dict.put(key, key.toString()));
        dict.remove(TWINS.getFirst());
        assertThat(dict.find(TWINS.getFirst())).isEmpty();
        assertThat(dict.find(TWINS.getLast())).contains(TWINS.getLast().toString());
    }

    @Test
    @Task(2)
    void takingOutAKeyThatOnlyHasTheSameHashTakesNothing() {
        dict.put(TWINS.getFirst(), "one");
        assertThat(dict.remove(TWINS.getLast())).isEmpty();
        assertThat(dict.find(TWINS.getFirst())).contains("one");
    }

    private void put(String key, String value) {
        dict.put(Bytes.of(key), value);
    }

    private String find(String key) {
        return dict.find(Bytes.of(key)).orElse("(nothing)");
    }

    @Test
    @Task(1)
    void aLookupWalksOnlyItsOwnChain() throws ReflectiveOperationException {
        misplace("a");
        assertThat(dict.find(Bytes.of("a"))).as("a key that the test has moved to another bucket").isEmpty();
    }

    @Test
    @Task(2)
    void aRemovalWalksOnlyItsOwnChain() throws ReflectiveOperationException {
        misplace("a");
        assertThat(dict.remove(Bytes.of("a"))).as("a key that the test has moved to another bucket").isEmpty();
    }

    /// Only a search of the whole table, which is O(n), still finds the key.
    private void misplace(String key) throws ReflectiveOperationException {
        put(key, "1");
        Collections.rotate(Arrays.asList(DictInternals.table(dict)), 1);
    }

    @Test
    @Task(1)
    void everyEntryOfAChainIsFound() {
        for (int bucket = 0; bucket < 4; bucket++) {
            List<Bytes> chain = DictInternals.keysIn(bucket, 4, 4);
            fillWith(chain);
            for (Bytes key : chain) {
                assertThat(dict.find(key)).as("%s, of the chain %s", key, chain).contains(key.toString());
            }
        }
    }

    @Test
    @Task(2)
    void theOthersStayWhereverTheEntryWas() {
        for (int bucket = 0; bucket < 4; bucket++) {
            List<Bytes> chain = DictInternals.keysIn(bucket, 4, 4);
            for (Bytes removed : chain) {
                fillWith(chain);
                assertThat(dict.remove(removed)).as("removing %s from %s", removed, chain).contains(removed.toString());
                assertThat(dict.remove(removed)).as("removing %s again", removed).isEmpty();
                assertThat(chain).filteredOn(key -> !dict.contains(key)).as("the missing keys of %s", chain)
                        .containsExactly(removed);
                assertThat(dict.size()).as("the size").isEqualTo(3);
            }
        }
    }

    @Test
    @Task(1)
    void aLookupUsesOnlyTheTableThatItIsGiven() throws Throwable {
        Optional<Method> entryIn = DictInternals.bucketMethod("entryIn", Dict.Entry.class);
        Bytes key = beginRehash().getLast();
        Optional<Dict.Entry<String>[]> newTable = DictInternals.newTable(dict, 8);
        if (entryIn.isPresent() && newTable.isPresent()) {
            assertThat(call(entryIn.get(), DictInternals.table(dict), key)).as("a new key, in the old table").isNull();
            assertThat(call(entryIn.get(), newTable.get(), key)).as("a new key, in the new table").isNotNull();
            Collections.rotate(Arrays.asList(newTable.get()), 1);
            assertThat(dict.own(key))
                    .withFailMessage("%s was found, although the test has moved it to another bucket", key).isSameAs(key);
        }
    }

    @Test
    @Task(2)
    void aRemovalUsesOnlyTheTableThatItIsGiven() throws Throwable {
        Optional<Method> unlink = DictInternals.bucketMethod("unlink", Optional.class);
        List<Bytes> keys = beginRehash();
        Optional<Dict.Entry<String>[]> newTable = DictInternals.newTable(dict, 8);
        if (unlink.isPresent() && newTable.isPresent()) {
            call(unlink.get(), DictInternals.table(dict), keys.getLast());
            call(unlink.get(), newTable.get(), keys.getFirst());
            assertThat(dict.figures()).as("the keys in each table, after unlinking two keys from the wrong tables")
                    .extracting(TableFigures::keys).containsExactly(4L, 1L);
            call(unlink.get(), newTable.get(), keys.getLast());
            call(unlink.get(), DictInternals.table(dict), keys.getFirst());
            assertThat(dict.figures()).as("the keys in each table, after unlinking one from each")
                    .extracting(TableFigures::keys).containsExactly(3L, 0L);
        }
    }

    /// Returns five keys. The last starts a rehash and goes into bucket 7, which only the new table has.
    private List<Bytes> beginRehash() {
        List<Bytes> keys = DictInternals.keysIn(7, 8, 5);
        fillWith(keys);
        return keys;
    }

    private Object call(Method method, Dict.Entry<String>[] table, Bytes key) throws Throwable {
        method.setAccessible(true);
        try {
            return method.invoke(dict, table, key, DictInternals.hash(key));
        } catch (InvocationTargetException failed) {
            throw failed.getCause();
        }
    }

    private void fillWith(List<Bytes> keys) {
        dict.clear();
        keys.forEach(key -> dict.put(key, key.toString()));
    }

    @Test
    @Task(1)
    void keysAreFoundInALargeTableAndInALongChain() {
        for (Bytes key : fillLargeTable()) {
            assertThat(dict.find(key)).as("%s", key).contains(key.toString());
        }
    }

    @Test
    @Task(2)
    void keysAreRemovedFromALargeTableAndFromALongChain() {
        List<Bytes> keys = fillLargeTable();
        // The first key ends the chain. A table that is an eighth full does not shrink, which would need task 3.
        for (Bytes key : keys.subList(0, 400)) {
            assertThat(dict.remove(key)).as("removing %s", key).contains(key.toString());
        }
        assertThat(keys).filteredOn(dict::contains).as("the remaining keys").isEqualTo(keys.subList(400, 500));
    }

    /// Fills 512 buckets with 500 keys, of which the first 300 share a bucket.
    private List<Bytes> fillLargeTable() {
        List<Bytes> keys = new ArrayList<>(DictInternals.keysIn(511, 512, 300));
        IntStream.range(0, 200).forEach(number -> keys.add(Bytes.of("other" + number)));
        dict.expect(512);
        keys.forEach(key -> dict.put(key, key.toString()));
        return keys;
    }

    @Test
    @Task(1)
    void aLookupComparesEveryByte() throws ReflectiveOperationException {
        for (Bytes key : putBehindSimilarKeys()) {
            assertThat(dict.find(key)).as("%s, among similar keys with the same hash", ValueText.of(key)).contains("wanted");
        }
    }

    @Test
    @Task(2)
    void aRemovalComparesEveryByte() throws ReflectiveOperationException {
        for (Bytes key : putBehindSimilarKeys()) {
            assertThat(dict.remove(key)).as("%s, among similar keys with the same hash", ValueText.of(key))
                    .contains("wanted");
        }
    }

    /// Real collisions of similar keys are too rare to search for, so the test forges their entries.
    private List<Bytes> putBehindSimilarKeys() throws ReflectiveOperationException {
        String text = "a\u00ff" + "x".repeat(100) + "\0z";
        List<Bytes> keys = List.of(Bytes.ofLatin1(text), Bytes.EMPTY);
        keys.forEach(key -> dict.put(key, "wanted"));
        Dict.Entry<String>[] table = DictInternals.table(dict);
        for (Bytes key : keys) {
            int hash = DictInternals.hash(key);
            for (String similar : List.of(text + " ", "a", text.replace('a', 'A'), text.replace('z', 'y'),
                    text.replace('\u00ff', '\u00fe'))) {
                int bucket = Math.floorMod(hash, table.length);
                table[bucket] = new Dict.Entry<>(Bytes.ofLatin1(similar).toArray(), hash, "similar", table[bucket]);
            }
        }
        return keys;
    }
}
