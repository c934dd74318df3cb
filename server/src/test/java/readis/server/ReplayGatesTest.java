package readis.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import readis.protocol.Reply;
import readis.server.process.ServerMode;

/// No gate may reject a command from the AOF or the master, because its client has already been answered.
class ReplayGatesTest {

    private final InMemoryServers world = new InMemoryServers(1);

    @ParameterizedTest
    @ValueSource(strings = {"maxmemory 1", "min-replicas-to-write 1", "user default on nopass ~* +@all -@write",
        "replicaof 192.0.2.2 6379", "cluster-enabled yes"})
    void theAofLoadsBehindAClosedGate(String setting) {
        InMemoryServer writer = world.start("192.0.2.1", "appendonly yes", "appendfsync always");
        List.of("SET a 1", "MULTI", "SET b 1", "MSET c 1 d 1", "EXEC").forEach(writer::call);
        writer.kill();
        InMemoryServer reader =
                world.start(ServerMode.STANDALONE, "192.0.2.1", writer.disk(), List.of("appendonly yes", setting));
        world.runFor(Duration.ofSeconds(1));
        assertThat(reader.call("SET e 1")).isInstanceOf(Reply.Error.class);
        assertThat(reader.call("DBSIZE")).isEqualTo(Reply.integer(4));
    }
}
