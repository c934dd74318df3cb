package readis.server.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import readis.protocol.Reply;
import readis.server.modules.ModuleJars;
import readis.server.modules.NotesModule;

/// Module data reaches every replica.
class ModuleReplicationTest {

    @TempDir
    private Path one;
    @TempDir
    private Path two;
    @TempDir
    private Path jars;

    @ParameterizedTest
    @ValueSource(strings = {"disabled", "on-empty-db", "swapdb"})
    void aReplicaGetsWhatThereIsAndWhatComes(String withoutFile) {
        String notes = ModuleJars.naming(jars.resolve("notes.jar"), NotesModule.class).toString();
        try (ReplicaServer master = new ReplicaServer(one, "--loadmodule", notes);
                ReplicaServer replica = new ReplicaServer(two, "--loadmodule", notes, "--repl-diskless-load", withoutFile)) {
            replica.call("SETMOTTO forgotten");
            master.call("SET a 1");
            master.call("NOTE a first");
            master.call("SETMOTTO onwards");
            replica.follow(master.port());
            assertThat(replica.call("NOTED a")).isEqualTo(Reply.bulk("first"));
            assertThat(replica.call("MOTTO")).isEqualTo(Reply.bulk("onwards"));
            master.call("NOTE a second");
            master.call("RENAME a b");
            master.awaitEqual(replica);
            assertThat(replica.call("NOTED b")).isEqualTo(Reply.bulk("second"));
            assertThat(replica.call("NOTES")).isEqualTo(Reply.integer(1));
        }
    }
}
