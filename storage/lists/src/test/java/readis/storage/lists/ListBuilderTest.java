package readis.storage.lists;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import readis.protocol.Bytes;
import readis.storage.HandClock;
import readis.storage.TestDatabase;
import readis.storage.listpack.Listpack;

/// Lists that an RDB file or SORT builds, and how a rewrite reads them.
class ListBuilderTest {

    private final ListRoom lists = new ListRoom(new TestDatabase().keyspace(), new HandClock());

    @ParameterizedTest
    @CsvSource({"3, 1, listpack, 1", "3, 3, listpack, 1", "3, 4, quicklist, 2", "3, 7, quicklist, 3",
        "-1, 300, listpack, 1", "-1, 2000, quicklist, 2"})
    void aListThatFitsOneNodeIsAListpack(String limit, int size, String encoding, int nodes) {
        lists.directives().getFirst().set(limit);
        List<Bytes> elements = IntStream.range(0, size).mapToObj(Bytes::of).toList();
        ListValue list = lists.listOf(elements);
        assertThat(list.encoding()).isEqualTo(encoding);
        assertThat(list.listpack().isPresent()).isEqualTo(nodes == 1);
        assertThat(list.nodes()).hasSize(nodes).hasSize(list.nodeCount());
        assertThat(visited(list, 0, size, false)).isEqualTo(elements);
        assertThat(visited(list, size - 1, size, true)).isEqualTo(elements.reversed());
        assertThat(visited(list, 1, size - 1, false)).isEqualTo(elements.subList(1, size));
    }

    @ParameterizedTest
    @CsvSource({"2, 1, listpack", "1, 1, quicklist", "-1, 4082, listpack", "-1, 4083, quicklist"})
    void aLoadedNodeBecomesAListpackOnlyWithinTheLimit(String limit, int length, String encoding) {
        lists.directives().getFirst().set(limit);
        ListBuilder builder = lists.newList();
        builder.append(listpack("x".repeat(length), "y"));
        assertThat(builder.build().encoding()).isEqualTo(encoding);
    }

    @Test
    void loadedNodesKeepTheirOrderAndForm() {
        ListBuilder builder = lists.newList();
        assertThat(builder.isEmpty()).isTrue();
        builder.append(listpack("a", "b"));
        assertThat(builder.isEmpty()).isFalse();
        builder.appendAlone(Bytes.of("c"));
        builder.push(Bytes.of("d"));
        ListValue list = builder.build();
        assertThat(list.nodes()).extracting(ListNode::packed).containsExactly(true, false, true);
        assertThat(visited(list, 0, list.size(), false)).map(Bytes::toString).containsExactly("a", "b", "c", "d");
    }

    @ParameterizedTest
    @CsvSource({"0, true", "3, false", "4, true"})
    void anElementFromTheThresholdOnGetsAPlainNode(long threshold, boolean isPacked) {
        lists.isolateElementsFrom(threshold);
        assertThat(lists.listOf(List.of(Bytes.of("abc"))).nodes().getFirst().packed()).isEqualTo(isPacked);
    }

    private static Listpack listpack(String... elements) {
        Listpack pack = new Listpack();
        List.of(elements).forEach(element -> pack.append(Bytes.of(element)));
        return pack;
    }

    private static List<Bytes> visited(ListValue list, long from, long count, boolean reverse) {
        List<Bytes> elements = new ArrayList<>();
        list.forEach(from, count, reverse, elements::add);
        return elements;
    }
}
