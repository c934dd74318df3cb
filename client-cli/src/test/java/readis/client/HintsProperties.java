package readis.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Locale;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;
import readis.laws.Law;

/// From the server's COMMAND DOCS to what the user is offered, in both protocols and however the line is spelled.
class HintsProperties {

    /// @param completions what Tab offers
    record Offer(String line, String hint, List<String> completions) {
    }

    @Property
    @Law("CLI-3")
    void theOfferDependsOnlyOnTheWords(@ForAll("offers") Offer expected, @ForAll boolean isResp3,
            @ForAll boolean isLowerCase, @ForAll boolean isRepeated) {
        Hints hints = new Hints(CommandDocs.of(isResp3 ? SampleDocs.reply() : SampleDocs.flat(SampleDocs.reply())));
        String line = isLowerCase ? expected.line().toLowerCase(Locale.ROOT) : expected.line();
        String typed = isRepeated ? "10 " + line : line;
        assertThat(new Offer(expected.line(), hints.hint(typed), hints.candidates(typed))).isEqualTo(expected);
    }

    @Property
    void aHintTakesTheLongestFormThatFitsItsLine(@ForAll @IntRange(min = -1, max = 70) int columns) {
        List<String> forms = List.of(
                "key [NX | XX | IFEQ value] [GET] [EX seconds | PX milliseconds]",
                "key [NX | XX | ...] [GET] [EX seconds | PX milliseconds]",
                "key [NX | XX | ...] [GET] [EX seconds | ...]",
                "key [NX | ...] [GET] [EX seconds | ...]");
        String expected = forms.stream().filter(form -> form.length() <= columns).findFirst()
                .orElseGet(() -> forms.getLast().substring(0, Math.max(0, columns)));
        assertThat(HintWidth.fit(forms.getFirst(), columns)).isEqualTo(expected);
    }

    @Provide
    Arbitrary<Offer> offers() {
        return Arbitraries.of(
                new Offer("SE", "", List.of("SET")),
                new Offer("SET 'a b' ", "value [NX | XX] [GET]", List.of()),
                new Offer("SET k v GET ", "[NX | XX]", List.of("NX", "XX")),
                new Offer("SET k v X", " [NX | XX] [GET]", List.of("XX")),
                new Offer("DEL ", "key [key ...]", List.of()),
                new Offer("CONFIG ", "GET | RESETSTAT", List.of("GET", "RESETSTAT")),
                new Offer("CONFIG GET ", "parameter [parameter ...]", List.of()));
    }
}
