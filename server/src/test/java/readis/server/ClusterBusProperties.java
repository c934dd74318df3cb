package readis.server;

import static org.assertj.core.api.Assertions.assertThat;
import static readis.server.TestWorld.afterCrash;
import static readis.server.TestWorld.ask;
import static readis.server.TestWorld.assertOk;
import static readis.server.TestWorld.inspect;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.lifecycle.BeforeTry;
import readis.laws.Law;
import readis.server.cluster.InMemoryCluster;

/// The sockets of the cluster bus, among three masters and a replica of the first.
class ClusterBusProperties {

    private static final int BUS_PORT = 16_379;
    /// Where a message has its sender's current epoch.
    private static final int EPOCH_OFFSET = 16;

    /// What happens between the first node and another one.
    enum Event { KILL_OUTBOUND, KILL_INBOUND, RESET, PARTITION, RESTART, MEET_REFUSING, MEET_UNREACHABLE }

    /// Why a link to a stalled node ends.
    enum Ending { BUFFER_LIMIT, FULL_HEAP, PEER_DIES }

    private TestWorld world;
    private List<InMemoryServer> nodes;
    private InMemoryServer first;

    @BeforeTry
    void startCluster() {
        world = new TestWorld();
        nodes = new ArrayList<>(InMemoryCluster.start(world.servers, 4));
        nodes.forEach(node -> assertOk(node, "CONFIG SET cluster-node-timeout 4000"));
        first = nodes.getFirst();
        assertOk(nodes.getLast(), "CLUSTER REPLICATE " + first.text("CLUSTER MYID"));
    }

    private static long number(String text, String label) {
        return Long.parseLong(text.replaceAll("(?s).*" + label + "(\\d+).*", "$1"));
    }

    /// The unsent bytes of each of the first node's links in this direction.
    private List<Long> links(String direction) {
        return Stream.of(inspect(first, "CLUSTER", "LINKS").split("}"))
                .filter(link -> link.contains("direction=" + direction)).map(link -> number(link, "used=")).toList();
    }

    /// Runs the servers, and checks meanwhile that the first node has one socket per outbound link.
    private void run(int millis) {
        for (int passed = 0; passed < millis; passed += 100) {
            world.run(100);
            assertThat(first.openSockets()).filteredOn(socket -> socket.remoteAddress().getPort() == BUS_PORT)
                    .hasSameSizeAs(links("to"));
        }
    }

    @Provide
    Arbitrary<List<Event>> events() {
        return Arbitraries.shuffle(Event.values());
    }

    @Property(tries = 3)
    @Law("SRV-71")
    void theSocketsAreTheLinksAndCarryEachMessageOnce(@ForAll("events") List<Event> events,
            @ForAll @IntRange(min = 1, max = 3) int peer) throws IOException {
        for (Event event : events) {
            InMemoryServer other = nodes.get(peer);
            switch (event) {
                case KILL_OUTBOUND -> assertOk(first, "DEBUG CLUSTERLINK KILL TO " + other.text("CLUSTER MYID"));
                case KILL_INBOUND -> assertOk(first, "DEBUG CLUSTERLINK KILL FROM " + other.text("CLUSTER MYID"));
                case RESET -> world.link(first, other).resetAfter(100);
                case PARTITION -> world.link(first, other).cut();
                case MEET_REFUSING -> assertOk(first, "CLUSTER MEET 192.0.2.99 6379");
                case MEET_UNREACHABLE -> assertOk(first, "CLUSTER MEET 2001:db8::1 6379");
                case RESTART -> {
                    other.kill();
                    nodes.set(peer, world.node(other.ip(), other.disk().crash(_ -> 0)));
                }
            }
            first.call("PUBLISH traffic " + event);
            run(500);
            world.servers.network().heal();
        }
        run(6000);
        assertThat(first.openSockets()).filteredOn(socket -> socket.localAddress().getPort() == BUS_PORT).hasSize(3);
        assertThat(links("from")).hasSameSizeAs(links("to")).hasSize(3);
        assertThat(first.text("CLUSTER NODES")).as("after the handshakes have timed out").hasLineCount(4);

        InMemoryClient subscriber = new InMemoryClient(world, nodes.getLast());
        subscriber.ask("SUBSCRIBE b");
        subscriber.ask("SSUBSCRIBE b");
        first.call("EVAL \"redis.call('PUBLISH', 'b', 1) redis.call('SPUBLISH', 'b', 2) redis.call('PUBLISH', 'b', 3)\" 0");
        assertOk(first, "SETTAG b v old");
        assertThat(ask(nodes.get(1), "INVALIDATE old")).isEqualTo("0");
        assertThat(ask(first, "EXISTS b")).as("the key that a module's message deletes").isEqualTo("0");
        assertThat(List.of(subscriber.receive(), subscriber.receive(), subscriber.receive(), subscriber.ask("PING")))
                .containsExactly("[message b 1]", "[smessage b 2]", "[message b 3]", "[pong ]");
    }

