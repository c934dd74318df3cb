package readis.server.persistence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import readis.protocol.Reply;
import readis.protocol.command.Gate;
import readis.server.EmbeddedServer;
import readis.server.ServerProcess;
import readis.server.config.ConfigurationLine;

/// Two servers with the same `dir`.
class SharedFolderTest {

    private final List<EmbeddedServer> servers = new ArrayList<>();

    @TempDir
    private Path folder;

    @AfterEach
    void stopAll() {
        servers.forEach(EmbeddedServer::close);
    }

    private EmbeddedServer start(String... settings) throws IOException {
        List<String> arguments = new ArrayList<>(List.of("--port", "0", "--dir", folder.toString()));
        arguments.addAll(List.of(settings));
        servers.add(EmbeddedServer.start(InstantSource.system(), ConfigurationLine.ofArguments(arguments),
                (_, _, _) -> Gate.Verdict.PASS));
        return servers.getLast();
    }

    @Test
    void aSnapshotHasOneWriterAtATime() throws IOException {
        EmbeddedServer first = start();
        first.ask("SET", "k", "v");

        assertThatThrownBy(this::start).hasMessageContainingAll("another server", "dump.rdb", "--dir");
        first.close();
        assertThat(folder.resolve("dump.rdb.lock")).exists();
        assertThat(start().ask("GET", "k")).isEqualTo(Reply.bulk("v"));
    }

    @Test
    @Tag("ci")
    void aRefusalInThisProcessLeavesTheClaimInForceForOthers(@TempDir Path scratch) throws IOException {
        start();
        assertThatThrownBy(this::start).hasMessageContaining("another server");

        try (ServerProcess other = new ServerProcess(ServerProcess.Kind.READIS, scratch, "--dir", folder.toString())) {
            assertThat(other.call("CONFIG SET save \"60 1\"").toString()).contains("another server");
        }
    }

    @Test
    void anAofHasOneWriterAtATime() throws IOException {
        EmbeddedServer first = start("--appendonly", "yes", "--save", "");

        assertThatThrownBy(() -> start("--appendonly", "yes"))
                .hasMessageContainingAll("another server", "manifest", "--dir");
        first.ask("CONFIG", "SET", "appendonly", "no");
        assertThat(start("--appendonly", "yes").isRunning()).as("the refused server holds no claim either").isTrue();
    }

    @Test
    void serversThatWriteOtherFilesOrNoneMayShareTheFolder() throws IOException {
        start("--appendonly", "yes").ask("SET", "k", "v");

        assertThat(start("--save", "").isRunning()).isTrue();
        assertThat(start("--replicaof", "127.0.0.1", "0").isRunning()).isTrue();
        assertThat(start("--dbfilename", "b.rdb").isRunning()).isTrue();
        assertThat(start("--dbfilename", "c.rdb", "--appendonly", "yes", "--appendfilename", "c.aof").isRunning()).isTrue();
    }

    @Test
    void aRunningServerCannotTurnToTheFilesOfAnother() throws IOException {
        start("--appendonly", "yes");
        EmbeddedServer second = start("--save", "");

        assertThat(second.ask("CONFIG", "SET", "save", "60 1").toString()).contains("another server");
        assertThat(second.ask("CONFIG", "SET", "appendonly", "yes")).isInstanceOf(Reply.Error.class);
        assertThat(second.ask("BGREWRITEAOF")).isInstanceOf(Reply.Error.class);
    }
}
