package readis.storage.listpack;

import static org.assertj.core.api.Assertions.assertThat;

import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/// Checks a listpack's size against the format specification, because other programs read its bytes from files.
class FewestBytesProperties {

    /// A listpack of one number uses the shortest encoding that fits the number.
    @Property
    void aNumberTakesTheFewestBytes(@ForAll("numbers") long number) {
        Listpack pack = new Listpack();
        pack.append(number);
        assertThat(pack.byteSize()).as("bytes for %d", number).isEqualTo(4 + 2 + bytesFor(number) + 1 + 1);
    }

    /// Follows the table in `package-info` by counting bits, independently of `EntryFormat`.
    private static int bytesFor(long number) {
        int bits = 65 - Long.numberOfLeadingZeros(number < 0 ? -1 - number : number);
        if (number >= 0 && bits <= 8) {
            return 1;
        }
        return bits <= 13 ? 2 : bits <= 16 ? 3 : bits <= 24 ? 4 : bits <= 32 ? 5 : 9;
    }

    /// The numbers to try.
    @Provide
    Arbitrary<Long> numbers() {
        return Arbitraries.of(7, 12, 15, 23, 31, 63).flatMap(power -> Arbitraries.longs().between(-2, 1)
                .flatMap(offset -> Arbitraries.of(1, -1).map(sign -> sign * ((1L << power) + offset))));
    }
}
