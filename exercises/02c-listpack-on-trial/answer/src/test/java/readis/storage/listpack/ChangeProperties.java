package readis.storage.listpack;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;
import readis.protocol.Bytes;

/// A listpack and an [ArrayList] must have the same contents after the same operation.
class ChangeProperties {

    /// Builds the initial listpack.
    private static Listpack packOf(List<Bytes> values) {
        Listpack pack = new Listpack();
        values.forEach(pack::append);
        return pack;
    }

    private static void assertHolds(Listpack pack, List<Bytes> model) {
        List<Bytes> met = new ArrayList<>();
        for (int entry = pack.first(); entry != Listpack.NONE; entry = pack.next(entry)) {
            met.add(pack.bytes(entry));
        }
        assertThat(met).isEqualTo(model);
        assertThat(pack.size()).isEqualTo(model.size());
    }

    /// Inserts a string before any entry or at the end. `insert` must return the new entry.
    ///
    /// @param place to be taken modulo the number of insertion positions
    @Property
    void insertsAsAListDoes(@ForAll("lists") List<Bytes> values, @ForAll @IntRange(max = 10) int place) {
        Listpack pack = packOf(values);
        List<Bytes> model = new ArrayList<>(values);
        int index = place % (values.size() + 1);
        int entry = pack.insert(pack.entry(index), Bytes.of("new"));
        model.add(index, Bytes.of("new"));
        assertHolds(pack, model);
        assertThat(entry).isEqualTo(pack.entry(index));
    }

    /// Deletes some entries. `delete` must return the entry that is now at that position.
    ///
    /// @param place to be taken modulo the number of entries; an empty list has none to delete
    @Property
    void deletesAsAListDoes(@ForAll("lists") List<Bytes> values, @ForAll @IntRange(max = 10) int place,
            @ForAll("counts") int count) {
        if (values.isEmpty()) {
            return;
        }
        Listpack pack = packOf(values);
        List<Bytes> model = new ArrayList<>(values);
        int index = place % values.size();
        int entry = pack.delete(pack.entry(index), count);
        model.subList(index, Math.min(values.size(), index + count)).clear();
        assertHolds(pack, model);
        assertThat(entry).isEqualTo(pack.entry(index));
    }

    /// The lists to try.
    @Provide
    Arbitrary<List<Bytes>> lists() {
        return Arbitraries.of("", "a", "1", "-300", "70000").map(Bytes::of).list().ofMaxSize(5);
    }

    /// How many entries to delete.
    @Provide
    Arbitrary<Integer> counts() {
        return Arbitraries.of(1, 2, 3, 100);
    }
}
