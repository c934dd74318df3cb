package readis.protocol.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.math.BigInteger;
import java.util.List;
import java.util.Locale;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.GenerationMode;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;

/// Which value a setting takes for a text. A refused text leaves the previous value.
class DirectiveProperties {

    enum Unit {
        NONE(1), B(1), K(1000), KB(1024), M(1000 * 1000), MB(1024 * 1024), G(1000 * 1000 * 1000), GB(1024 * 1024 * 1024);

        final long bytes;

        Unit(long bytes) {
            this.bytes = bytes;
        }
    }

    /// The numbers are the powers of two and their predecessors, so every unit crosses the limit of a `long`.
    @Property(generation = GenerationMode.EXHAUSTIVE)
    void aSizeIsItsNumberTimesItsUnit(@ForAll @IntRange(max = 64) int exponent, @ForAll @IntRange(max = 1) int less,
            @ForAll Unit unit, @ForAll boolean isUpperCase) {
        BigInteger number = BigInteger.TWO.pow(exponent).subtract(BigInteger.valueOf(less));
        BigInteger bytes = number.multiply(BigInteger.valueOf(unit.bytes));
        String text = number + (unit == Unit.NONE ? "" : inCase(unit.name(), isUpperCase));
        check(Directive.memory("maxmemory", 5, 0, Long.MAX_VALUE), text, bytes.bitLength() < 64, bytes.toString());
    }

    @Property(generation = GenerationMode.EXHAUSTIVE)
    void bothBoundsAreInclusive(@ForAll @IntRange(min = -1, max = 5) int number, @ForAll boolean isSize) {
        Directive<Long> setting = isSize ? Directive.memory("limit", 3, 2, 4) : Directive.integer("limit", 3, 2, 4);
        check(setting, "" + number, number >= 2 && number <= 4, "" + number);
    }

    @Property(generation = GenerationMode.EXHAUSTIVE)
    void aChoiceIsAWholeWordInAnyCase(@ForAll("words") String word, @ForAll boolean isUpperCase, @ForAll boolean isFlag) {
        List<String> choices = List.of("yes", "no");
        Directive<?> setting = isFlag ? Directive.yesOrNo("flag", true) : Directive.choice("choice", "yes", choices);
        check(setting, inCase(word, isUpperCase), choices.contains(word), word);
    }

    @Provide
    Arbitrary<String> words() {
        return Arbitraries.of("yes", "no", "", "n", "none", "1");
    }

    private static void check(Directive<?> setting, String text, boolean isValid, String shown) {
        String before = setting.text();
        if (isValid) {
            setting.set(text);
        } else {
            assertThatIllegalArgumentException().as("setting it to '%s'", text).isThrownBy(() -> setting.set(text));
        }
        assertThat(setting.text()).as("the value after setting it to '%s'", text).isEqualTo(isValid ? shown : before);
    }

    private static String inCase(String word, boolean isUpperCase) {
        return isUpperCase ? word.toUpperCase(Locale.ROOT) : word.toLowerCase(Locale.ROOT);
    }
}
