package readis.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import readis.laws.Law;
import readis.persistence.FileReplacement;
import readis.persistence.LosingDisk;
import readis.persistence.UnrecoverableException;
import readis.protocol.Bytes;

/// A newer server may propagate a command, subcommand or option that Readis lacks.
class UnknownSubcommandTest {

    private final InMemoryServers world = new InMemoryServers(1);

    @ParameterizedTest
    @Law("SRV-53")
    @ValueSource(strings = {"ARSET a 0 v", "CLUSTER FLUSHSLOT 1", "XGROUP NEWER s", "SET k v NEWER", "EXPIRE k 1 NEWER",
        "XADD s NEWER p 1-1 f v", "INCR n NEWER", "MULTI;ARSET a 0 v;EXEC", "MULTI;SET k v NEWER;EXEC"})
    void aReplicaStopsAtAnUnknownCommandOrOption(String lines) {
        assertThatThrownBy(() -> replicaAfter(lines)).isInstanceOfSatisfying(UnrecoverableException.class,
                exit -> assertThat(exit.exitStatus()).isEqualTo(78)).hasMessageContaining("does not know");
    }

    @ParameterizedTest
    @Law("SRV-53")
    @ValueSource(strings = {"JSON.SET k $ 1", "SET k v;INCR k", "LPOP l NEWER"})
    void aReplicaSkipsAndCountsAModulesCommandAndOtherErrors(String lines) {
        InMemoryServer replica = replicaAfter(lines + ";INCR n");

        assertThat(replica.text("GET n")).isEqualTo("1");
        assertThat(replica.text("INFO stats")).contains("unexpected_error_replies:1");
    }

    @Test
    void theExitNamesASubcommandInFull() {
        assertThatThrownBy(() -> replicaAfter("CLUSTER FLUSHSLOT 1")).hasMessageContaining("'cluster|flushslot'");
    }

    /// Redis 8.8 sends this during CLUSTER MIGRATION IMPORT.
    @ParameterizedTest
    @ValueSource(strings = {"CLUSTER SYNCSLOTS CONF ASM-TASK t;INCR n", "MULTI;cluster syncslots conf;INCR n;EXEC"})
    void aReplicaFollowsASlotMigrationWithoutAFailure(String lines) {
        InMemoryServer replica = replicaAfter(lines);

        assertThat(replica.text("GET n")).isEqualTo("1");
        assertThat(replica.text("INFO stats")).contains("unexpected_error_replies:0");
    }

    /// @param lines what the master sends, separated by semicolons
    private InMemoryServer replicaAfter(String lines) {
        InMemoryServer master = world.start("192.0.2.1", "enable-debug-command yes");
        InMemoryServer replica = world.start("192.0.2.2", "replicaof 192.0.2.1 6379");
        world.runFor(Duration.ofSeconds(3));
        Stream.of(lines.split(";")).forEach(line -> master.call("DEBUG REPLICATE " + line));
        world.runFor(Duration.ofSeconds(1));
        return replica;
    }

    @Test
    void anAofWithItIsRefusedByName() throws IOException {
        LosingDisk disk = new LosingDisk();
        FileReplacement.write(disk, LosingDisk.root().resolve("appendonly.aof"),
                Bytes.of("*3\r\n$7\r\nCLUSTER\r\n$9\r\nFLUSHSLOT\r\n$1\r\n1\r\n"));

        assertThatThrownBy(() -> SteppedServer.on(disk, "appendonly yes")).isInstanceOf(UnrecoverableException.class)
                .hasMessageContainingAll("Unknown command 'CLUSTER'", "FLUSHSLOT");
    }
}
