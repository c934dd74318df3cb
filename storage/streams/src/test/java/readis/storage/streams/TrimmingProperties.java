package readis.storage.streams;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tuple;
import net.jqwik.api.Tuple.Tuple2;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.statistics.Statistics;
import net.jqwik.api.statistics.StatisticsReport;
import readis.laws.Law;
import readis.protocol.Reply;
import readis.storage.TestDatabase;

/// A trimming with `~` is cheap, since only whole nodes go.
class TrimmingProperties {

    @Property(tries = 500)
    @Law("STO-53")
    @StatisticsReport(onFailureOnly = true)
    void approximateTrimmingTakesWholeNodes(@ForAll("trimmings") Tuple2<List<LogChange>, Trimming> trimming) {
        boolean trimmed = takesWholeNodes(trimming);
        Statistics.label("something went").collect(trimmed);
        Statistics.label("something went").coverage(went -> went.check(true).percentage(share -> share >= 10));
    }

    /// The same through the commands, on a stream of full nodes. LIMIT defaults to a hundred nodes, and 0 means none.
    @Property(tries = 200)
    @Law("STO-53")
    void theCommandsTrimWholeNodesUpToTheLimit(@ForAll @IntRange(min = 1, max = 3) int nodeSize,
            @ForAll("nodeCounts") int nodes, @ForAll @IntRange(min = 1, max = 4) int kept, @ForAll("limits") String limit,
            @ForAll boolean byId, @ForAll boolean byXadd) {
        TestDatabase database = TestDatabase.withSettings("stream-node-max-entries", "" + nodeSize);
        int length = nodes * nodeSize;
        IntStream.range(1, length).forEach(id -> database.given("XADD a " + id + " f v"));
        String trimming = (byId ? "MINID ~ " + (length - kept + 1) : "MAXLEN ~ " + kept) + limit;
        int most = limit.isEmpty() ? 100 * nodeSize : Integer.parseInt(limit.substring(" LIMIT ".length()));
        int removed = Math.min(length - kept, most == 0 ? length : most) / nodeSize * nodeSize;

        if (byXadd) {
            database.given("XADD a " + trimming + " " + length + " f v");
        } else {
            database.given("XADD a " + length + " f v");
            assertThat(database.run("XTRIM a " + trimming)).as(trimming).isEqualTo(Reply.integer(removed));
        }
        assertThat(database.run("XLEN a")).as("XLEN after %s", trimming).isEqualTo(Reply.integer(length - removed));
    }

    @Provide
    Arbitrary<Integer> nodeCounts() {
        return Arbitraries.of(4, 105);
    }

    @Provide
    Arbitrary<String> limits() {
        return Arbitraries.of("", " LIMIT 0", " LIMIT 2", " LIMIT 3");
    }

    /// Walks the nodes that there were as their sizes say. Says whether anything had to go.
    static boolean takesWholeNodes(Tuple2<List<LogChange>, Trimming> trimming) {
        EntryLog log = new EntryLog(SmallNodes.of(3));
        List<StreamId> given = new ArrayList<>();
        trimming.get1().forEach(change -> LogChange.apply(change, log, given));
        Trimming how = trimming.get2();
        List<StreamNode> nodes = new ArrayList<>(log.nodes().values());
        long left = log.length();
        long gone = 0;
        while (!nodes.isEmpty() && mayGo(nodes.getFirst(), left, how)
                && (how.limit() == 0 || gone + nodes.getFirst().count() <= how.limit())) {
            StreamNode first = nodes.removeFirst();
            left -= first.count();
            gone += first.count();
        }
        log.trim(how);
        assertThat(log.nodes().values()).as("nodes after %s", how).containsExactlyElementsOf(nodes);
        assertThat(log.length()).isEqualTo(left).isEqualTo(nodes.stream().mapToLong(StreamNode::count).sum());
        assertThat(log.first()).isEqualTo(first(log));
        return gone > 0;
    }

    private static boolean mayGo(StreamNode node, long left, Trimming how) {
        return switch (how) {
            case Trimming.ToLength(long length, _, _) -> left > length && left - node.count() >= length;
            case Trimming.ToId(StreamId least, _, _) -> node.id(node.last()).compareTo(least) < 0;
        };
    }

    private static StreamId first(EntryLog log) {
        EntryCursor cursor = log.range(StreamId.MIN, StreamId.MAX);
        return cursor.advance() ? cursor.id() : StreamId.MIN;
    }

    @Provide
    Arbitrary<Tuple2<List<LogChange>, Trimming>> trimmings() {
        Arbitrary<Long> limits = Arbitraries.of(0L, 0L, 1L, 3L, 5L, 7L);
        Arbitrary<Trimming> toLength = Combinators.combine(Arbitraries.longs().between(0, 12), limits)
                .as((length, limit) -> new Trimming.ToLength(length, true, limit));
        Arbitrary<Trimming> toId = Combinators.combine(Arbitraries.of(0L, 5L, 1005L, 2005L, 9005L),
                Arbitraries.longs().between(0, 20), limits)
                .as((ms, sequence, limit) -> new Trimming.ToId(new StreamId(ms, sequence), true, limit));
        return Combinators.combine(LogChange.changes(), Arbitraries.oneOf(toLength, toId)).as(Tuple::of);
    }
}
