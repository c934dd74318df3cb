package readis.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import readis.cluster.MigrationPool;
import readis.server.config.ServerSettings;
import readis.server.network.Encryption;
import readis.server.network.EventLoop;
import readis.server.network.InMemoryNetwork;
import readis.server.network.PeerNetwork;
import readis.server.network.Transport;

/// The cache of MIGRATE's connections, against a map from each target to its last use.
class MigrationPoolProperties {

    private static final String TARGET = "192.0.2.2";
    private static final int CAPACITY = 64;

    /// Uses the target at `port` after `seconds` have passed.
    record Use(int seconds, int port) {
    }

    private long now;

    @Property(tries = 10)
    void theMostRecentConnectionsAreReusedAndAllOthersClosed(@ForAll("uses") List<Use> uses) throws IOException {
        InMemoryNetwork network = new InMemoryNetwork(() -> { });
        InMemoryNetwork.Host source = network.host("192.0.2.1");
        Transport target = network.host(TARGET);
        for (int port = 1; port <= CAPACITY + 2; port++) {
            target.listen(new InetSocketAddress(target.resolve(TARGET), port), 1);
        }
        SocketMigrationPool pool = new SocketMigrationPool(
                new PeerNetwork(new EventLoop(source), ServerSettings.defaults(), mock(Encryption.class)),
                () -> Instant.ofEpochSecond(now));
        LinkedHashMap<Integer, Long> lastUse = new LinkedHashMap<>();
        Map<Integer, MigrationPool.Connection> previous = new HashMap<>();
        Stream<Use> filling = IntStream.rangeClosed(1, CAPACITY).mapToObj(port -> new Use(0, port));
        for (Use use : Stream.concat(filling, uses.stream()).toList()) {
            now += use.seconds();
            pool.closeIdle();
            lastUse.values().removeIf(used -> now - used > 10);

            MigrationPool.Connection connection = pool.connection(TARGET, use.port(), 100);

            assertThat(connection.equals(previous.put(use.port(), connection))).isEqualTo(lastUse.containsKey(use.port()));
            lastUse.putLast(use.port(), now);
            if (lastUse.size() > CAPACITY) {
                lastUse.pollFirstEntry();
            }
            assertThat(source.openSockets().stream().map(socket -> socket.remoteAddress().getPort()).sorted().toList())
                    .isEqualTo(lastUse.keySet().stream().sorted().toList());
        }
        pool.closeAll();
        assertThat(source.openSockets()).isEmpty();
    }

    @Provide
    Arbitrary<List<Use>> uses() {
        return Combinators.combine(Arbitraries.of(0, 1, 5), Arbitraries.of(1, 2, CAPACITY + 1, CAPACITY + 2)).as(Use::new)
                .list().ofMinSize(10).ofMaxSize(20);
    }
}
