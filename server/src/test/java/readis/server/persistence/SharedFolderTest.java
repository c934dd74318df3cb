package readis.server.persistence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static readis.build.Await.await;
import static readis.build.Await.retry;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import readis.build.Processes;
import readis.protocol.Reply;
import readis.protocol.command.Gate;
import readis.server.EmbeddedServer;
import readis.server.ServerProcess;
import readis.server.WireClient;
import readis.server.config.ConfigurationLine;
import readis.server.nodes.FreePorts;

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

        assertThatThrownBy(this::start).hasMessageContainingAll("another server", "dump.rdb", "--dbfilename");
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
            assertThat(other.call("CONFIG GET dbfilename").toString()).contains("dump-" + other.port());
        }
    }

    @Test
    void anAofHasOneWriterAtATime() throws IOException {
        EmbeddedServer first = start("--appendonly", "yes", "--save", "");

        assertThatThrownBy(() -> start("--appendonly", "yes"))
                .hasMessageContainingAll("another server", "manifest", "--appenddirname");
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
    void aPromotedReplicaLeavesItsMastersSnapshotAlone() throws IOException {
        EmbeddedServer master = start("--repl-diskless-sync-delay", "0");
        EmbeddedServer replica = replicaOf(master);
        String name = ownName(replica);
        replica.ask("REPLICAOF", "NO", "ONE");
        master.ask("SET", "order", "paid");
        master.close();
        replica.close();

        assertThat(start().ask("GET", "order")).isEqualTo(Reply.bulk("paid"));
        assertThat(folder.resolve(name)).exists();
    }

    @ParameterizedTest
    @ValueSource(strings = {"SAVE", "BGSAVE", "FLUSHALL", "REPLICAOF NO ONE"})
    void aServerThatStartedFirstLooksForTheClaimAgain(String command) throws IOException {
        EmbeddedServer replica = start("--replicaof", "127.0.0.1", "0", "--replica-read-only", "no");
        start();

        replica.ask(command.split(" ", -1));

        assertThat(replica.ask("CONFIG", "GET", "dbfilename").toString()).contains(ownName(replica));
        assertThat(folder.resolve("dump.rdb")).doesNotExist();
    }

    @Test
    void aPromotedServerTakesAFreeClaim() throws IOException {
        start("--replicaof", "127.0.0.1", "0").ask("REPLICAOF", "NO", "ONE");

        assertThatThrownBy(this::start).hasMessageContainingAll("another server", "dump.rdb");
    }

    @Test
    void aFailedMasterCanReturnAfterAFailover() throws IOException {
        EmbeddedServer master = start("--repl-diskless-sync-delay", "0");
        EmbeddedServer replica = replicaOf(master);
        master.close();
        replica.ask("REPLICAOF", "NO", "ONE");

        assertThat(start().isRunning()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "3600 1"})
    void aReplicaLeavesTheRecordThatTheAofIsNewer(String savePoints) throws IOException {
        EmbeddedServer master = start("--appendonly", "yes", "--save", savePoints, "--repl-diskless-sync-delay", "0");
        replicaOf(master).close();
        master.ask("SET", "order", "paid");
        master.ask("CONFIG", "SET", "save", "");
        master.close();

        assertThatThrownBy(this::start).hasMessageContaining("Can't start with appendonly no");
    }

    @Test
    void aRestartedServerReturnsToItsOwnSnapshot() throws IOException {
        start();
        String[] settings = {"--save", "", "--port", String.valueOf(FreePorts.next())};
        try (EmbeddedServer second = start(settings)) {
            second.ask("SET", "k", "v");
            second.ask("SAVE");
        }

        assertThat(start(settings).ask("GET", "k")).isEqualTo(Reply.bulk("v"));
    }

    @Test
    @Tag("ci")
    void configRewriteKeepsTheNewName(@TempDir Path scratch) throws IOException {
        start();
        Path file = Files.createFile(scratch.resolve("redis.conf"));
        int port = FreePorts.next();
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        Process second = Processes.start(new ProcessBuilder(java, "-Xmx64m", "-cp", System.getProperty("java.class.path"),
                "readis.server.Main", "server", file.toString(), "--port", String.valueOf(port), "--dir", folder.toString(),
                "--save", ""));
        try (WireClient client = retry(UncheckedIOException.class, () -> WireClient.to(port))) {
            assertThat(client.call("CONFIG REWRITE")).isEqualTo(Reply.OK);
        } finally {
            second.destroyForcibly().onExit().join();
        }

        assertThat(file).content().contains("dbfilename \"dump-" + port + ".rdb\"");
    }

    private EmbeddedServer replicaOf(EmbeddedServer master) throws IOException {
        EmbeddedServer replica = start("--replicaof", "127.0.0.1", String.valueOf(master.port()));
        await(() -> replica.ask("INFO", "replication").toString().contains("master_link_status:up"));
        return replica;
    }

    private static String ownName(EmbeddedServer server) {
        return "dump-" + server.port() + ".rdb";
    }

    @Test
    void aRunningServerCannotTurnToTheFilesOfAnother() throws IOException {
        EmbeddedServer second = start("--save", "");
        start("--appendonly", "yes");

        assertThat(second.ask("CONFIG", "SET", "save", "60 1")).isEqualTo(Reply.OK);
        assertThat(second.ask("CONFIG", "GET", "dbfilename").toString()).contains(ownName(second));
        assertThat(second.ask("CONFIG", "SET", "appendonly", "yes")).isInstanceOf(Reply.Error.class);
        assertThat(second.ask("BGREWRITEAOF")).isInstanceOf(Reply.Error.class);
    }
}
