package readis.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static readis.server.TestWorld.ask;
import static readis.server.TestWorld.assertOk;
import static readis.server.TestWorld.ip;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.RandomDistribution;
import net.jqwik.api.lifecycle.BeforeTry;
import readis.laws.Law;
import readis.persistence.LosingDisk;
import readis.protocol.Reply;
import readis.server.InMemoryClient;
import readis.server.InMemoryServer;
import readis.server.TestWorld;
import readis.server.network.InMemorySocket;

/// MIGRATE to three servers, of which two share a host and two a port.
class MigrateProperties {

    /// The delay of a slow link. One timeout is shorter than it, and the other longer.
    private static final int SLOW_MS = 20;
    private static final int SHORT_TIMEOUT_MS = SLOW_MS / 2;
    private static final int LONG_TIMEOUT_MS = 3 * SLOW_MS;
    /// What a call may take beyond its timeout: the request, the reply and the steps before the one that waits.
    private static final int OVERHEAD_MS = 5;
    private static final int CACHE_MS = 10_000;
    /// Two ticks, so that the source has looked for idle connections.
    private static final int CLEANUP_MS = 200;
    /// More than a socket's buffer holds.
    private static final int LARGE_VALUE_BYTES = 40_000;
    private static final int PORT = 6379;
    private static final int BUS_PORT = 16_379;
    private static final String UNUSED_PORT = "7";

    enum Condition { HEALTHY, SLOW, CUT, CLOSED_BY_TARGET, NO_LISTENER }

    record Move(int target, int database, boolean isLarge, int timeout, Condition condition) {

        int valueLength() {
            return isLarge ? LARGE_VALUE_BYTES : 1;
        }

        boolean timesOut() {
            return condition == Condition.CUT || (condition == Condition.SLOW && timeout < SLOW_MS);
        }

        boolean succeeds() {
            return !timesOut() && condition != Condition.NO_LISTENER;
        }

        /// As in Redis, a refused connection shows only at the first write. A small value fits into the socket, so it is
        /// the wait for the reply that times out.
        String failingStep(boolean isConnected) {
            if (condition == Condition.CUT && !isConnected) {
                return "connecting";
            }
            return condition == Condition.NO_LISTENER || isLarge ? "writing" : "reading";
        }
    }

    private TestWorld world;
    private InMemoryServer source;
    private List<InMemoryServer> targets;

    @BeforeTry
    void createWorld() {
        world = new TestWorld();
    }

    @Property(tries = 5, edgeCases = EdgeCasesMode.NONE)
    @Law("SRV-74")
    void aKeyMovesToItsTargetOrStays(@ForAll("moves") List<Move> moves) {
        startServers();
        for (Move move : moves) {
            String key = createKey(move);
            String reply = migrate(key, move).reply();
            if (move.succeeds()) {
                assertThat(reply).isEqualTo("OK");
                assertThat(ask(source, "EXISTS " + key)).as("the key on the source").isEqualTo("0");
                assertOk(target(move), "SELECT " + move.database());
                assertHasKey(target(move), key, move);
            } else {
                assertThat(reply).startsWith("IOERR");
                assertHasKey(source, key, move);
            }
        }
    }

    @Property
    @Law("SRV-74")
    void aStepThatCannotFinishFailsByItsTimeout(@ForAll("failingMoves") Move move, @ForAll boolean isConnected) {
        startServers();
        if (isConnected) {
            migrateWithoutFault();
        }

        Outcome outcome = migrate(createKey(move), move);

        assertThat(outcome.reply()).startsWith("IOERR error or timeout " + move.failingStep(isConnected));
        long wait = move.timesOut() ? move.timeout() : 0;
        assertThat(outcome.millis()).as("the duration in ms").isBetween(wait, wait + OVERHEAD_MS);
    }

    /// The model maps each target to the socket of its last successful move, until that socket fails.
    @Property(tries = 5, edgeCases = EdgeCasesMode.NONE)
    @Law("SRV-74")
    void eachTargetKeepsOneConnectionUntilItFails(@ForAll("moves") List<Move> moves) {
        startServers();
        Map<Integer, InMemorySocket> cached = new HashMap<>();
        for (Move move : moves) {
            migrate(createKey(move), move);
            if (move.timesOut() || move.condition() == Condition.CLOSED_BY_TARGET) {
                cached.remove(move.target());
            }
            if (move.succeeds()) {
                cached.putIfAbsent(move.target(), outboundSockets().getLast());
            }
            assertThat(outboundSockets()).as("sockets after %s", move).containsExactlyInAnyOrderElementsOf(cached.values());
        }
        world.run(CLEANUP_MS); // INFO counts a failed connection until then
        assertThat(source.text("INFO stats")).contains("migrate_cached_sockets:" + cached.size());
    }

    @Example
    @Law("SRV-74")
    void anIdleConnectionIsClosedAfterTenSeconds() {
        startServers();
        migrateWithoutFault();
        world.run(CACHE_MS - CLEANUP_MS);
        assertThat(outboundSockets()).as("sockets just before").hasSize(1);
        world.run(2 * CLEANUP_MS);
        assertThat(outboundSockets()).as("sockets just after").isEmpty();
    }

