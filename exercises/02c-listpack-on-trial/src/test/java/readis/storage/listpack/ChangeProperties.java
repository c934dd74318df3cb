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

    /// Inserts a string before any entry or at the end. `insert` must return the new entry.
    ///
    /// @param place to be taken modulo the number of insertion positions
    @Property
    void insertsAsAListDoes(@ForAll("lists") List<Bytes> values, @ForAll @IntRange(max = 10) int place) {
        throw new UnsupportedOperationException("02c task 3: Insert and delete agree with a model");
    }

    /// Deletes some entries. `delete` must return the entry that is now at that position.
    ///
    /// @param place to be taken modulo the number of entries; an empty list has none to delete
    @Property
    void deletesAsAListDoes(@ForAll("lists") List<Bytes> values, @ForAll @IntRange(max = 10) int place,
            @ForAll("counts") int count) {
        throw new UnsupportedOperationException("02c task 3: Insert and delete agree with a model");
    }

    /// The lists to try.
    @Provide
    Arbitrary<List<Bytes>> lists() {
        throw new UnsupportedOperationException("02c task 3: Insert and delete agree with a model");
    }

    /// How many entries to delete.
    @Provide
    Arbitrary<Integer> counts() {
        throw new UnsupportedOperationException("02c task 3: Insert and delete agree with a model");
    }
}