    @Property
    @Law("SRV-71")
    void unsentBytesCountUntilTheirLinkEnds(@ForAll Ending ending) {
        nodes.get(1).pause(true);
        String publish = "EVAL \"redis.call('PUBLISH', 'c', string.rep('x', 600000))\" 0";
        List.of("MULTI", publish, publish, "CLUSTER LINKS").forEach(first::call);
        assertThat(ask(first, "EXEC")).as("before they are released").containsPattern("used 120\\d{4}\\b");
        run(300);
        assertThat(links("to")).filteredOn(unsent -> unsent > 1_150_000 && unsent < 1_200_000).hasSize(1);
        assertThat(first.heldExpendables()).hasSize(1);
        switch (ending) {
            case BUFFER_LIMIT -> assertOk(first, "CONFIG SET cluster-link-sendbuf-limit 1mb");
            case FULL_HEAP -> first.heldExpendables().getFirst().release().run();
            case PEER_DIES -> nodes.get(1).kill();
        }
        run(300);
        assertThat(links("to")).allMatch(unsent -> unsent < 5000);
        assertThat(first.heldExpendables()).isEmpty();
    }

    /// The third node adopts each new epoch of the first two, and repeats it in its PONGs.
    @Property(tries = 2)
    @Law("SRV-25")
    void noMessageCarriesAnUnsavedEpoch(@ForAll @IntRange(max = 1) int start) {
        Set<Long> sent = new HashSet<>();
        world.servers.network().onSend(segment -> {
            if (segment.text().startsWith("RCmb") && world.servers.running().equals(nodes.get(2).ip())) {
                long epoch = segment.bytes().getLong(EPOCH_OFFSET);
                assertThat(epoch).isLessThanOrEqualTo(number(afterCrash(nodes.get(2), "nodes.conf"), "currentEpoch "));
                sent.add(epoch);
            }
        });
        for (int i = start; i < start + 4; i++) {
            nodes.get(i % 2).call("CLUSTER BUMPEPOCH");
            world.run(2500);
        }
        assertThat(sent).hasSizeGreaterThan(3);
    }

    /// Each node is pinged after half the node timeout, and one more per second. Gossip reports PONGs in whole seconds.
    @Property(tries = 2)
    @Law("SRV-71")
    void aFasterTickSendsNoMorePingsAndPongsAreTimedOnArrival(@ForAll @IntRange(min = 100, max = 200) int hz) {
        assertOk(first, "CONFIG SET hz " + hz);
        world.link(nodes.get(1), first).delay(3);
        Set<Long> arrivals = new HashSet<>();
        world.servers.network().tap(segment -> arrivals.add(segment.due() > segment.sent() ? world.servers.millis() : 0));
        long before = number(first.text("CLUSTER INFO"), "ping_sent:");
        world.run(4000);
        assertThat(number(first.text("CLUSTER INFO"), "ping_sent:") - before).isBetween(1L, 12L);
        assertThat(number(first.text("CLUSTER NODES"), "192.0.2.2:\\S+ master - \\d+ "))
                .matches(pong -> arrivals.contains(pong) || pong % 1000 == 0);
    }
}
