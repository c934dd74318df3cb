package readis.storage.strings;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tuple;
import net.jqwik.api.Tuple.Tuple2;
import net.jqwik.api.constraints.IntRange;
import readis.laws.Law;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.Session;
import readis.storage.Conversation;
import readis.storage.Keyspace;
import readis.storage.Latin1Words;
import readis.storage.Rooms;

/// What LCS finds is in both strings, and nothing longer is.
class LcsProperties {

    @Property(tries = 500)
    @Law("STO-13")
    void findsALongestCommonSubsequence(@ForAll("pairs") Tuple2<String, String> pair) {
        findsTheLongest(pair.get1(), pair.get2(), holding(pair));
    }

    static void findsTheLongest(String one, String other, Conversation talk) {
        int longest = longest(one, other);
        assertThat(talk.ask("LCS a b LEN")).isEqualTo(Reply.integer(longest));
        String found = ((Reply.Bulk) talk.ask("LCS a b")).value().toLatin1();
        assertThat(found).hasSize(longest);
        assertThat(List.of(one, other)).allMatch(text -> longest(text, found) == found.length());
        Reply.Map index = (Reply.Map) talk.ask("LCS a b IDX");
        List<Reply> matches = ((Reply.Array) index.entries().getFirst().value()).items();
        assertThat(spelled(matches, 0, one)).as("the ranges of the first").isEqualTo(found);
        assertThat(spelled(matches, 1, other)).as("the ranges of the second").isEqualTo(found);
    }

    /// The property above checks the plain IDX reply, from which these options select.
    @Property(tries = 200)
    @Law("STO-13")
    void minmatchlenFiltersTheRangesAndWithmatchlenMeasuresThem(@ForAll("pairs") Tuple2<String, String> pair,
            @ForAll @IntRange(min = -1, max = 3) int shortest, @ForAll boolean withLength) {
        Conversation talk = holding(pair);
        List<Reply.Entry> plain = ((Reply.Map) talk.ask("LCS a b IDX")).entries();
        List<Reply> expected = new ArrayList<>();
        for (Reply match : ((Reply.Array) plain.getFirst().value()).items()) {
            List<Reply> ranges = ((Reply.Array) match).items();
            int length = spelled(List.of(match), 0, pair.get1()).length();
            if (length >= shortest) {
                expected.add(withLength ? Reply.array(ranges.getFirst(), ranges.getLast(), Reply.integer(length)) : match);
            }
        }
        assertThat(talk.ask("LCS a b IDX MINMATCHLEN " + shortest + (withLength ? " WITHMATCHLEN" : ""))).isEqualTo(
                new Reply.Map(List.of(Reply.entry("matches", new Reply.Array(expected)),
                        Reply.entry("len", Reply.integer(longest(pair.get1(), pair.get2()))))));
    }

    @Property(tries = 100)
    @Law("STO-13")
    void stralgoRepliesAsLcsDoes(@ForAll("pairs") Tuple2<String, String> pair) {
        Conversation talk = holding(pair);
        for (String options : List.of("", " LEN", " IDX", " IDX MINMATCHLEN 2 WITHMATCHLEN")) {
            Reply expected = talk.ask("LCS a b" + options);
            assertThat(talk.ask("STRALGO LCS KEYS a b" + options)).isEqualTo(expected);
            List<Bytes> words = new ArrayList<>(Latin1Words.request("STRALGO LCS" + options + " STRINGS").words());
            words.addAll(List.of(Bytes.ofLatin1(pair.get1()), Bytes.ofLatin1(pair.get2())));
            assertThat(talk.ask(Request.of(words))).isEqualTo(expected);
        }
    }

    private static Conversation holding(Tuple2<String, String> pair) {
        Conversation talk = new Conversation(Rooms.STORAGE);
        talk.ask(Request.of(Stream.of("MSET", "a", pair.get1(), "b", pair.get2()).map(Bytes::ofLatin1).toList()));
        return talk;
    }

    /// The length as its definition says it: three ways to begin, and the best of them.
    private static int longest(String one, String other) {
        if (one.isEmpty() || other.isEmpty()) {
            return 0;
        }
        int without = Math.max(longest(one.substring(1), other), longest(one, other.substring(1)));
        return one.charAt(0) == other.charAt(0) ? 1 + longest(one.substring(1), other.substring(1)) : without;
    }

    /// The text that the ranges cover, which come from the last to the first.
    private static String spelled(List<Reply> matches, int side, String text) {
        StringBuilder spelled = new StringBuilder();
        for (Reply match : matches.reversed()) {
            List<Reply> range = ((Reply.Array) ((Reply.Array) match).items().get(side)).items();
            spelled.append(text, (int) ((Reply.Int) range.getFirst()).value(),
                    (int) ((Reply.Int) range.getLast()).value() + 1);
        }
        return spelled.toString();
    }

    private static String text(Keyspace keyspace, Session session, Request request, int word) {
        return keyspace.of(session).find(request.word(word), StringValue.class).orElseThrow().bytes().toLatin1();
    }

    @Provide
    Arbitrary<Tuple2<String, String>> pairs() {
        Arbitrary<String> texts = Arbitraries.strings().withChars("ab\u00ff").ofMaxLength(8);
        return Combinators.combine(texts, texts).as(Tuple::of);
    }
}