    @Example
    void theTargetCountsNoSanitizationByDefault() {
        startServers();
        migrateWithoutFault();
        assertThat(targets.getFirst().text("INFO stats")).contains("dump_payload_sanitizations:0");
    }

    /// The in-memory network closes all sockets of a server that exits, so the adapter is closed on its own.
    @Property
    @Law("SRV-74")
    void closingTheAdapterClosesItsSockets(@ForAll boolean isCluster) throws IOException {
        source = world.servers.start("192.0.2.1", "cluster-enabled " + (isCluster ? "yes" : "no"));
        world.node("192.0.2.2", new LosingDisk());
        if (isCluster) {
            assertOk(source, "CLUSTER ADDSLOTSRANGE 0 16383");
            assertOk(source, "CLUSTER MEET 192.0.2.2 " + PORT);
            world.servers.runUntil(() -> source.text("CLUSTER INFO").contains("cluster_state:ok"));
        }
        assertOk(source, "SET k v");
        source.call("MIGRATE 192.0.2.2 %s k 0 %s".formatted(PORT, LONG_TIMEOUT_MS));
        assertThat(outboundSockets()).as("MIGRATE's socket, and a node's bus link").hasSize(isCluster ? 2 : 1);

        world.firstClusterAdapter().close();

        assertThat(source.openSockets()).as("the client's socket").hasSize(1);
        assertThatThrownBy(InMemoryClient.dial(world, source, BUS_PORT)::finishConnect).hasMessage("Connection refused");
    }

    /// Sixty moves take less time than a connection is cached.
    @Provide
    Arbitrary<List<Move>> moves() {
        return Combinators.combine(Arbitraries.of(0, 1, 2), Arbitraries.of(0, 1), Arbitraries.of(false, true),
                Arbitraries.of(SHORT_TIMEOUT_MS, LONG_TIMEOUT_MS), Arbitraries.of(Condition.class)).as(Move::new)
                .list().ofMaxSize(60).withSizeDistribution(RandomDistribution.uniform());
    }

    @Provide
    Arbitrary<Move> failingMoves() {
        Arbitrary<Condition> faults = Arbitraries.of(Condition.SLOW, Condition.CUT, Condition.NO_LISTENER);
        return Combinators.combine(Arbitraries.of(false, true), Arbitraries.of(SHORT_TIMEOUT_MS, LONG_TIMEOUT_MS), faults)
                .as((isLarge, timeout, fault) -> new Move(0, 0, isLarge, timeout, fault)).filter(move -> !move.succeeds());
    }

    /// Compression would make a large value small.
    private void startServers() {
        source = world.servers.start("192.0.2.1", "rdbcompression no");
        targets = List.of(world.servers.start("192.0.2.2"), world.servers.start("192.0.2.2", "port 6380"),
                world.servers.start("192.0.2.3"));
    }

    /// The key has a new name, and a tag, which is a module's data.
    private String createKey(Move move) {
        String key = "k" + world.servers.millis();
        source.call("SETRANGE %s %s x".formatted(key, move.valueLength() - 1));
        source.call("TAG " + key + " t");
        return key;
    }

    private static void assertHasKey(InMemoryServer server, String key, Move move) {
        assertThat(server.call("STRLEN " + key)).as("the length after %s", move)
                .isEqualTo(Reply.integer(move.valueLength()));
        assertThat(ask(server, "TAGS " + key)).as("the tags after %s", move).isEqualTo("[t]");
    }

    private record Outcome(String reply, long millis) {
    }

    /// Runs MIGRATE under the move's condition, and then heals the network.
    private Outcome migrate(String key, Move move) {
        InMemoryServer target = target(move);
        String port = target.inspector().setting("port");
        switch (move.condition()) {
            case SLOW -> world.link(source, target).delay(SLOW_MS);
            case CUT -> world.link(source, target).cut();
            case CLOSED_BY_TARGET -> target.call("CLIENT KILL TYPE normal");
            case NO_LISTENER -> port = UNUSED_PORT;
            case HEALTHY -> { }
        }
        long start = world.servers.millis();
        String reply =
                ask(source, "MIGRATE %s %s %s %s %s".formatted(ip(target), port, key, move.database(), move.timeout()));
        world.servers.network().heal();
        return new Outcome(reply, world.servers.millis() - start);
    }

    /// Leaves a cached connection to the first target.
    private void migrateWithoutFault() {
        Move move = new Move(0, 0, false, LONG_TIMEOUT_MS, Condition.HEALTHY);
        assertThat(migrate(createKey(move), move).reply()).isEqualTo("OK");
    }

    private InMemoryServer target(Move move) {
        return targets.get(move.target());
    }

    /// The sockets that the source has opened, oldest first.
    private List<InMemorySocket> outboundSockets() {
        List<Integer> listening = List.of(PORT, BUS_PORT);
        return source.openSockets().stream().filter(socket -> !listening.contains(socket.localAddress().getPort())).toList();
    }
}
