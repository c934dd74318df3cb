package readis.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.List;
import java.util.OptionalDouble;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.LongRange;

class DoublesProperties {

    @Property
    void readsWhatItWrites(@ForAll("doubles") double number) {
        assertThat(Doubles.parse(Bytes.of(Doubles.format(number)))).hasValue(number);
    }

    @Property
    void readsEvenWithoutExponentWhatJavaReads(@ForAll("doubles") double number, @ForAll("short") BigDecimal digits) {
        assertThat(Doubles.typed(Bytes.of(Doubles.formatGeneral(number, 17)))).isEqualTo(
                Double.isNaN(number) ? OptionalDouble.empty() : OptionalDouble.of(number));
        assertThat(Doubles.typed(Bytes.of(digits.toPlainString()))).hasValue(digits.doubleValue());
    }

    /// Up to 18 digits are read on a fast path, and the exponent decides how a number is laid out.
    @Property
    void readsBackNumbersOfEveryLength(@ForAll @IntRange(min = 1, max = 20) int digits,
            @ForAll @IntRange(min = -24, max = 24) int exponent) {
        BigDecimal decimal = new BigDecimal("98765432198765432198".substring(0, digits) + "e" + exponent);
        double number = Double.parseDouble(decimal.toString());
        List<String> texts = List.of(decimal.toPlainString(), Doubles.format(number), Doubles.formatGeneral(number, 17));
        for (String text : texts) {
            assertThat(Doubles.typed(Bytes.of(text))).as(text).hasValue(number);
        }
        assertThat(new BigDecimal(Doubles.formatShortest(number)).stripTrailingZeros().precision())
                .as("the digits of %s", Doubles.formatShortest(number)).isLessThanOrEqualTo(digits);
    }

    /// The decimals next to the midpoint of two doubles are the hardest to round.
    @Property
    void roundsDecimalsNearATieAsJavaDoes(@ForAll @LongRange(min = 0, max = (1L << 52) - 1) long fraction,
            @ForAll @IntRange(min = -10, max = 60) int exponent, @ForAll @IntRange(min = 15, max = 19) int digits) {
        double below = Math.scalb((double) (1L << 52 | fraction), exponent - 52);
        BigDecimal midpoint = new BigDecimal(below).add(new BigDecimal(Math.ulp(below) / 2));
        for (RoundingMode mode : List.of(RoundingMode.DOWN, RoundingMode.UP)) {
            String text = midpoint.round(new MathContext(digits, mode)).toPlainString();
            assertThat(Doubles.typed(Bytes.of(text))).as(text).hasValue(Double.parseDouble(text));
        }
    }

    /// The longest have a sign, 17 digits and 7 zeros: those with more zeros have an exponent.
    @Property
    void writesNoMoreThan25Characters(@ForAll("doubles") double number) {
        assertThat(Doubles.format(number)).hasSizeLessThanOrEqualTo(25);
    }

    @Provide("short")
    Arbitrary<BigDecimal> shortDecimals() {
        return Combinators.combine(Arbitraries.longs().between(-1_000_000_000_000_000_000L, 1_000_000_000_000_000_000L),
                Arbitraries.integers().between(0, 18)).as(BigDecimal::valueOf);
    }

    @Provide
    Arbitrary<Double> doubles() {
        return ProtocolArbitraries.doubles();
    }
}
