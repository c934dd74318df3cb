package readis.protocol.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import net.jqwik.api.Example;
import readis.protocol.Bytes;
import readis.protocol.InlineWords;

/// What CONFIG REWRITE writes for a [Directive] must read back as the same value.
class SpellingProperties {

    @Example
    void everyByteIsEscapedSoThatItReadsBack() {
        for (int code = 0; code < 256; code++) {
            Bytes value = Bytes.ofLatin1("a" + (char) code + "0");
            String escaped = Spelling.escaped(value);

            assertThat(escaped).matches("\"[ -~]*\"");
            assertThat(escaped.length() == 5).as(escaped).isEqualTo(code >= 32 && code < 127 && code != '"' && code != '\\');
            assertThat(InlineWords.split(Bytes.of(escaped))).contains(List.of(value));
        }
        assertThat(Spelling.escaped(Bytes.of("\n\r\t\7\b\0"))).isEqualTo("\"\\n\\r\\t\\a\\b\\x00\"");
    }

    @Example
    void aSizeIsWrittenInTheLargestUnitThatDividesIt() {
        Directive<Long> size = Directive.memory("size", 1, 0, Long.MAX_VALUE);
        for (String text : List.of("0", "1023", "1kb", "1025", "1025kb", "3mb", "1025mb", "2048gb")) {
            size.set(text);
            assertThat(size.lines()).containsExactly(new Directive.Line("size " + text, true));
        }
    }

    @Example
    void wordsAreQuotedOnlyWhereTheyMustBe() {
        Directive<String> words = Directive.words("w", "a", (text, _) -> text, text -> text);

        assertThat(Stream.of("a b", "", "a  b", "#a", "it's").map(text -> {
            words.set(text);
            return words.lines().getFirst().text();
        })).containsExactly("w a b", "w \"\"", "w \"a  b\"", "w \"#a\"", "w \"it's\"");
    }

    @Example
    void aLineIsNeededUnlessTheValueIsTheDefault() {
        Directive<String> text = Directive.text("t", "");
        assertThat(text.lines()).containsExactly(new Directive.Line("t \"\"", false));
        assertThat(text.alwaysWritten().lines()).containsExactly(new Directive.Line("t \"\"", true));
        assertThat(text.absentWhenEmpty().lines()).isEmpty();
        text.set("a");
        assertThat(text.lines()).containsExactly(new Directive.Line("t \"a\"", true));
    }

    @Example
    void eachModifierSetsItsOwnTraitOnly() {
        List<UnaryOperator<Directive<Boolean>>> modifiers = List.of(Directive::wordy, Directive::gathered,
                Directive::guarded,
                Directive::onlyInFiles, Directive::hidden, Directive::alwaysApplied, Directive::immutable,
                Directive::fixedWhileLoading, setting -> setting.formerly("old"), setting -> setting.withoutEffect("why"));
        for (int i = 0; i < modifiers.size(); i++) {
            Directive<Boolean> setting = modifiers.get(i).apply(Directive.yesOrNo("flag", false));
            List<Boolean> traits = List.of(setting.isWordy(), setting.isGathered(), setting.isGuarded(),
                    setting.isOnlyInFiles(), setting.isHidden(), setting.isAlwaysApplied(), setting.isImmutable(),
                    setting.isFixedWhileLoading(), setting.alias().isPresent(), setting.whyWithoutEffect().isPresent(),
                    setting.isSingular());
            assertThat(List.of(traits.indexOf(true), traits.lastIndexOf(true))).containsOnly(i);
        }
    }

    @Example
    void valuesAreAdjustedAndReadInAnyCase() {
        Directive<Long> rate = Directive.integer("hz", 10, 0, 1000).adjusted(value -> Math.min(value, 500));
        Directive<Boolean> flag = Directive.yesOrNo("flag", true);
        rate.set("1000");
        flag.set("NO");

        assertThat(List.of(rate.text(), rate.initialText(), flag.text(), flag.initialText()))
                .containsExactly("500", "10", "no", "yes");
        assertThatThrownBy(() -> flag.set("0")).hasMessage("argument must be 'yes' or 'no'");
    }

    @Example
    void infoShowsSizesForPeopleAndOnlyTheWantedSections() {
        InfoPage page = new InfoPage("Memory"::equals).addSize("Memory", "used", 1536).add("Stats", "hits", 1)
                .open("Keyspace");

        assertThat(page.sections()).isEqualTo(Map.of("Memory", Map.of("used", "1536", "used_human", "1.50K")));
        assertThat(Stream.of(1023L, 1024L, 3L << 20, 1L << 30, 1L << 40, 1L << 60).map(InfoPage::human))
                .containsExactly("1023B", "1.00K", "3.00M", "1.00G", "1.00T", "1024.00P");
    }
}
