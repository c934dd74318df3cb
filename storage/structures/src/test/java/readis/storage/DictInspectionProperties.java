package readis.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import net.jqwik.api.Example;
import readis.laws.Law;
import readis.protocol.Bytes;

/// What a [Dict] reports about itself, and its copies, at every size from empty through four rehashes.
class DictInspectionProperties {

    private static final int LARGEST = 40;

    private final SipHash hashing = new SipHash(1, 2);

    private Dict<Integer> dictOf(int size) {
        Dict<Integer> dict = new Dict<>(hashing);
        IntStream.range(0, size).forEach(i -> dict.put(key(i), i));
        return dict;
    }

    /// With 4 bytes, an array takes 16; with 5 to 12, it takes 24.
    private static Bytes key(int i) {
        return Bytes.of(i % 2 == 0 ? 1000 + i : 10_000 + i);
    }

    @Example
    @Law("STO-80")
    void theWeightIsThatOfTablesEntriesAndKeys() {
        long itself = dictOf(0).weight() - JavaHeap.references(4) - JavaHeap.references(0);
        for (int size = 0; size <= LARGEST; size++) {
            Dict<Integer> dict = dictOf(size + 1);
            dict.remove(key(size));
            List<TableFigures> tables = dict.figures();
            long arrays = tables.stream().mapToLong(table -> 16 + 4L * table.buckets())
                    .sum() + (tables.size() == 1 ? 16 : 0);

            assertThat(dict.weight()).isEqualTo(itself + arrays + 24L * size + 16L * size + 8L * (size / 2));
            assertThat(tables.stream().mapToLong(TableFigures::keys).sum()).isEqualTo(size);
            dict.clear();
            assertThat(dict.weight()).isEqualTo(dictOf(0).weight());
        }
        assertThat(Dict.entryWeight(5)).isEqualTo(48);
    }

    @Example
    @Law("STO-1")
    void aCopyHasTheSameEntriesAndIsIndependent() {
        for (int size = 0; size <= LARGEST; size++) {
            Dict<Integer> original = dictOf(size);
            Dict<Integer> copy = original.copy();
            Dict<Integer> negated = original.copy(value -> -value);
            original.remove(key(0));

            assertThat(copy.size()).isEqualTo(size);
            assertThat(copy.isRehashing()).isFalse();
            for (int i = 0; i < size; i++) {
                assertThat(List.of(copy.find(key(i)), negated.find(key(i))))
                        .containsExactly(Optional.of(i), Optional.of(-i));
            }
        }
    }

    @Example
    void aSecondDictCanShareTheArrayOfAKey() {
        Dict<Integer> dict = dictOf(0);
        Bytes stored = key(1);
        dict.put(stored, 1);

        assertThat(dict.own(key(1)).lend()).isSameAs(stored.lend());
        assertThat(dict.own(key(2))).isEqualTo(key(2));
    }

    @Example
    void onlyAnEmptyDictMakesRoomForExpectedKeys() {
        for (int size = 0; size <= 1; size++) {
            for (int expected : List.of(0, 4, 5, 8, 9)) {
                Dict<Integer> dict = dictOf(size);
                dict.expect(expected);
                assertThat(dict.buckets()).isEqualTo(size > 0 || expected <= 4 ? 4 : expected <= 8 ? 8 : 16);
                assertThat(dict.contains(key(0))).isEqualTo(size > 0);
            }
        }
    }

    @Example
    void aTraceTellsWhereALookupEnded() {
        for (int size = 1; size <= LARGEST; size++) {
            for (int i = 0; i <= size; i++) {
                Dict<Integer> dict = dictOf(size);
                List<TableLookup> traces = new ArrayList<>();
                TableLookup.Listener listener = traces::add;
                hashing.tracer().listen(listener);
                dict.find(key(i));
                hashing.tracer().removeListener(listener);
                List<TableFigures> tables = dict.figures();

                assertThat(traces).hasSize(1);
                TableLookup trace = traces.getFirst();
                assertThat(trace.isFound()).isEqualTo(i < size);
                assertThat(trace.bucket()).isEqualTo(Math.floorMod(hashing.hash(key(i)), trace.buckets()));
                assertThat(trace.compared())
                        .isBetween(i < size ? 1 : 0, tables.stream().mapToInt(TableFigures::longest).sum());
            }
        }
    }
}
