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
        Listpack pack = new Listpack();
        pack.append(value);
        assertThat(pack.bytes(pack.first())).isEqualTo(value);
        assertThat(pack.length(pack.first())).isEqualTo(value.length());
    }

    /// The strings to try. Which values are most likely to reveal a bug?
    @Provide
    Arbitrary<Bytes> values() {
        Arbitrary<Bytes> numbers = Combinators.combine(Arbitraries.of(0, 7, 12, 15, 23, 31, 63),
                Arbitraries.longs().between(-1, 1), Arbitraries.of(1, -1))
                .as((power, offset, sign) -> Bytes.of(sign * ((1L << power) + offset)));
        Arbitrary<Bytes> texts = Arbitraries.of(0, 1, 63, 64, 127, 128, 4095, 4096)
                .map(length -> Bytes.of("x".repeat(length)));
        return Arbitraries.oneOf(numbers, texts, Arbitraries.of("007", "-0", "+1", " 1").map(Bytes::of));
    }
}
