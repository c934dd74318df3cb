package readis.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.Mockito.mock;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import readis.cluster.MigrationPool;
import readis.server.config.ServerSettings;
import readis.server.network.Encryption;
import readis.server.network.EventLoop;
import readis.server.network.InMemoryNetwork;
import readis.server.network.PeerNetwork;

/// The cache of MIGRATE's connections, against a target that accepts and never answers.
class SocketMigrationPoolTest {

    private static final String TARGET = "192.0.2.2";

    private long now;
    private final InMemoryNetwork network = new InMemoryNetwork(() -> now++);
    private final InMemoryNetwork.Host source = network.host("192.0.2.1");
    private final InMemoryNetwork.Host target = network.host(TARGET);
    private final SocketMigrationPool connections = new SocketMigrationPool(
            new PeerNetwork(new EventLoop(source), ServerSettings.defaults(), mock(Encryption.class)),
            () -> Instant.ofEpochMilli(now));

    private MigrationPool.Connection open(int port) throws IOException {
        target.listen(new InetSocketAddress(target.resolve(TARGET), port), 1);
        return connections.connection(TARGET, port, 100);
    }

    @Test
    void aConnectionIsReusedUntilItHasBeenIdleForTenSeconds() throws IOException {
        assertThat(open(1)).isSameAs(connections.connection(TARGET, 1, 100));
        now += 10_000;
        connections.closeIdle();
        assertThat(source.openSockets()).hasSize(1);
        now++;
        connections.closeIdle();
        assertThat(source.openSockets()).isEmpty();
    }

    @Test
    void theCacheIsBounded() throws IOException {
        for (int port = 1; port <= 70; port++) {
            open(port);
        }
        assertThat(source.openSockets()).hasSize(64);
    }

    @Test
    void aSilentTargetTimesOut() throws IOException {
        assertThatThrownBy(open(1)::receive).isInstanceOf(MigrationPool.TimedOutException.class);
        assertThat(now).isBetween(100L, 110L);
    }

    @Test
    void aRefusedConnectionLeavesNoSocket() {
        assertThatThrownBy(() -> connections.connection(TARGET, 1, 100)).isInstanceOf(MigrationPool.RefusedException.class);
        assertThat(source.openSockets()).isEmpty();
    }
}
