package readis.server.admin;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;
import readis.laws.Law;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.SurrogateEscape;

/// Truncation, in responses of a few hundred bytes.
class ExcerptProperties {

    /// The object around a truncated string, which the margin pays for.
    private static final int WRAPPER = "[{\"text\":\"\",\"length\":999}]".length();

    @Provide
    Arbitrary<Bytes> texts() {
        return Arbitraries.of("a", "é", "€", "😀", "<", "\0", "\udcff").list().ofMaxSize(12)
                .map(letters -> SurrogateEscape.encode(String.join("", letters)));
    }

    @Provide
    Arbitrary<List<Bytes>> lists() {
        return texts().list().ofMinSize(1).ofMaxSize(6);
    }

    @Property(tries = 200)
    void aPrefixHasAsManyWholeCharactersAsFit(@ForAll("texts") Bytes text, @ForAll @IntRange(max = 30) int size) {
        String letters = SurrogateEscape.decode(text);
        String longest = IntStream.rangeClosed(0, letters.codePointCount(0, letters.length()))
                .mapToObj(count -> letters.substring(0, letters.offsetByCodePoints(0, count)))
                .filter(start -> bytesOf(start) - "\"\"".length() <= size).toList().getLast();

        assertThat(SurrogateEscape.decode(Json.prefix(text, size))).isEqualTo(longest);
    }

    @Property(tries = 200)
    @Law("SRV-22")
    void aListStaysWithinItsSize(@ForAll("lists") List<Bytes> items, @ForAll @IntRange(min = 1, max = 150) int size) {
        Excerpt excerpt = excerptOf(size);

        assertThat(bytesOf(excerpt.list(items, excerpt::text))).isLessThanOrEqualTo(size + WRAPPER);
    }

    @Property(tries = 200)
    @Law("SRV-14")
    void aPageEndsBeforeAnItemThatDoesNotFit(@ForAll("lists") List<Bytes> items,
            @ForAll @IntRange(min = 1, max = 150) int size) {
        Excerpt excerpt = excerptOf(size);
        int fitting = (int) IntStream.rangeClosed(1, items.size())
                .filter(count -> bytesOf(items.subList(0, count)) - "[".length() <= size).count();

        List<Object> page = excerpt.page(items, excerpt::text);

        assertThat(page).hasSize(Math.max(1, fitting));
        assertThat(page.subList(0, fitting)).isEqualTo(items.subList(0, fitting));
        assertThat(excerpt.page(items, excerpt::text)).as("a second attempt").isEqualTo(page);
    }

    @Example
    void everyItemOfAScanGetsItsShare() {
        Excerpt excerpt = excerptOf(900);

        List<Object> shown = excerpt.all(Collections.nCopies(3, Bytes.of("x".repeat(900))), excerpt::text);

        assertThat(shown).hasSize(3).allMatch(item -> bytesOf(item) > 250);
        assertThat(bytesOf(shown)).isLessThanOrEqualTo(900 + WRAPPER);
    }

    @Example
    void aLongMemberLeavesItsScoreWhole() {
        List<Object> shown = excerptOf(10).group(List.of(Reply.bulk("long member"), Reply.bulk("1.5")));

        assertThat(Json.of(shown)).isEqualTo("[{\"text\":\"long \",\"length\":11},\"1.5\"]");
    }

    private static Excerpt excerptOf(int size) {
        return new Excerpt(1000, Excerpt.MARGIN + size);
    }

    private static int bytesOf(Object value) {
        return Json.of(value).getBytes(StandardCharsets.UTF_8).length;
    }
}
