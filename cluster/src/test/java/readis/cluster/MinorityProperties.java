package readis.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.GenerationMode;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import readis.cluster.RoutingProperties.Place;
import readis.laws.Law;
import readis.protocol.Bytes;

/// The side of a partition that has no majority.
class MinorityProperties {

    private static final long TICK = 100;
    private static final String THREE = "start a master - 1 0, b master - 2 1, c master - 3 2, d slave b 0";

    /// In each script, the master `a` and the replica `d` end up together without a majority. `a` keeps publishing to all
    /// nodes, and `d` gets CLUSTER FAILOVER FORCE.
    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("CLU-8")
    void aMinorityRefusesWritesAndElectsNoReplica(@ForAll("partitions") List<String> lines) {
        ClusterScript script = new ClusterScript();
        lines.forEach(script::play);
        BusSimulation run = script.run();
        assertThat(script.follow("a", "SET #0 1")).as("the reply to a> SET as the partition begins").containsExactly("OK");
        long timeout = run.view("a").settings().nodeTimeout().value();
        long limit = timeout * 3 / 2 + 2 * TICK;
        // A tick takes effect as its round ends, which in the simulation is a millisecond later.
        run.network().pass(1);
        for (long passed = 0; passed <= limit + 4 * timeout; passed += TICK) {
            if (passed >= limit) {
                assertThat(script.follow("a", "SET #0 1").getLast()).as("the reply to a> SET, %s ms later", passed)
                        .isEqualTo("CLUSTERDOWN The cluster is down");
            }
            if (passed == limit + timeout) {
                script.play("d> CLUSTER FAILOVER FORCE");
            }
            run.nodes().get("a").cluster().bus().publish(false, Bytes.EMPTY, Bytes.EMPTY);
            run.network().pass(TICK);
            assertThat(run.view("d").myself().isReplica() ? "replica" : "master")
                    .as("the role of d, %s ms later; it gets CLUSTER FAILOVER FORCE after %s ms", passed, limit + timeout)
                    .isEqualTo("replica");
        }
    }

    /// One master of three, exactly half, two of five, and sides that have most of the nodes but not of the voters.
    @Provide
    Arbitrary<List<String>> partitions() {
        Arbitrary<String> faults = Arbitraries.of(
                THREE + "; isolate a d",
                THREE + "; unplug a d",
                THREE + "; crash b c",
                THREE + ", m master - 4 3; isolate a c d",
                THREE + ", m master - 4 3; isolate a b d",
                THREE + ", m master - 4 3, n master - 5 4; isolate a c d",
                THREE + ", x master - 4, y master - 5; isolate a d x y",
                THREE + ", e slave a 0, f slave b 0; isolate a d e f",
                "start a master - 1 0, b master - 2 1, d slave b 0; isolate a d",
                "configure cluster-require-full-coverage yes; " + THREE + ", m master - 4 3-16383; isolate a c d",
                THREE + ", x master - 4; x> CLUSTER ADDSLOTS 3; wait 2500 ms; isolate a c d",
                THREE + "; isolate b c; wait 3500 ms; heal; wait 4000 ms; isolate a d");
        return Combinators.combine(Arbitraries.of(600, 2000), faults)
                .as((timeout, lines) -> ClusterScript.lines("configure cluster-node-timeout " + timeout, lines));
    }

    /// The other side accepts connections but never answers, as behind a proxy.
    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("CLU-8")
    void reconnectingDoesNotDelayTheRefusal(@ForAll("timeouts") int timeout, @ForAll boolean doConnectionsBreak) {
        ScriptedNode node = RoutingProperties.nodeAt(Place.OWNER).set("node-timeout", timeout);
        node.advance(timeout);
        Stream.of("b", "c").forEach(peer -> node.from(peer).send(MessageType.PONG));
        Set<Long> established = new HashSet<>(node.links.keySet());
        long limit = timeout * 3L / 2 + 2 * TICK;
        for (long passed = 0; passed < limit; passed += TICK) {
            node.tick(TICK);
            List.copyOf(node.links.keySet()).stream().filter(established::add)
                    .forEach(link -> node.cluster.bus().connected(link, "a"));
            if (doConnectionsBreak) {
                established.forEach(node.cluster.bus()::closed);
            }
        }
        assertThat(node.route("SET #0 1")).as("the gate's verdict on SET, %s ms after the last PONG", limit)
                .isEqualTo("CLUSTERDOWN The cluster is down");
    }

    @Provide
    Arbitrary<Integer> timeouts() {
        return Arbitraries.of(200, 15_000);
    }

    /// Of the voters, only `b` votes, but in each attempt and twice. `e` is a replica, and `x` has no slots.
    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("CLU-8")
    void theVotesOfAMinorityNeverAddUp(@ForAll boolean isForced, @ForAll boolean haveBothFailed) {
        ScriptedNode node = new ScriptedNode("d", Topology.SMALL.with("a master,fail - 1 0-1", "x master - 0",
                "c master,fail" + (haveBothFailed ? "" : "?") + " - 3 4-5"));
        for (int attempt = 1; attempt <= 3; attempt++) {
            node.advance(4 * ScriptedNode.TIMEOUT + 1);
            if (isForced) {
                node.call("CLUSTER FAILOVER FORCE");
            }
            node.advance(1000);
            Stream.of("b", "b", "e", "x").forEach(peer -> node.from(peer).send(MessageType.AUTH_ACK));
            assertThat(node.map.owner(0).orElseThrow().ip())
                    .as("the owner of slot 0, after votes of b, b, e and x in attempt %s of d", attempt).isEqualTo("a");
        }
    }

    /// The node has had no PONG for a node timeout. A write is refused wherever it comes from, even in a migrating slot.
    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("CLU-8")
    void noGateLetsAWriteThrough(@ForAll("masters") Place place, @ForAll("writes") String write) {
        ScriptedNode node = RoutingProperties.nodeAt(place);
        node.call("BLPOP #0gone 0");
        node.tick(1);
        node.tick(0);
        assertThat(node.calls).as("what happens to a blocked BLPOP").contains("unblock CLUSTERDOWN The cluster is down");
        for (String flag : List.of("READWRITE", "READONLY", "ASKING")) {
            for (Origin origin : Origin.values()) {
                node.call(flag);
                assertThat(origin.verdict(node, write)).as("the gate's verdict after %s, origin %s", flag, origin)
                        .containsAnyOf("is down", "non local key");
            }
        }
    }

    @Provide
    Arbitrary<Place> masters() {
        return Arbitraries.of(Place.OWNER, Place.SOURCE, Place.TARGET);
    }

    @Provide
    Arbitrary<String> writes() {
        return Arbitraries.of("SET #0here 1", "DEL #0here #0too", "BLPOP #0here 0", "SORT #0here STORE #0too",
                "MIGRATE b 1 #0here 0 1", "RESTORE-ASKING #0gone", "EVAL script 1 #0here");
    }
}
