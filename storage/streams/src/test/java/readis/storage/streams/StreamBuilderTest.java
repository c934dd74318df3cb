package readis.storage.streams;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import readis.protocol.Bytes;
import readis.storage.TestDatabase;
import readis.storage.listpack.Listpack;

/// Streams that come from an RDB file.
class StreamBuilderTest {

    private static final Bytes NAME = Bytes.of("g");
    private static final StreamId FIRST = new StreamId(1, 1);
    /// The master entry, then 1-1 with its fields, a deleted 1-2, and 2-1 with other fields.
    private static final List<String> NODE = List.of("2 1 1 f 0  2 0 0 v 4  3 0 1 v 4  0 1 0 1 g w 6".split(" +"));

    @Test
    void aStreamThatIsRebuiltFromItsPartsIsTheSame() {
        TestDatabase database = TestDatabase.withSettings("stream-node-max-entries", "2").given("XADD a 1 f v",
                "XADD a 2 f v", "XADD a 3 g w", "XDEL a 1", "XGROUP CREATE a g 0", "XGROUP CREATE a h $",
                "XREADGROUP GROUP g p COUNT 1 STREAMS a >").advance(5).given("XCLAIM a g q 0 3 FORCE RETRYCOUNT 7")
                .advance(5).given("XREADGROUP GROUP g q STREAMS a 9");
        StreamValue stream = (StreamValue) database.keyspace().databases().getFirst().peek(Bytes.of("a")).orElseThrow();

        StreamBuilder builder = new StreamBuilder(new NodeLimits());
        stream.nodeIterator().forEachRemaining(node -> builder.node(node.id(), Listpack.read(node.bytes()).orElseThrow()));
        assertThat(builder.length()).isEqualTo(2);
        builder.mark(stream.lastId(), stream.entriesAdded(), stream.maxDeleted());
        assertThat(List.of("2-0", "3-0", "4-0")).map(id -> builder.entriesReadUpTo(IdSyntax.exact(Bytes.of(id))))
                .containsExactly(2L, 3L, ConsumerGroup.UNKNOWN);
        stream.groups().forEach((name, group) -> {
            builder.group(name, group.lastDelivered(), group.entriesRead());
            group.pending().forEach((id, entry) -> builder.pending(id, entry.deliveredAt(), entry.deliveries()));
            group.consumers().values().forEach(consumer -> {
                builder.consumer(consumer.name(), consumer.seen(), consumer.active());
                consumer.pending().keySet().forEach(builder::owned);
            });
        });
        for (StreamValue same : List.of(builder.build(), (StreamValue) stream.copy())) {
            assertThat(new StreamReport(same).full(0)).isEqualTo(new StreamReport(stream).full(0));
            assertThat(same.weight()).isEqualTo(stream.copy().weight());
        }
    }

    @Test
    void valuesThatXsetidWouldRefuseAreCorrected() {
        StreamBuilder builder = new StreamBuilder(new NodeLimits());
        builder.node(FIRST, listpack(NODE));
        StreamId last = new StreamId(5, 0);
        builder.mark(last, 1, StreamId.MAX);
        StreamValue stream = builder.build();
        assertThat(stream.entriesAdded()).isEqualTo(2);
        assertThat(stream.maxDeleted()).isEqualTo(last);
    }

    @Test
    void aNodeIsRefusedIfItIsCutOrAnyOfItsStructureIsWrong() {
        assertThat(StreamNode.read(FIRST, listpack(NODE))).isPresent();
        for (int i = 0; i < NODE.size(); i++) {
            assertThat(StreamNode.read(FIRST, listpack(NODE.subList(0, i)))).as("cut to %d elements", i).isEmpty();
            boolean isNumber = Character.isDigit(NODE.get(i).charAt(0));
            boolean isId = List.of(6, 7, 11, 12, 16, 17).contains(i);
            for (String wrong : !isNumber ? List.<String>of() : isId ? List.of("x") : List.of("x", "-1", "8")) {
                assertThat(StreamNode.read(FIRST, listpack(with(i, wrong)))).as("%s at %d", wrong, i).isEmpty();
            }
        }
        assertThat(StreamNode.read(FIRST, listpack(with(12, "0")))).as("an ID twice").isEmpty();
    }

    @Test
    void nodesMustAscendUpToTheLastId() {
        StreamBuilder builder = new StreamBuilder(new NodeLimits());
        assertThatIllegalArgumentException().isThrownBy(() -> builder.node(FIRST, listpack(with(0, "3"))));
        assertThatIllegalArgumentException().isThrownBy(() -> builder.node(new StreamId(1, 5), listpack(with(7, "-1"))));
        builder.node(FIRST, listpack(NODE));
        assertThatIllegalArgumentException().isThrownBy(() -> builder.node(new StreamId(2, 1), listpack(NODE)));
        assertThatIllegalArgumentException().isThrownBy(() -> builder.mark(new StreamId(2, 0), 3, StreamId.MIN));
    }

