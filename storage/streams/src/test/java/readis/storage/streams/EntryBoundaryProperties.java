package readis.storage.streams;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.RandomDistribution;
import readis.laws.Law;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.storage.Conversation;

/// A node stores IDs as differences, and numeric fields and values as integers of several widths. None of that may show.
class EntryBoundaryProperties {

    record Entry(BigInteger milliseconds, BigInteger sequence, Bytes field, Bytes value) {

        String id() {
            return milliseconds + "-" + sequence;
        }
    }

    @Property(tries = 200)
    @Law("STO-50")
    void everyEntryIsReadBackAsItWasAdded(@ForAll("entries") List<Entry> entries) {
        Conversation server = new Conversation(SmallNodes.rooms(4));
        List<Reply> expected = new ArrayList<>();
        for (Entry entry : entries) {
            Reply id = Reply.bulk(entry.id());
            List<Bytes> xadd = List.of(Bytes.of("XADD"), Bytes.of("a"), Bytes.of(entry.id()), entry.field(), entry.value());
            assertThat(server.ask(Request.of(xadd))).isEqualTo(id);
            expected.add(Reply.array(id, Reply.array(Reply.bulk(entry.field()), Reply.bulk(entry.value()))));
            assertThat(server.ask("XRANGE a " + entry.id() + " " + entry.id())).isEqualTo(Reply.array(expected.getLast()));
        }
        assertThat(server.ask("XRANGE a - +")).isEqualTo(new Reply.Array(expected));
        assertThat(server.ask("XREVRANGE a + -")).isEqualTo(new Reply.Array(expected.reversed()));
    }

    @Provide
    Arbitrary<List<Entry>> entries() {
        Arbitrary<BigInteger> parts = numbers().filter(number -> number.signum() > 0 && number.bitLength() <= 64);
        Arbitrary<Bytes> words = Arbitraries.oneOf(
                Combinators.combine(Arbitraries.of("", "-", "0", "+"), numbers()).as((prefix, number) -> prefix + number),
                Arbitraries.of("", "f", "a\u00ffb", "1\u00c32", "1\u00002")).map(Bytes::ofLatin1);
        Comparator<Entry> byId = Comparator.comparing(Entry::milliseconds).thenComparing(Entry::sequence);
        return Combinators.combine(parts, parts, words, words).as(Entry::new).list().ofMaxSize(10).uniqueElements(Entry::id)
                .map(entries -> entries.stream().sorted(byId).toList()).withoutEdgeCases();
    }

    /// The powers of two up to 2^64 and their neighbors: numbers of every length, in bits and in digits.
    private static Arbitrary<BigInteger> numbers() {
        Arbitrary<Integer> exponents = Arbitraries.integers().between(0, 64).withDistribution(RandomDistribution.uniform());
        return Combinators.combine(exponents, Arbitraries.of(-1, 0, 1))
                .as((exponent, offset) -> BigInteger.TWO.pow(exponent).add(BigInteger.valueOf(offset)));
    }
}
