package readis.storage.listpack;

import static org.assertj.core.api.Assertions.assertThat;

import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import readis.protocol.Bytes;

/// A listpack with one entry.
class OneEntryProperties {

    /// Appends one string to a new listpack and reads it back unchanged.
    @Property
    void whatGoesInComesOut(@ForAll("values") Bytes value) {
        throw new UnsupportedOperationException("02c task 1: A value survives a round trip");
    }

    /// The strings to try. Which values are most likely to reveal a bug?
    @Provide
    Arbitrary<Bytes> values() {
        throw new UnsupportedOperationException("02c task 1: A value survives a round trip");
    }
}
