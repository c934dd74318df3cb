package readis.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.GenerationMode;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import readis.cluster.RoutingProperties.Place;
import readis.laws.Law;

/// Transactions that name shard channels: EXEC passes exactly if each of its commands would pass alone.
class ChannelTransactionProperties {

    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("CLU-16")
    void aReplicaServesATransactionIfItServesEachCommand(@ForAll("transactions") List<String> lines,
            @ForAll boolean readOnly) {
        ScriptedNode node = RoutingProperties.nodeAt(Place.REPLICA);
        node.call(readOnly ? "READONLY" : "READWRITE");
        assertRoutedLikeItsCommands(node, lines);
    }

    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("CLU-16")
    void soDoesAClusterThatIsDown(@ForAll("transactions") List<String> lines, @ForAll boolean reads,
            @ForAll boolean messages) {
        assertRoutedLikeItsCommands(new ScriptedNode("a", Topology.SMALL).set("allow-reads-when-down", reads)
                .set("allow-pubsubshard-when-down", messages), lines);
    }

    private static void assertRoutedLikeItsCommands(ScriptedNode node, List<String> lines) {
        List<String> refusals = lines.stream().map(node::route).filter(verdict -> !verdict.equals("pass")).toList();
        lines.stream().map(ScriptedNode::request).forEach(node.queued::add);
        assertThat(node.route("EXEC")).isIn(refusals.isEmpty() ? List.of("pass") : refusals);
    }

    @Provide
    Arbitrary<List<String>> transactions() {
        return Arbitraries.of("SPUBLISH #0news 1", "GET #0here", "SET #0here 1", "EVAL s 1 #0here", "DBSIZE").list()
                .ofMinSize(1).ofMaxSize(2);
    }
}
