package readis.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.GenerationMode;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/// A range in a character class, such as `[a-c]`, with its ends in either order.
class GlobRangeProperties {

    @Property(generation = GenerationMode.EXHAUSTIVE)
    void aRangeMatchesTheUnsignedBytesBetweenItsEnds(@ForAll("letters") char one, @ForAll("letters") char other,
            @ForAll("letters") char letter) {
        Glob range = Glob.of(Bytes.ofLatin1("[" + one + "-" + other + "]"));

        assertThat(range.matches(Bytes.ofLatin1(String.valueOf(letter))))
                .isEqualTo((one <= letter && letter <= other) || (other <= letter && letter <= one));
    }

    @Provide
    Arbitrary<Character> letters() {
        return Arbitraries.of((char) 0, 'a', 'b', 'c', (char) 0x80, (char) 0xff);
    }
}
