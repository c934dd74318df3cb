package readis.server.persistence;

import static org.assertj.core.api.Assertions.assertThat;
import static readis.server.persistence.FolderServers.ELSEWHERE;
import static readis.server.persistence.FolderServers.SNAPSHOT;
import static readis.server.persistence.FolderServers.address;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import readis.persistence.LosingDisk;
import readis.protocol.Bytes;

/// Which command the refusal beside a rescue file advises, and what that leads to.
class RescueChoiceTest {

    private static final Path RESCUE = SNAPSHOT.resolveSibling("dump.rdb.rescue");
    private static final String AOF = "appendonly yes";

    private final FolderServers servers = new FolderServers(true);
    private final LosingDisk files = servers.folder(0).files();

    /// The line whose command does `verb`, "use" or "move", with the rescue file.
    static String advice(String refusal, String verb) {
        return refusal.lines().filter(line -> line.contains(", %s the rescue file".formatted(verb))).findFirst()
                .orElseThrow();
    }

    private String refusal(int server, String... settings) {
        return servers.tryToStart(server, List.of(settings)).orElseThrow();
    }

    private void writeAndExit(int server) {
        servers.call(server, "SET rescued v");
        servers.replicate();
        servers.exitDuring(server, "SET half v");
        servers.passASecond();
    }

    /// Earlier releases started beside a rescue file.
    private void runDespiteTheRescueFile(Runnable run) {
        Bytes rescued = files.contents().get(RESCUE);
        files.delete(RESCUE);
        run.run();
        files.put(RESCUE, rescued.toArray());
    }

    /// The SADD has added members that no replica has received, so a partial resync would leave the sets different.
    @Test
    void aReplicaCopiesHalfAnSaddOnAnExistingSet() {
        servers.start(0);
        servers.start(ELSEWHERE, "replicaof " + address(0));
        servers.settle();
        servers.call(0, "SADD users ann");
        servers.replicate();
        servers.exitDuring(0, "SADD users bob");
        assertThat(files.contents().get(RESCUE).toLatin1()).contains("bob").doesNotContain("repl-id");

        servers.startAsAdvised(0, List.of());
        servers.settle();

        assertThat(servers.call(ELSEWHERE, "SCARD users")).isEqualTo(servers.call(0, "SCARD users")).contains("2");
    }

    @Test
    void aCopyOutlastsTheSyncAfterAFailover() {
        servers.start(0);
        writeAndExit(0);
        Bytes rescued = files.contents().get(RESCUE);
        servers.start(ELSEWHERE);

        servers.startAsAdvised(0, List.of());
        servers.call(0, "REPLICAOF " + address(ELSEWHERE));
        servers.settle();

        assertThat(servers.keys(0)).isEmpty();
        assertThat(files.contents()).containsValue(rescued);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aNewerSnapshotIsKept(boolean isOfTheSameSecond) {
        servers.start(0);
        servers.call(0, "SET rescued v");
        servers.exitDuring(0, "SET half v");
        if (!isOfTheSameSecond) {
            servers.passASecond();
        }
        runDespiteTheRescueFile(() -> {
            servers.start(0);
            servers.call(0, "SET later v");
            servers.stop(0);
        });

        assertThat(refusal(0)).contains(SNAPSHOT + " is newer");
        servers.startAsAdvised(0, List.of());
        assertThat(servers.keys(0)).containsExactly("0:later");
    }

    /// An AOF from before the exit has an old base. A closed one has not grown since its record.
    @ParameterizedTest
    @CsvSource({"true, true", "true, false", "false, true", "false, false"})
    void aNewerAofIsKept(boolean isFromBeforeTheExit, boolean isClosed) {
        servers.start(0, isFromBeforeTheExit ? AOF : "appendonly no");
        servers.call(0, "CONFIG SET appendonly no");
        writeAndExit(0);
        runDespiteTheRescueFile(() -> {
            servers.start(0, AOF, "save \"\"");
            servers.call(0, "SET later v", isClosed ? "CONFIG SET appendonly no" : "PING");
            servers.crash(0);
        });

        assertThat(List.of(refusal(0), refusal(0, AOF))).allMatch(text -> text.contains("appendonlydir is newer"));
        servers.startAsAdvised(0, List.of(AOF));
        assertThat(servers.keys(0)).containsExactly("0:later");
    }

    @Test
    void aCopyDoesNotMakeOlderFilesNewer() {
        servers.start(0, AOF);
        servers.call(0, "SET old v", "CONFIG SET appendonly no", "SAVE");
        servers.passASecond();
        writeAndExit(0);
        files.contents().keySet().stream().filter(file -> !file.equals(RESCUE)).forEach(servers.folder(0)::touch);

        assertThat(refusal(0)).doesNotContain("is newer");
    }

    @Test
    void aReplicaIsAdvisedToMoveTheFileAway() {
        servers.start(0);
        writeAndExit(0);

        assertThat(refusal(0, "replicaof " + address(ELSEWHERE)))
                .containsSubsequence("as a replica", "move the rescue file", "use the rescue file", "--replicaof no one");
    }

    @Test
    void theLatestOfTwoRescueFilesIsChosenFirst() {
        servers.start(0);
        writeAndExit(0);
        servers.start(0, "dbfilename other.rdb", "enable-protected-configs yes");
        servers.call(0, "CONFIG SET dbfilename dump.rdb", "SET later v");
        writeAndExit(0);

        servers.startAsAdvised(0, List.of());
        assertThat(servers.keys(0)).contains("0:later");
    }

    @Test
    void aReplicaWithItsOwnFileAndAofIsNotAffectedByItsMastersRescueFile() {
        servers.start(0);
        servers.start(1, AOF, "replicaof " + address(0));
        servers.settle();
        writeAndExit(0);
        servers.stop(1);

        assertThat(refusal(0)).doesNotContain("appendonlydir", "is newer");
        servers.start(1, AOF, "replicaof " + address(0));
        assertThat(servers.keys(1)).containsExactly("0:rescued");
    }

    @Test
    void theSnapshotOfARunningServerStaysInPlace() {
        servers.start(0);
        writeAndExit(0);
        runDespiteTheRescueFile(() -> servers.start(1));

        servers.startAsAdvised(0, List.of());
        assertThat(servers.snapshotName(0)).isEqualTo("dump-7000.rdb");
        assertThat(servers.keys(0)).contains("0:rescued");
    }
}
