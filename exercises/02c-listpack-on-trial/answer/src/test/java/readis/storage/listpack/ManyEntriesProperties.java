package readis.storage.listpack;

import static org.assertj.core.api.Assertions.assertThat;

import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/// A listpack with very many entries. Each try is expensive, so there are few, and they should be well chosen.
class ManyEntriesProperties {

    /// The size equals the number of entries appended, and drops by one after a deletion.
    @Property(tries = 20)
    void manyAreCountedRight(@ForAll("sizes") int size) {
        Listpack pack = new Listpack();
        for (int i = 0; i < size; i++) {
            pack.append(i % 10);
        }
        assertThat(pack.size()).as("as many as were put in").isEqualTo(size);
        pack.delete(pack.first());
        assertThat(pack.size()).as("one fewer").isEqualTo(size - 1);
    }

    /// The number of entries to append.
    @Provide
    Arbitrary<Integer> sizes() {
        return Arbitraries.integers().between(65_530, 65_540);
    }
}
