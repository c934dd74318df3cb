package readis.server.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import readis.server.InMemoryServer;
import readis.server.InMemoryServers;
import readis.server.process.ServerMode;

/// Loading the AOF produces no effects, so a master starts a new replication history at offset 0, as in Redis.
class AofRestartTest {

    private static final Duration SYNC_TIME = Duration.ofSeconds(10);

    private final InMemoryServers world = new InMemoryServers(1);

    private InMemoryServer restartedMaster() {
        InMemoryServer writer = world.start("192.0.2.1", "appendonly yes", "appendfsync always");
        List.of("INCR k", "MULTI", "INCR k", "INCR k", "EXEC").forEach(writer::call);
        writer.kill();
        InMemoryServer master = world.start(ServerMode.STANDALONE, "192.0.2.1", writer.disk(), List.of("appendonly yes"));
        world.runFor(Duration.ofSeconds(1));
        return master;
    }

    @Test
    void onlyNewWritesAdvanceTheOffset() {
        InMemoryServer master = restartedMaster();
        assertThat(master.text("INFO replication")).contains("master_repl_offset:0\r\n");
        master.call("INCR k");
        assertThat(master.text("INFO replication")).contains("master_repl_offset:1\r\n");
    }

    @Test
    void aReplicaResumesTheNewHistory() {
        InMemoryServer master = restartedMaster();
        InMemoryServer replica = world.start("192.0.2.2", "replicaof 192.0.2.1 6379");
        world.runFor(SYNC_TIME);
        master.call("CLIENT KILL TYPE replica");
        master.call("INCR k");
        world.runFor(SYNC_TIME);
        assertThat(replica.text("GET k")).isEqualTo("4");
        assertThat(master.text("INFO stats")).contains("sync_full:1\r\n", "sync_partial_ok:1\r\n");
    }
}
