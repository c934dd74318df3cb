package readis.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.util.OptionalLong;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.RandomDistribution;
import net.jqwik.api.constraints.IntRange;

/// The JDK spells numbers canonically; so a text is canonical when reading and writing it gives it back.
class IntegersProperties {

    @Property
    void agreesWithTheJdk(@ForAll("texts") String text) {
        assertThat(Integers.parse(Bytes.of(text))).isEqualTo(model(text));
    }

    @Property
    void writesNumbersAsTheJdkDoes(@ForAll long number) {
        WireBuffer out = new WireBuffer();
        out.writeNumber(number);
        assertThat(out.takeAll()).isEqualTo(Integers.toBytes(number)).asString().isEqualTo(Long.toString(number));
    }

    /// A number gains a digit at each power of ten.
    @Property
    void readsBackNumbersOfEveryLength(@ForAll @IntRange(max = 18) int exponent,
            @ForAll @IntRange(min = -1, max = 1) int distance, @ForAll boolean isNegative) {
        long number = (Math.powExact(10L, exponent) + distance) * (isNegative ? -1 : 1);
        writesNumbersAsTheJdkDoes(number);
        assertThat(Integers.parse(Bytes.of(number))).hasValue(number);
    }

    private static OptionalLong model(String text) {
        try {
            long number = Long.parseLong(text);
            return Long.toString(number).equals(text) ? OptionalLong.of(number) : OptionalLong.empty();
        } catch (NumberFormatException notANumber) {
            return OptionalLong.empty();
        }
    }

    @Provide
    Arbitrary<String> texts() {
        Arbitrary<String> nearTheEnds = Arbitraries.bigIntegers().between(
                BigInteger.valueOf(Long.MAX_VALUE).subtract(BigInteger.TEN),
                BigInteger.valueOf(Long.MAX_VALUE).add(BigInteger.TEN)).map(Object::toString);
        return Arbitraries.oneOf(
                Arbitraries.strings().withChars("0123456789-+").ofMaxLength(4),
                Arbitraries.strings().numeric().ofMinLength(17).ofMaxLength(21),
                Arbitraries.strings().numeric().ofMaxLength(21).withLengthDistribution(RandomDistribution.uniform()),
                nearTheEnds, nearTheEnds.map("-"::concat),
                Arbitraries.longs().map(Object::toString));
    }
}
