package readis.server;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import readis.protocol.ReplyText;
import readis.server.process.ServerMode;

/// Replies that depend on how [Server] connects its subsystems.
class WiringTest {

    private final InMemoryServers world = new InMemoryServers(1);

    @Test
    void helloReportsARoleExceptOnASentinel() {
        assertThat(hello(world.start("192.0.2.1"))).contains("mode=standalone role=master");
        assertThat(hello(world.start("192.0.2.2", "replicaof 192.0.2.1 6379"))).contains("mode=standalone role=replica");
        assertThat(hello(world.start(ServerMode.SENTINEL, "192.0.2.3"))).contains("mode=sentinel modules=");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 100})
    void maxmemoryAppliesWithAndWithoutTheLatencyMonitor(int threshold) {
        InMemoryServer server = world.start("192.0.2.1", "maxmemory 1", "latency-monitor-threshold " + threshold);

        assertThat(ReplyText.of(server.call("SET k v"))).startsWith("OOM ");
        assertThat(ReplyText.of(server.call("EXISTS k"))).isEqualTo("0");
    }

    private static String hello(InMemoryServer server) {
        return ReplyText.of(server.call("HELLO 3"));
    }
}