    /// Layouts that Redis has after XSETID lowered the last ID. Nodes are separated by commas; `x` marks a deleted entry.
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            5 x6                | 5 | 5
            x5 x6               | 1 |
            5 x9 6 x8 7         | 7 | 5 6 7
            5 x6 6              | 6 | 5 6
            5 x9, 6 7, 8 x9     | 8 | 5 6 7 8
            x5 x6 1             | 1 | 1
            1, 2, x5 x6         | 2 | 1 2
            3, 4, x5 x6 1 2, 6  | 6 | 1 2 3 4 6
            2, x5 x6 1 3        | 3 | 1 2 3
            """)
    void entriesThatAreStoredOutOfOrderAreSorted(String layout, long last, String expected) {
        StreamBuilder builder = new StreamBuilder(SmallNodes.of(3));
        Stream.of(layout.split(", ")).forEach(node -> add(builder, node, "f"));
        builder.mark(new StreamId(last, 0), 9, StreamId.MIN);
        StreamValue stream = builder.build();
        stream.add(new StreamId(last, 1), List.of(Bytes.of("f"), Bytes.of("v")));

        List<StreamId> ids = new ArrayList<>(Stream.ofNullable(expected).flatMap(text -> Stream.of(text.split(" ")))
                .map(StreamBuilderTest::id).toList());
        ids.add(new StreamId(last, 1));
        assertThat(stream.length()).isEqualTo(ids.size());
        assertThat(stream.firstId()).isEqualTo(ids.getFirst());
        EntryCursor all = stream.range(StreamId.MIN, StreamId.MAX);
        for (StreamId id : ids) {
            assertThat(all.advance()).isTrue();
            assertThat(all.id()).isEqualTo(id);
            assertThat(stream.contains(id)).as("XRANGE finds %s", id).isTrue();
            assertThat(stream.reverseRange(id, id).advance()).as("XREVRANGE finds %s", id).isTrue();
        }
        assertThat(all.advance()).isFalse();
        assertThat(stream.trim(new Trimming.ToId(ids.getLast(), false, 0))).isEqualTo(ids.size() - 1);
        stream.trim(new Trimming.ToLength(0, false, 0));
        assertThat(stream.weight()).isEqualTo(new StreamValue(new NodeLimits()).weight());
    }

    @Test
    void sortingMayNotMultiplyALongFieldName() {
        String layout = "x900 " + IntStream.range(1, 500).mapToObj(String::valueOf).collect(Collectors.joining(" "));
        StreamBuilder builder = new StreamBuilder(new NodeLimits());
        add(builder, layout, "f");
        assertThat(builder.length()).isEqualTo(499);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> add(new StreamBuilder(new NodeLimits()), layout, "f".repeat(10_000)));
    }

    /// A loader that searched the wide entry for its start at each insertion would take 10^10 steps.
    @Test
    @Timeout(20)
    void sortingDoesNotRereadAWideEntry() {
        StreamNode wide = StreamNode.of(id("900000"), Collections.nCopies(250_000, Bytes.of("f")));
        StreamBuilder builder = new StreamBuilder(new NodeLimits());
        builder.node(wide.id(), Listpack.read(wide.bytes()).orElseThrow());
        add(builder, IntStream.rangeClosed(1, 42_000).mapToObj(String::valueOf).collect(Collectors.joining(" ")), "f");
        assertThat(builder.length()).isEqualTo(42_001);
    }

    private static void add(StreamBuilder builder, String layout, String field) {
        List<String> entries = List.of(layout.split(" "));
        List<Bytes> words = List.of(Bytes.of(field), Bytes.of("v"));
        StreamNode node = StreamNode.of(id(entries.getFirst()), words);
        for (int i = 0; i < entries.size(); i++) {
            if (i > 0) {
                node.append(id(entries.get(i)), words);
            }
            if (entries.get(i).startsWith("x")) {
                node.delete(node.last());
            }
        }
        builder.node(node.id(), Listpack.read(node.bytes()).orElseThrow());
    }

    private static StreamId id(String entry) {
        return new StreamId(Long.parseLong(entry.replace("x", "")), 0);
    }

    @Test
    void namesAreUniqueAndEachPendingEntryHasOneConsumer() {
        StreamBuilder builder = new StreamBuilder(new NodeLimits());
        builder.group(NAME, FIRST, 0);
        assertThatIllegalArgumentException().isThrownBy(() -> builder.group(NAME, FIRST, 0));
        builder.pending(FIRST, 0, 1);
        assertThatIllegalArgumentException().isThrownBy(() -> builder.pending(FIRST, 0, 1));
        assertThatIllegalArgumentException().isThrownBy(builder::build);
        assertThatIllegalArgumentException().isThrownBy(() -> builder.group(Bytes.of("h"), FIRST, 0));
        builder.consumer(NAME, 0, -1);
        assertThatIllegalArgumentException().isThrownBy(() -> builder.consumer(NAME, 0, -1));
        builder.owned(FIRST);
        assertThatIllegalArgumentException().isThrownBy(() -> builder.owned(FIRST));
    }

    private static List<String> with(int index, String element) {
        List<String> changed = new ArrayList<>(NODE);
        changed.set(index, element);
        return changed;
    }

    private static Listpack listpack(List<String> elements) {
        Listpack pack = new Listpack();
        elements.forEach(element -> pack.append(Bytes.of(element)));
        return pack;
    }

    @Test
    void aWrappedDeliveryCountIsLoadedAsTheMaximum() {
        StreamBuilder builder = new StreamBuilder(new NodeLimits());
        builder.group(NAME, FIRST, 0);
        builder.pending(FIRST, 0, Long.MIN_VALUE);
        builder.consumer(NAME, 0, -1);
        builder.owned(FIRST);
        assertThat(builder.build().groups().get(NAME).pending().get(FIRST).deliveries()).isEqualTo(Long.MAX_VALUE);
    }
}
