package readis.storage.sortedsets;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tuple;
import net.jqwik.api.statistics.Statistics;
import net.jqwik.api.statistics.StatisticsReport;
import readis.laws.Law;
import readis.protocol.Reply;
import readis.protocol.ReplyText;
import readis.protocol.Request;
import readis.protocol.RespVersion;
import readis.storage.Combinations;
import readis.storage.Latin1Words;
import readis.storage.Rooms;
import readis.storage.TestDatabase;

/// Random scripts on two sorted sets, run against the real commands and against [SortedSetModel]. Some commands fail, and
/// the limits of the listpack encoding change on the way.
@StatisticsReport(onFailureOnly = true)
class SortedSetMachineProperties {

    private static final List<String> KEYS = List.of("a", "b");

    @Property(tries = 400)
    @Law("STO-46")
    void everyCommandDoesWhatTheModelDoes(@ForAll("scripts") List<String> script, @ForAll RespVersion version) {
        TestDatabase real = new TestDatabase(Rooms.configurable(List.of())).given("SET string x");
        real.session().speak(version);
        real.session().allowBlocking(false);
        SortedSetModel model = new SortedSetModel("string", version);
        Set<String> encodings = new TreeSet<>();
        for (String line : script) {
            if (line.startsWith("CONFIG")) {
                real.given(line);
                continue;
            }
            Request request = Latin1Words.request(line);
            assertThat(real.execute(real.session(), request)).as(line).isEqualTo(model.execute(request));
            for (String key : KEYS) {
                assertThat(real.run("ZRANGE " + key + " 0 -1 WITHSCORES")).as("%s after %s", key, line)
                        .isEqualTo(model.wholeRange(key));
                encodings.add(real.text("OBJECT ENCODING " + key));
            }
        }
        Statistics.label("both encodings").collect(encodings.containsAll(List.of("listpack", "skiplist")))
                .coverage(coverage -> coverage.check(true).percentage(share -> share > 10));
    }

    /// ZSCAN prints scores as text, so this also reads them back from what the server prints.
    @Property(tries = 200)
    @Law("STO-46")
    void scansAndSamplesPairEachMemberWithItsScore(@ForAll("sets") Map<String, String> set, @ForAll boolean isSkipList) {
        TestDatabase real = TestDatabase.withSettings("zset-max-listpack-entries", isSkipList ? "0" : "128");
        Map<String, Double> expected = new TreeMap<>();
        set.forEach((member, score) -> {
            real.execute(real.session(), Latin1Words.request("ZADD a " + score + " " + member));
            expected.put(member, Double.parseDouble(score));
        });
        assertThat(scores(((Reply.Array) real.run("ZSCAN a 0 COUNT 99")).items().getLast())).isEqualTo(expected);
        assertThat(scores(real.run("ZRANDMEMBER a 99 WITHSCORES"))).isEqualTo(expected);
        for (int count : List.of(1, 3, -3)) {
            assertThat(scores(real.run("ZRANDMEMBER a " + count + " WITHSCORES")).entrySet()).isNotEmpty()
                    .isSubsetOf(expected.entrySet());
        }
    }

    private static Map<String, Double> scores(Reply reply) {
        List<Reply> items = ((Reply.Array) reply).items();
        Map<String, Double> scores = new TreeMap<>();
        for (int i = 0; i < items.size(); i += 2) {
            String score = ReplyText.of(items.get(i + 1)).replace("inf", "Infinity");
            scores.put(((Reply.Bulk) items.get(i)).value().toLatin1(), Double.parseDouble(score));
        }
        return scores;
    }

    @Provide
    Arbitrary<Map<String, String>> sets() {
        return Arbitraries.maps(members(), scores()).ofMinSize(1).ofMaxSize(6);
    }

    @Provide
    Arbitrary<List<String>> scripts() {
        Arbitrary<String> keys = Arbitraries.of("a", "a", "a", "a", "b", "b", "string");
        Arbitrary<String> pair = line(scores(), members());
        Arbitrary<String> options = Arbitraries.of("NX", "XX", "GT", "LT", "CH", "INCR");
        Arbitrary<String> counts = Arbitraries.of("1", "2", "9223372036854775807", "0", "-1");
        Arbitrary<String> ends = Arbitraries.of(Combinations.of("MIN", "MAX")
                .thenOneOf("", "COUNT 1", "COUNT 2", "COUNT 9223372036854775807", "COUNT 0").lines());
        return Arbitraries.frequencyOf(
                Tuple.of(4, line(words("ZADD"), keys, upTo(4, pair))),
                Tuple.of(6, line(words("ZADD"), keys, upTo(3, options), Arbitraries.oneOf(pair, upTo(2, pair)))),
                Tuple.of(1, line(words("ZADD"), keys, pair, words("NaN x", "1"))),
                Tuple.of(2, line(words("ZINCRBY"), keys, pair)),
                Tuple.of(2, line(words("ZREM", "ZMSCORE"), keys, upTo(3, members()))),
                Tuple.of(1, line(words("ZSCORE"), keys, members())),
                Tuple.of(2, line(words("ZRANK", "ZREVRANK"), keys, members(), words("", "WITHSCORE"))),
                Tuple.of(1, line(words("ZCARD", "ZPOPMIN", "ZPOPMAX"), keys)),
                Tuple.of(1, line(words("ZPOPMIN", "ZPOPMAX"), keys, counts)),
                Tuple.of(1, line(words("BZPOPMIN", "BZPOPMAX"), upTo(2, keys), words("0"))),
                Tuple.of(2, line(words("ZMPOP 2", "BZMPOP 0 2"), keys, keys, ends)),
                Tuple.of(3, line(words("CONFIG SET"), words("zset-max-listpack-entries", "zset-max-listpack-value"),
                        words("0", "2", "64"))))
                .list().ofMinSize(1).ofMaxSize(30).withoutEdgeCases();
    }

    private static Arbitrary<String> members() {
        return Latin1Words.withBoundaries(words("x", "y", "z", "10"));
    }

    private static Arbitrary<String> scores() {
        return Arbitraries.frequencyOf(Tuple.of(6, words("1", "2", "0", "-1")), Tuple.of(1, Latin1Words.numbers()),
                Tuple.of(2, words("Infinity", "-Infinity", "0.1", "1.7976931348623157E308", "4.9E-324")));
    }

    private static Arbitrary<String> words(String... choices) {
        return Arbitraries.of(choices);
    }

    private static Arbitrary<String> upTo(int count, Arbitrary<String> words) {
        return words.list().ofMinSize(1).ofMaxSize(count).map(list -> String.join(" ", list));
    }

    @SafeVarargs
    private static Arbitrary<String> line(Arbitrary<String> first, Arbitrary<String>... others) {
        Arbitrary<String> line = first;
        for (Arbitrary<String> next : others) {
            line = Combinators.combine(line, next).as((start, word) -> start + " " + word);
        }
        return line;
    }
}
