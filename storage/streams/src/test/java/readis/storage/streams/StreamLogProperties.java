package readis.storage.streams;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.RandomDistribution;
import net.jqwik.api.Tuple;
import net.jqwik.api.statistics.Statistics;
import net.jqwik.api.statistics.StatisticsReport;
import readis.laws.Law;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.Session;
import readis.storage.Conversation;
import readis.storage.Keyspace;
import readis.storage.Rooms;
import readis.storage.Step;

/// However its entries are cut into nodes, a stream is a list of them.
class StreamLogProperties {

    @Property(tries = 500)
    @Law("STO-50")
    @StatisticsReport(onFailureOnly = true)
    void aStreamIsAList(@ForAll("conversations") List<Step> conversation, @ForAll("nodes") int nodes) {
        int most = isAList(conversation, Rooms.configurable(List.of("stream-node-max-entries", "" + nodes)));
        Statistics.label("several nodes").collect(most > 1);
        Statistics.label("several nodes").coverage(several -> several.check(true).percentage(share -> share >= 10));
    }

    @Property(tries = 200)
    @Law("STO-50")
    void aCopyIsAListOfItsOwn(@ForAll("conversations") List<Step> before, @ForAll("conversations") List<Step> after) {
        Conversation talk = new Conversation(SmallNodes.rooms(2));
        before.forEach(talk::take);
        talk.ask("COPY a b");
        List<Reply> copied = shown(talk, "b");
        after.forEach(talk::take);
        assertThat(shown(talk, "b")).isEqualTo(copied);
    }

    /// Says how many nodes there were at most.
    static int isAList(List<Step> conversation, Rooms rooms) {
        Conversation talk = new Conversation(rooms);
        StreamModel model = new StreamModel();
        int most = 0;
        List<Step> said = new ArrayList<>();
        for (Step step : conversation) {
            said.add(step);
            Reply expected = model.answer(step.toString());
            assertThat(StreamModel.withoutNodes(talk.take(step).orElseThrow())).as("after %s of %s", said, model)
                    .isEqualTo(expected);
            assertThat(StreamModel.withoutNodes(talk.ask("XINFO STREAM a"))).as("XINFO STREAM after %s", said)
                    .isEqualTo(model.answer("XINFO STREAM a"));
            most = Math.max(most, talk.keyspace().databases().getFirst().find(Bytes.of("a"))
                    .map(stream -> ((StreamValue) stream).nodes()).orElse(0));
        }
        return most;
    }

    private static List<Reply> shown(Conversation talk, String key) {
        return List.of(talk.ask("XRANGE " + key + " - +"), talk.ask("XREVRANGE " + key + " + -"),
                talk.ask("XINFO STREAM " + key));
    }

    private static Optional<StreamValue> stream(Keyspace keyspace, Session session, Request request) {
        return keyspace.of(session).find(request.word(1), StreamValue.class);
    }

    @Provide
    Arbitrary<Integer> nodes() {
        return Arbitraries.of(1, 2, 3, 100);
    }

    @Provide
    Arbitrary<List<Step>> conversations() {
        Arbitrary<String> digits = Arbitraries.of("0", "1", "2", "3");
        Arbitrary<String> ids = Combinators.combine(digits, digits).as((one, other) -> one + "-" + other);
        Arbitrary<String> words = Arbitraries.of("f v", "f 1", "f v g w", "g -7");
        Arbitrary<String> additions = Combinators.combine(
                Arbitraries.frequencyOf(Tuple.of(1, ids), Tuple.of(3, digits.map(digit -> digit + "-*"))),
                words).as("XADD a %s %s"::formatted);
        Arbitrary<String> removals = Arbitraries.oneOf(
                ids.map("XDEL a %s"::formatted), ids.map("XTRIM a MINID %s"::formatted),
                Combinators.combine(ids, ids).as("XDEL a %s %s"::formatted),
                Arbitraries.integers().between(0, 5).map("XTRIM a MAXLEN %s"::formatted));
        Arbitrary<String> counts = Arbitraries.of("", "", " COUNT 0", " COUNT 1", " COUNT 3");
        Arbitrary<String> bounds = Combinators.combine(Arbitraries.of("", "("), Arbitraries.oneOf(ids, digits))
                .as(String::concat);
        Arbitrary<String> starts = Arbitraries.oneOf(Arbitraries.of("-"), bounds);
        Arbitrary<String> ends = Arbitraries.oneOf(Arbitraries.of("+"), bounds);
        Arbitrary<String> seen = Arbitraries.oneOf(Arbitraries.of("$", "+"), ids, digits);
        Arbitrary<String> looks = Arbitraries.oneOf(Arbitraries.just("XLEN a"),
                Combinators.combine(starts, ends, counts).as("XRANGE a %s %s%s"::formatted),
                Combinators.combine(ends, starts, counts).as("XREVRANGE a %s %s%s"::formatted));
        Arbitrary<String> reads = Combinators.combine(counts, Arbitraries.of("a a", "a b", "b a"), seen, seen)
                .as("XREAD%s STREAMS %s %s %s"::formatted);
        Arbitrary<String> setIds = Combinators.combine(ids,
                Arbitraries.of("", " ENTRIESADDED 0", " ENTRIESADDED 1", " ENTRIESADDED 2", " ENTRIESADDED 9"),
                Arbitraries.oneOf(Arbitraries.of(""), ids.map(" MAXDELETEDID "::concat))).as("XSETID a %s%s%s"::formatted);
        Arbitrary<String> settings = Combinators.combine(Arbitraries.of("entries", "bytes"), Arbitraries.of(0, 1, 2, 50))
                .as("CONFIG SET stream-node-max-%s %s"::formatted);
        return Arbitraries.frequencyOf(Tuple.of(10, additions), Tuple.of(4, removals), Tuple.of(8, looks),
                        Tuple.of(3, reads), Tuple.of(3, setIds), Tuple.of(1, settings))
                .map(Step::of).list().ofMinSize(1).ofMaxSize(40).withSizeDistribution(RandomDistribution.uniform())
                .withoutEdgeCases();
    }
}
