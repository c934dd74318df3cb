package readis.server.modules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import readis.persistence.LosingDisk;
import readis.persistence.UnrecoverableException;
import readis.protocol.Bytes;
import readis.protocol.Request;
import readis.server.SteppedServer;
import readis.storage.Contents;

/// A module's saved data is not lost because the module is missing or fails.
class SavedModuleDataTest {

    @TempDir
    private Path jars;

    /// Cannot save the motto `bad`, or the key `bad`.
    public static final class FailingNotes extends NotesModule {
        @Override
        public List<Request> saved() {
            if (super.saved().contains(Request.of("SETMOTTO", "bad"))) {
                throw new IllegalStateException("no luck");
            }
            return super.saved();
        }

        @Override
        public List<Request> saved(Contents contents, Bytes key) {
            if (key.equals(Bytes.of("bad"))) {
                throw new IllegalStateException("no luck");
            }
            return super.saved(contents, key);
        }
    }

    private SteppedServer withModule(LosingDisk disk, String... settings) throws IOException {
        ModuleJars.naming(jars.resolve("notes.jar"), FailingNotes.class);
        SteppedServer server = new SteppedServer(disk);
        server.configure("module-dir " + jars);
        server.configure(settings);
        server.start();
        return server;
    }

    @ParameterizedTest
    @CsvSource({"appendonly no, SAVE", "appendonly yes, BGREWRITEAOF"})
    void aMasterWithoutTheModuleIsRefusedAndItsAdviceWorks(String setting, String save) throws IOException {
        SteppedServer first = withModule(new LosingDisk(), setting);
        first.run("SET k v", "SETMOTTO precious", save);
        first.runFor(500);
        LosingDisk disk = first.machine.kill();

        assertThatThrownBy(() -> SteppedServer.on(disk, setting))
                .isInstanceOfSatisfying(UnrecoverableException.class, exit -> assertThat(exit.exitStatus()).isEqualTo(78))
                .hasMessageContainingAll("SETMOTTO", "--loadmodule", "--replicaof 127.0.0.1 0", save);
        assertThat(withModule(disk.kill(), setting).run("MOTTO")).isEqualTo("precious");

        SteppedServer replica = SteppedServer.on(disk, setting, "replicaof 127.0.0.1 0");
        replica.run("REPLICAOF NO ONE", save);
        replica.runFor(500);
        assertThat(SteppedServer.on(disk.kill(), setting).run("GET k")).isEqualTo("v");
    }

    @Test
    void aMissingModulesCommandInTheAofStopsTheStartAndTheAdviceWorks() throws IOException {
        SteppedServer first = withModule(new LosingDisk(), "appendonly yes");
        first.run("SET k v", "SETMOTTO precious");
        LosingDisk disk = first.machine.kill();

        assertThatThrownBy(() -> SteppedServer.on(disk, "appendonly yes")).hasMessageContaining("SETMOTTO")
                .isInstanceOfSatisfying(UnrecoverableException.class, exit -> assertThat(exit.exitStatus()).isEqualTo(78));

        SteppedServer second = withModule(disk, "appendonly yes", "enable-module-command yes");
        assertThat(second.run("MODULE UNLOAD notes")).isEqualTo("OK");
        second.run("BGREWRITEAOF");
        second.runFor(500);
        assertThat(SteppedServer.on(disk.kill(), "appendonly yes").run("GET k")).isEqualTo("v");
    }

    @ParameterizedTest
    @ValueSource(strings = {"SETMOTTO bad", "SET bad v"})
    void aModuleThatThrowsFailsTheSaveAndTheOldFileStays(String write) throws IOException {
        SteppedServer server = withModule(new LosingDisk());
        server.run("SETMOTTO precious", "SAVE", write);

        assertThat(server.run("SAVE")).isEqualTo("ERR");
        server.run("BGSAVE");
        server.runFor(500);
        assertThat(server.info("rdb_last_bgsave_status")).isEqualTo("err");
        assertThat(withModule(server.machine.kill()).run("MOTTO")).isEqualTo("precious");
    }

    @Test
    void aModuleThatThrowsFailsARewriteAsCommands() throws IOException {
        SteppedServer server = withModule(new LosingDisk(), "appendonly yes", "aof-use-rdb-preamble no");
        server.run("SETMOTTO bad", "BGREWRITEAOF");
        server.runFor(500);

        assertThat(server.info("aof_last_bgrewrite_status")).isEqualTo("err");
        assertThat(withModule(server.machine.kill(), "appendonly yes").run("MOTTO")).isEqualTo("bad");
    }
}
