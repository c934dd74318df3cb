package readis.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static readis.server.TestWorld.ask;
import static readis.server.TestWorld.assertOk;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.RandomDistribution;
import readis.laws.Law;
import readis.persistence.LosingDisk;
import readis.server.network.InMemorySocket;

/// MIGRATE to three servers, of which two share a host and two a port.
class MigrateProperties {

    private static final int SLOW_MS = 20;

    enum Condition { HEALTHY, SLOW, CUT, CLOSED_BY_TARGET, NO_LISTENER }

    /// @param isLarge whether the value is larger than a socket's buffer
    record Move(int target, int database, boolean isLarge, int timeout, Condition condition) {

        boolean timesOut() {
            return condition == Condition.CUT || (condition == Condition.SLOW && timeout < SLOW_MS);
        }

        /// The step at which it fails, as in Redis.
        Optional<String> failure(boolean isConnected) {
            if (!timesOut()) {
                return condition == Condition.NO_LISTENER ? Optional.of("writing") : Optional.empty();
            }
            return Optional.of(condition == Condition.CUT && !isConnected ? "connecting" : isLarge ? "writing" : "reading");
        }
    }

    /// All moves together take less than the ten seconds for which a connection is cached.
    @Provide
    Arbitrary<List<Move>> moves() {
        return Combinators.combine(Arbitraries.of(0, 1, 2), Arbitraries.of(0, 1), Arbitraries.of(false, true),
                Arbitraries.of(SLOW_MS / 2, 3 * SLOW_MS), Arbitraries.of(Condition.class)).as(Move::new)
                .list().ofMaxSize(60).withSizeDistribution(RandomDistribution.uniform());
    }

    private static List<InMemorySocket> outbound(InMemoryServer server) {
        return server.openSockets().stream().filter(socket -> socket.localAddress().getPort() > 20_000).toList();
    }

    @Property(tries = 10, edgeCases = EdgeCasesMode.NONE)
    @Law("SRV-74")
    void aKeyMovesToItsTargetOrStays(@ForAll("moves") List<Move> moves) {
        TestWorld world = new TestWorld();
        InMemoryServer source = world.servers.start("192.0.2.1", "rdbcompression no");
        List<InMemoryServer> targets = List.of(world.servers.start("192.0.2.2"),
                world.servers.start("192.0.2.2", "port 6380"), world.servers.start("192.0.2.3"));
        Map<InMemoryServer, InMemorySocket> cached = new HashMap<>();
        for (Move move : moves) {
            InMemoryServer target = targets.get(move.target());
            String key = "k" + world.servers.millis();
            String length = ask(source, "SETRANGE " + key + (move.isLarge() ? " 40000 x" : " 0 x"));
            source.call("TAG " + key + " t");
            String port = move.condition() == Condition.NO_LISTENER ? "7" : target.inspector().setting("port");
            Optional<String> failure = move.failure(cached.containsKey(target));
            switch (move.condition()) {
                case SLOW -> world.link(source, target).delay(SLOW_MS);
                case CUT -> world.link(source, target).cut();
                case CLOSED_BY_TARGET -> target.call("CLIENT KILL TYPE normal");
                case HEALTHY, NO_LISTENER -> { }
            }
            long deadline = world.servers.millis() + move.timeout();
            String command = "MIGRATE %s %s %s %s %s".formatted(target.ip(), port, key, move.database(), move.timeout());
            assertThat(ask(source, command)).startsWith(failure.map(step -> "IOERR error or timeout " + step).orElse("OK"));
            assertThat(move.timesOut() ? world.servers.millis() : deadline).isBetween(deadline, deadline + 5);
            world.servers.network().heal();

            assertThat(ask(source, "STRLEN " + key)).isEqualTo(failure.isEmpty() ? "0" : length);
            if (move.timesOut() || move.condition() == Condition.CLOSED_BY_TARGET) {
                cached.remove(target);
            }
            if (failure.isEmpty()) {
                assertOk(target, "SELECT " + move.database());
                assertThat(ask(target, "STRLEN " + key) + ask(target, "TAGS " + key)).isEqualTo(length + "[t]");
                cached.computeIfAbsent(target, _ -> outbound(source).getLast());
            }
            assertThat(outbound(source)).containsExactlyInAnyOrderElementsOf(cached.values());
        }
        world.run(200);
        assertThat(source.text("INFO stats")).contains("migrate_cached_sockets:" + cached.size());
        targets.forEach(target -> assertThat(target.text("INFO stats")).contains("dump_payload_sanitizations:0"));
        world.run(10_000);
        assertThat(outbound(source)).isEmpty();
    }

    /// The in-memory network closes all sockets of a server that exits, so the adapter is closed on its own.
    @Property
    @Law("SRV-74")
    void closingTheAdapterClosesItsSockets(@ForAll boolean isCluster) throws IOException {
        TestWorld world = new TestWorld();
        InMemoryServer source = world.servers.start("192.0.2.1", "cluster-enabled " + (isCluster ? "yes" : "no"));
        world.node("192.0.2.2", new LosingDisk());
        List.of("CLUSTER ADDSLOTSRANGE 0 16383", "CLUSTER MEET 192.0.2.2 6379").forEach(source::call);
        world.run(3000);
        List.of("SET k v", "MIGRATE 192.0.2.2 6379 k 0 100").forEach(source::call);
        assertThat(outbound(source)).hasSize(isCluster ? 2 : 1);
        world.built.getFirst().cluster().close();
        assertThat(source.openSockets()).as("the client's socket").hasSize(1);
        assertThatThrownBy(InMemoryClient.dial(world, source, 16_379)::finishConnect).hasMessage("Connection refused");
    }
}
