package readis.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Collectors;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/// The words of an inline request, built from pieces whose meaning is known (Redis: `sdssplitargs`).
class InlineRequestProperties {

    /// A piece of a line, and the bytes that it stands for. Both have one character per byte.
    record Piece(String typed, String meant) {

        static Piece literal(String text) {
            return new Piece(text, text);
        }

        Piece then(Piece next) {
            return new Piece(typed + next.typed, meant + next.meant);
        }
    }

    private static final Piece NOTHING = Piece.literal("");
    private static final List<Piece> UNQUOTED = List.of(Piece.literal("a"), Piece.literal("\\"), Piece.literal("\\n"),
            Piece.literal("\\x41"), Piece.literal("\u00ff"), Piece.literal("a\u000b"), Piece.literal("a\f"));
    private static final List<Piece> IN_DOUBLE_QUOTES = List.of(Piece.literal("a"), Piece.literal(" "), Piece.literal("'"),
            Piece.literal("\u00ff"), new Piece("\\\"", "\""), new Piece("\\\\", "\\"), new Piece("\\q", "q"),
            new Piece("\\n", "\n"), new Piece("\\r", "\r"), new Piece("\\t", "\t"), new Piece("\\b", "\b"),
            new Piece("\\a", "\u0007"), new Piece("\\x00", "\0"), new Piece("\\x41", "A"), new Piece("\\xfE", "\u00fe"),
            new Piece("\\xg1", "xg1"), new Piece("\\x4g", "x4g"));
    private static final List<Piece> IN_SINGLE_QUOTES = List.of(Piece.literal("a"), Piece.literal(" "), Piece.literal("\""),
            Piece.literal("\u00ff"), Piece.literal("\\n"), Piece.literal("\\x41"), new Piece("\\'", "'"));

    @Property(tries = 300)
    void aLineIsSplitIntoItsWords(@ForAll("words") List<Piece> words, @ForAll("blanks") String blank,
            @ForAll boolean hasCarriageReturn) {
        byte[] wire = Wire.bytes(line(words, blank) + (hasCarriageReturn ? "\r\n" : "\n"));
        Request expected = Request.of(words.stream().map(word -> Bytes.ofLatin1(word.meant())).toList());
        assertThat(Wire.hear(Wire.requestDecoder(), wire).values()).as(Wire.readable(wire)).containsExactly(expected);
    }

    @Property(tries = 100)
    void aQuoteMustBeClosedAtTheEndOfAWord(@ForAll("words") List<Piece> words, @ForAll("badWords") String badWord) {
        byte[] wire = Wire.bytes(line(words, " ") + " " + badWord + "\r\n");
        assertThat(Wire.hear(Wire.requestDecoder(), wire).last()).as(Wire.readable(wire))
                .isEqualTo(new Decoded.Malformed<Request>(Bytes.of("Protocol error: unbalanced quotes in request")));
    }

    private static String line(List<Piece> words, String blank) {
        return words.stream().map(word -> blank + word.typed()).collect(Collectors.joining());
    }

    /// A word has an unquoted part, a quoted part, or both in this order.
    @Provide
    Arbitrary<List<Piece>> words() {
        Arbitrary<Piece> quoted = Arbitraries.oneOf(Arbitraries.just(NOTHING), enclosed("\"", IN_DOUBLE_QUOTES),
                enclosed("'", IN_SINGLE_QUOTES));
        return Combinators.combine(enclosed("", UNQUOTED), quoted).as(Piece::then).filter(word -> !word.equals(NOTHING))
                .list().ofMinSize(1).ofMaxSize(4);
    }

    private static Arbitrary<Piece> enclosed(String quote, List<Piece> pieces) {
        Piece edge = new Piece(quote, "");
        return Arbitraries.of(pieces).list().ofMaxSize(4).map(some -> some.stream().reduce(edge, Piece::then).then(edge));
    }

    /// A vertical tab or a form feed is skipped between words, but does not end one.
    @Provide
    Arbitrary<String> blanks() {
        return Arbitraries.of(" ", "   ", "\t", "\r", " \u000b", " \f");
    }

    @Provide
    Arbitrary<String> badWords() {
        return Arbitraries.of("\"", "\"a", "'a", "\"a\\", "\"a\\\"", "'a\\'", "\"\\x4",
                "\"a\"b", "'a'b", "\"a\"\"b\"", "a\"b");
    }
}
