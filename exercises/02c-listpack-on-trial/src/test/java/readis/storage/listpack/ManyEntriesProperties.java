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
        throw new UnsupportedOperationException("02c task 5: The size is correct beyond 65535 entries");
    }

    /// The number of entries to append.
    @Provide
    Arbitrary<Integer> sizes() {
        throw new UnsupportedOperationException("02c task 5: The size is correct beyond 65535 entries");
    }
}
