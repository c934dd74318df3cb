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
        throw new UnsupportedOperationException("02c task 4: Each number takes the fewest bytes");
    }

    /// The numbers to try.
    @Provide
    Arbitrary<Long> numbers() {
        throw new UnsupportedOperationException("02c task 4: Each number takes the fewest bytes");
    }
}
