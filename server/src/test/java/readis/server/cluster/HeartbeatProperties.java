package readis.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static readis.server.TestWorld.assertOk;
import static readis.server.TestWorld.ip;
import static readis.server.TestWorld.numberAfter;

import java.util.HashSet;
import java.util.Set;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import readis.laws.Law;
import readis.persistence.LosingDisk;
import readis.server.InMemoryServer;
import readis.server.TestWorld;

/// The timing of PINGs and PONGs between two cluster nodes. With no third node, gossip reports no PONGs.
class HeartbeatProperties {

    private static final int SECONDS = 5;

    private TestWorld world;
    private InMemoryServer node;
    private InMemoryServer peer;

    /// At the default `hz` of 10, a node pings one peer per second.
    @Property
    @Law("SRV-80")
    void aFasterTickAtMostDoublesThePings(@ForAll("tickRates") int hz) {
        meet();
        assertOk(node, "CONFIG SET hz " + hz);
        long before = pingsSent();
        world.run(SECONDS * 1000);
        assertThat(pingsSent() - before).as("PINGs in %s seconds", SECONDS).isBetween(1L, 2L * SECONDS);
    }

    /// The cluster works on every `hz / 10`th tick, rounded down, so 19 is the worst case. 500 is the highest rate.
    @Provide
    Arbitrary<Integer> tickRates() {
        return Arbitraries.of(10, 19, 20, 100, 500);
    }

    @Example
    void aPongIsTimedWhenItArrives() {
        meet();
        world.link(peer, node).delay(3); // ms: a PONG arrives between two ticks
        Set<Long> arrivals = new HashSet<>();
        world.servers.network().tap(segment -> {
            boolean isFromPeer = segment.due() > segment.sent();
            if (isFromPeer) {
                arrivals.add(world.servers.millis());
            }
        });
        world.run(SECONDS * 1000);

        // A line of CLUSTER NODES has the address, flags, master, time of the pending PING and time of the last PONG.
        long lastPong = numberAfter(ip(peer) + ":\\S+ master - \\d+ ", node.text("CLUSTER NODES"));
        assertThat(lastPong).isIn(arrivals);
    }

    private void meet() {
        world = new TestWorld();
        node = world.node("192.0.2.1", new LosingDisk());
        peer = world.node("192.0.2.2", new LosingDisk());
        assertOk(node, "CLUSTER MEET 192.0.2.2 6379");
        world.servers.runUntil(() -> node.text("CLUSTER INFO").contains("ping_sent:"));
    }

    private long pingsSent() {
        return numberAfter("ping_sent:", node.text("CLUSTER INFO"));
    }
}
