package readis.server.replication;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import readis.seed.Seed;
import readis.server.InMemoryServer;
import readis.server.InMemoryServers;

class MissingModuleTest {

    /// Any other unknown command would stop the replica.
    @Test
    void aReplicaSkipsAndCountsTheMetadataOfAModuleThatItLacks() {
        InMemoryServers world = new InMemoryServers(Seed.random().nextLong());
        InMemoryServer master = world.start("192.0.2.1", "enable-debug-command yes", "repl-diskless-sync-delay 0");
        InMemoryServer replica = world.start("192.0.2.2", "replicaof 192.0.2.1 6379");
        master.call("WAIT 1 0");

        master.call("DEBUG REPLICATE EVAL \"-- Readis\" 0 NOTE k text");
        master.call("SET k v");
        master.call("WAIT 1 0");

        assertThat(replica.text("GET k")).isEqualTo("v");
        assertThat(replica.text("INFO stats")).contains("unexpected_error_replies:1\r");
    }
}
