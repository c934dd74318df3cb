package readis.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.GenerationMode;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.statistics.Statistics;
import net.jqwik.api.statistics.StatisticsReport;
import readis.cluster.ClusterMessage.Failure;
import readis.laws.Law;

/// PFAIL, FAIL, and the cluster state that follows from them.
@StatisticsReport(onFailureOnly = true)
class FailureDetectionProperties {

    private static final long TIMEOUT = ScriptedNode.TIMEOUT;

    /// Gossip about `c`, after a delay.
    record Report(String from, NodeFlag flag, long delay) {
    }

    @Provide
    Arbitrary<List<Report>> reports() {
        return Combinators.combine(Arbitraries.of("b", "m", "n", "e"),
                Arbitraries.of(NodeFlag.PFAIL, NodeFlag.FAIL, NodeFlag.MASTER), Arbitraries.of(0L, 1L, 2 * TIMEOUT))
                .as(Report::new).list().ofMinSize(4).ofMaxSize(15);
    }

    @Property(tries = 300)
    @Law("CLU-14")
    void failNeedsSuspicionAndAMajorityOfFreshReports(@ForAll boolean isMaster, @ForAll boolean suspects,
            @ForAll("reports") List<Report> reports) {
        ScriptedNode node = new ScriptedNode(isMaster ? "a" : "d",
                Topology.SMALL.with("m master - 4 6", "n master - 5 7",
                        suspects ? "c master,fail? - 3 4" : "c master - 3 4"));
        Map<String, Long> fresh = new HashMap<>();
        boolean failed = false;
        for (Report report : reports) {
            node.advance(report.delay());
            node.from(report.from()).gossip("c", report.flag()).send(MessageType.PING);
            fresh.remove(report.from());
            fresh.values().removeIf(time -> time < node.now - 2 * TIMEOUT);
            if (report.flag() != NodeFlag.MASTER && !report.from().equals("e")) {
                fresh.put(report.from(), node.now);
            }
            failed |= suspects && fresh.size() >= (isMaster ? 2 : 3);
            assertThat(node.node("c").is(NodeFlag.FAIL))
                    .as("whether c is marked FAIL, with recent reports from the masters %s", new TreeSet<>(fresh.keySet()))
                    .isEqualTo(failed);
            assertThat(node.sent(MessageType.FAIL)).hasSize(failed ? 6 : 0);
        }
        Statistics.label("failed").collect(failed).coverage(coverage -> coverage.check(true).count(count -> count > 15));
    }

    @Property
    @Law("CLU-14")
    void suspicionTakesAWholeTimeoutOfSilence(@ForAll boolean isOver, @ForAll boolean hasSentMessage,
            @ForAll boolean isSole) {
        ScriptedNode node = new ScriptedNode("a", isSole ? Topology.of("a master - 1 0", "d slave a 0") : Topology.SMALL);
        node.advance(1);
        if (hasSentMessage) {
            node.from("d").send(MessageType.PING);
        }
        node.cluster.bus().connected(node.link("d", true), "a");
        node.tick(isOver ? TIMEOUT : TIMEOUT - 1);
        assertThat(node.node("d").is(isSole ? NodeFlag.FAIL : NodeFlag.PFAIL))
                .as("whether %s after a silence of %s the node timeout",
                        isSole ? "the only master marks its replica FAIL" : "a master marks its replica PFAIL",
                        isOver && !hasSentMessage ? "more than" : "at most")
                .isEqualTo(isOver && !hasSentMessage);
    }

    @Property
    @Law("CLU-14")
    void aMasterWithSlotsStaysFailedForTwoTimeouts(@ForAll @IntRange(max = 2) int kind, @ForAll boolean isOver) {
        ScriptedNode node = new ScriptedNode("a", Topology.SMALL.with("x master - 0"));
        String name = List.of("c", "d", "x").get(kind);
        node.from("b").send(MessageType.FAIL, new Failure(Topology.id(name)));
        node.advance(2 * TIMEOUT + (isOver ? 1 : 0));
        node.from("b").send(MessageType.FAIL, new Failure(Topology.id(name)));
        node.from(name).send(MessageType.PONG);
        assertThat(node.node(name).is(NodeFlag.FAIL)).isEqualTo(kind == 0 && !isOver);
    }

    @Provide
    Arbitrary<List<String>> conditions() {
        return Arbitraries.of("", ",fail?", ",fail").list().ofMaxSize(3);
    }

    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("CLU-8")
    void aNodeServesOnlyWithAMajorityAndCoverage(@ForAll("conditions") List<String> others, @ForAll boolean hasGap,
            @ForAll boolean requiresCoverage) {
        Topology topology = Topology.of("a master - 1 " + others.size() + (hasGap ? "-99" : "-16383"), "x master - 0");
        for (int i = 0; i < others.size(); i++) {
            topology = topology.with("m%s master%s - 0 %s".formatted(i, others.get(i), i));
        }
        ScriptedNode node = new ScriptedNode("a", topology).set("require-full-coverage", requiresCoverage);
        node.tick(1999);
        assertThat(node.isUp()).as("up within two seconds of a restart").isFalse();
        node.tick(1);
        assertThat(node.isUp()).as("whether a serves requests, with the map %s", topology)
                .isEqualTo(2 * (1 + Collections.frequency(others, "")) > 1 + others.size()
                && !(requiresCoverage && (hasGap || others.contains(",fail"))));
    }

    @Property
    @Law("CLU-8")
    void aMasterWaitsAfterRejoiningTheMajority(@ForAll boolean isMaster) {
        ScriptedNode node = new ScriptedNode(isMaster ? "a" : "d", Topology.SMALL);
        node.tick(TIMEOUT + 1);
        node.tick(0);
        Stream.of("b", "c").forEach(peer -> node.from(peer).send(MessageType.PONG));
        node.tick(TIMEOUT - 1);
        assertThat(node.isUp()).as("whether it serves within a node timeout of rejoining").isEqualTo(!isMaster);
        node.tick(1);
        assertThat(node.isUp()).as("whether it serves a node timeout after rejoining").isTrue();
    }
}
