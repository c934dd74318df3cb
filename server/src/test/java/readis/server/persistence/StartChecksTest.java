package readis.server.persistence;

import static org.assertj.core.api.Assertions.assertThat;
import static readis.server.persistence.FolderServers.ELSEWHERE;
import static readis.server.persistence.FolderServers.SNAPSHOT;
import static readis.server.persistence.FolderServers.address;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import readis.persistence.LosingDisk;
import readis.server.process.Log;

/// The refusals of a start in a shared folder, and what their advice leads to.
class StartChecksTest {

    private static final String FOLLOWS_0 = "replicaof " + address(0);
    private static final String AOF = "appendonly yes";
    private static final String NO_SAVE_POINTS = "save \"\"";

    private final FolderServers servers = new FolderServers(true);
    private final LosingDisk files = servers.folder(0).files();

    private String refusal(int server, String... settings) {
        return servers.tryToStart(server, List.of(settings)).orElseThrow();
    }

    /// A snapshot contains the second in which it was saved, so this one differs from the last. The clock is virtual.
    private void stopASecondLater(int server) {
        servers.call(server, "DEBUG SLEEP 1");
        servers.stop(server);
    }

    /// Server 0 has stopped, and server 1 has taken over and saved a write.
    private void failOver(String... settingsOfMaster) {
        servers.start(0, settingsOfMaster);
        servers.start(1, FOLLOWS_0);
        servers.settle();
        servers.stop(0);
        servers.call(1, "REPLICAOF NO ONE", "SET order paid", "SAVE");
    }

    @ParameterizedTest
    @ValueSource(strings = {"replicaof no one", "replicaof 10.0.0.1 7000", AOF})
    void theAdviceKeepsWhatAPromotedServerHasSaved(String setting) {
        failOver(AOF);
        servers.stop(1);

        assertThat(refusal(1, setting)).contains("--dbfilename dump-7001.rdb");
        servers.startAsAdvised(1, List.of(setting));
        servers.start(0, AOF);
        servers.settle();
        assertThat(servers.keys(1)).containsExactly("0:order");
    }

    @Test
    void theSecondAdviceLeavesNoMarkBehind() {
        failOver();
        servers.stop(1);
        servers.runFileCommands(1, refusal(1, FOLLOWS_0));
        servers.start(0);
        servers.start(1, FOLLOWS_0);
        servers.settle();
        servers.stop(1);

        servers.start(1, FOLLOWS_0);
    }

    @Test
    void aPromotedServerThatHasBecomeAReplicaAgainStarts() {
        failOver();
        servers.call(1, "REPLICAOF " + address(0));
        servers.crash(1);

        servers.start(1, FOLLOWS_0);
        assertThat(servers.snapshotName(1)).isEqualTo("dump-7001.rdb");
    }

    @Test
    void anOldMasterWithItsOwnFileReturnsAsAReplica() {
        servers.start(0, NO_SAVE_POINTS);
        servers.start(1, FOLLOWS_0);
        servers.settle();
        servers.call(0, "SET order paid", "SAVE");
        servers.stop(0);
        servers.call(1, "REPLICAOF NO ONE");

        servers.start(0, NO_SAVE_POINTS, "replicaof " + address(1));
        assertThat(servers.snapshotName(0)).isEqualTo("dump-7000.rdb");
    }

    @Test
    void aStartThatNamesTheOwnFileCountsAsAPromotion() {
        servers.start(1, "dbfilename dump-7001.rdb");
        servers.stop(1);

        assertThat(refusal(1, FOLLOWS_0)).contains("was a master");
    }

    @Test
    void anOwnFileWithoutAMarkIsNotPassedOverForAnotherAof() {
        failOver(AOF);
        servers.stop(1);
        files.delete(SNAPSHOT.resolveSibling("dump-7001.rdb.master"));

        servers.startAsAdvised(1, List.of(AOF));
        assertThat(servers.keys(1)).containsExactly("0:order");
    }

    @Test
    void aCopyOfTheSnapshotIsContinuedByItsAof() {
        servers.start(0, AOF);
        servers.call(0, "SET old v", "SAVE", "RENAME old new");
        servers.crash(0);
        files.put(SNAPSHOT.resolveSibling("dump-7000.rdb"), files.contents().get(SNAPSHOT).toArray());

        servers.start(0, AOF, "dbfilename dump-7000.rdb");
        assertThat(servers.keys(0)).containsExactly("0:new");
    }

    @Test
    void aReplicaKeepsItsOwnFileWhenAnotherServerTakesItsAof() {
        servers.start(1, AOF, "dbfilename dump-7001.rdb", FOLLOWS_0);
        servers.stop(1);
        servers.start(0, AOF);

        servers.start(1, FOLLOWS_0);
        assertThat(servers.snapshotName(1)).isEqualTo("dump-7001.rdb");
    }

    @Test
    void aReplicaThatLeavesANewerAofServesTheSnapshot() {
        servers.start(0, AOF);
        servers.call(0, "SET old v", "SAVE", "RENAME old new");
        servers.crash(0);

        servers.start(1, FOLLOWS_0);
        assertThat(servers.keys(1)).containsExactly("0:old");
        servers.stop(1);
        servers.start(1, FOLLOWS_0);
        assertThat(refusal(0)).contains("Can't start with appendonly no");
    }

    @Test
    void theSaveOfAReplicaThatHoldsTheSnapshotIsNoRestore() {
        servers.start(0, NO_SAVE_POINTS);
        servers.start(1, FOLLOWS_0);
        servers.settle();
        servers.call(0, "CONFIG SET appendonly yes");
        servers.settle();
        stopASecondLater(1);
        servers.call(0, "SET order paid");
        servers.stop(0);
        servers.start(0);
        servers.stop(0);

        servers.start(0, AOF);
        assertThat(servers.keys(0)).containsExactly("0:order");
    }

    @Test
    void aStoredMarkIsStillUnderstood() {
        files.put(SNAPSHOT.resolveSibling("dump-7001.rdb"), new byte[0]);
        files.put(SNAPSHOT.resolveSibling("dump-7001.rdb.master"), new byte[0]);

        assertThat(refusal(1, FOLLOWS_0)).contains("was a master");
    }

    @ParameterizedTest
    @ValueSource(strings = {"replicaof no one", "replicaof 10.0.0.1 7000"})
    void aStartThatNamesAnotherFileUsesIt(String role) {
        failOver();
        servers.stop(1);

        servers.start(1, "dbfilename backup.rdb", role);
        assertThat(servers.snapshotName(1)).isEqualTo("backup.rdb");
    }

    @Test
    void serversThatShareAnotherNameAreKeptApartToo() {
        servers.start(0, "dbfilename shop.rdb");
        servers.start(1, "dbfilename shop.rdb", FOLLOWS_0);
        servers.stop(1);

        assertThat(refusal(1, "dbfilename shop.rdb")).contains("--dbfilename shop-7001.rdb");
    }

    @Test
    void aReplicaWithAFolderOfItsOwnKeepsTheDefaultName() {
        servers.start(ELSEWHERE);
        for (int run = 0; run < 2; run++) {
            servers.start(1, "replicaof " + address(ELSEWHERE));
            servers.call(1, "SAVE");
            servers.settle();
            servers.call(1, "REPLICAOF NO ONE", "SAVE");
            servers.stop(1);
        }

        assertThat(files.contents()).containsOnlyKeys(SNAPSHOT);
    }

    @Test
    void aSecondMasterIsAdvisedToCopyTheSnapshot() {
        servers.start(0);
        servers.call(0, "SET order paid", "SAVE");

        assertThat(refusal(1)).containsSubsequence("will be empty", "cp ", "--dbfilename").doesNotContain("--dir");
        servers.startAsAdvised(1, List.of());
        assertThat(servers.keys(1)).containsExactly("0:order");
    }

    @Test
    void aSecondMasterIsAdvisedAnotherFolderIfNothingIsSaved() {
        servers.start(0);

        assertThat(refusal(1)).containsSubsequence("--dir", "--dbfilename").doesNotContain("empty", "cp ");
    }

    @Test
    void aReplicaIsAdvisedAnotherFolderEvenIfDataIsSaved() {
        servers.start(0, AOF);
        servers.call(0, "SET order paid", "SAVE");

        assertThat(refusal(1, AOF, FOLLOWS_0)).containsSubsequence("--dir", "--appenddirname").doesNotContain("empty");
    }

    @Test
    void aMasterIsWarnedIfTheDataIsOnlyInTheOtherServersAof() {
        servers.start(0, AOF);
        servers.call(0, "SET order paid");

        assertThat(refusal(1, AOF)).containsSubsequence("If this server needs no data", "--dir", "will be empty");
    }

    @Test
    void aMasterWithASingleFileAofIsNotSentToAnotherFolder() {
        servers.start(0);
        files.put(SNAPSHOT.resolveSibling("appendonly.aof"), new byte[0]);

        assertThat(refusal(1, AOF)).doesNotContain("--dir", "empty");
    }

    @Test
    void afterAFailoverAndBackTheRefusalNamesTheAdviceThatKeepsTheNewerWrite() {
        failOver();
        servers.start(0, "replicaof " + address(1));
        servers.settle();
        servers.stop(1);
        servers.call(0, "REPLICAOF NO ONE", "RENAME order shipped");

        String refusal = refusal(1, FOLLOWS_0);
        assertThat(refusal).containsSubsequence("failover and back, move the file away", "loses its own writes", "add:");
        servers.runFileCommands(1, refusal);
        servers.start(1, FOLLOWS_0);
        servers.settle();
        assertThat(servers.keys(1)).containsExactly("0:shipped");
    }

    @Test
    void anOwnFileIsFoundAgainWhenTheBackupsThatHadItsNameHaveGone() {
        List<Path> backups = List.of(SNAPSHOT.resolveSibling("dump-7001.rdb"), SNAPSHOT.resolveSibling("dump-7001-2.rdb"));
        backups.forEach(backup -> files.put(backup, new byte[0]));
        failOver();
        servers.stop(1);
        backups.forEach(files::delete);

        assertThat(refusal(1)).contains("--dbfilename dump-7001-3.rdb");
    }

    @Test
    void anOwnFileIsFoundAfterManyNumberedBackups() {
        files.put(SNAPSHOT.resolveSibling("dump-7001.rdb"), new byte[0]);
        for (int number = 2; number <= 30; number++) {
            files.put(SNAPSHOT.resolveSibling("dump-7001-%s.rdb".formatted(number)), new byte[0]);
        }
        failOver();
        servers.stop(1);

        assertThat(refusal(1)).contains("--dbfilename dump-7001-31.rdb");
    }

    @Test
    void anUnsyncedReplicaReturnsToTheFileThatItHasSaved() {
        servers.start(0);
        servers.start(1, "replicaof " + address(2));
        servers.stop(1);

        servers.start(1, "replicaof " + address(2));
        assertThat(servers.snapshotName(1)).isEqualTo("dump-7001.rdb");
    }

    @Test
    void aBackupUnderANameThatHasALockIsNotCalledTheServersData() {
        servers.start(0, "dbfilename dump-7000.rdb");
        servers.crash(0);
        servers.start(0);
        servers.call(0, "SET old v", "SAVE", "RENAME old new");
        files.put(SNAPSHOT.resolveSibling("dump-7000.rdb"), files.contents().get(SNAPSHOT).toArray());
        servers.stop(0);

        String refusal = refusal(0);
        assertThat(refusal).containsSubsequence("may have writes", "a backup", "old data, so move it away", "add:");
        servers.runFileCommands(0, refusal);
        servers.start(0);
        assertThat(servers.keys(0)).containsExactly("0:new");
    }

    /// As after `redis-cli --rdb dump.rdb`. The last steps are the manual's way back.
    @ParameterizedTest
    @ValueSource(strings = {"appendonly no", AOF})
    void aLoneServerReportsThatItsSnapshotWasReplaced(String appendonly) {
        servers.start(ELSEWHERE);
        servers.call(ELSEWHERE, "SAVE");
        servers.start(0, NO_SAVE_POINTS, appendonly);
        files.put(SNAPSHOT, servers.folder(ELSEWHERE).files().contents().get(SNAPSHOT).toArray());

        StringBuilder log = new StringBuilder();
        Log.capture((_, values) -> log.append(Arrays.toString(values)), () -> servers.call(0, "SET order paid", "SAVE"));
        assertThat(log).contains("has been replaced").doesNotContain("Another server");

        servers.stop(0);
        files.delete(SNAPSHOT);
        servers.runFileCommands(0, "mv '%s' '%s'".formatted(SNAPSHOT.resolveSibling("dump-7000.rdb"), SNAPSHOT));
        servers.start(0, NO_SAVE_POINTS, appendonly);
        assertThat(servers.snapshotName(0)).isEqualTo("dump.rdb");
        assertThat(servers.keys(0)).containsExactly("0:order");
    }

    @Test
    void theAdviceMovesOnlyTheAofOfThisServer() {
        String[] other = {AOF, "appendfilename appendonly.aof.2", "dbfilename other.rdb"};
        servers.start(1, other);
        servers.call(1, "SET order paid");
        servers.start(0, AOF);
        servers.call(0, "SET old v", "CONFIG SET appendonly no", "RENAME old new");
        servers.stop(0);

        servers.startAsAdvised(0, List.of(AOF));
        servers.crash(1);
        servers.start(1, other);
        assertThat(servers.keys(0)).containsExactly("0:new");
        assertThat(servers.keys(1)).containsExactly("0:order");
    }

    @ParameterizedTest
    @ValueSource(strings = {"disabled", "swapdb"})
    void aFullSyncMakesTheSnapshotNewerThanAnOldAof(String disklessLoad) {
        servers.start(0, AOF);
        servers.call(0, "SET trial v");
        servers.stop(0);
        servers.start(ELSEWHERE);
        servers.call(ELSEWHERE, "SET order paid");
        servers.start(0, "replicaof " + address(ELSEWHERE), "repl-diskless-load " + disklessLoad);
        servers.settle();
        servers.stop(0);

        assertThat(servers.startAsAdvised(0, List.of(AOF))).containsExactly(AOF);
        assertThat(servers.keys(0)).containsExactly("0:order");
    }

    @Test
    void aRestoredBackupIsNewerThanAnOldAofOnceItHasBeenSaved() {
        servers.start(0, AOF);
        servers.call(0, "SET backup v", "SAVE");
        byte[] backup = files.contents().get(SNAPSHOT).toArray();
        servers.call(0, "RENAME backup later");
        servers.stop(0);
        files.put(SNAPSHOT, backup);
        servers.start(0);
        servers.crash(0);
        servers.start(0);
        servers.stop(0);

        servers.startAsAdvised(0, List.of(AOF));
        assertThat(servers.keys(0)).containsExactly("0:backup");
    }

    /// Server 0 has stopped with a write in its AOF, and server 1 has replaced `dump.rdb` with the data of another master.
    private void takeOverFromAnAofMaster() {
        servers.start(0, AOF);
        servers.call(0, "SET order paid");
        servers.stop(0);
        servers.start(ELSEWHERE);
        servers.call(ELSEWHERE, "SET other v");
        servers.start(1, "replicaof " + address(ELSEWHERE));
        servers.settle();
    }

    @Test
    void afterATakeoverTheRefusalNamesTheAdviceThatKeepsTheAof() {
        takeOverFromAnAofMaster();
        servers.stop(1);

        List<String> lines = refusal(0, AOF).lines().toList();
        assertThat(lines.getLast()).contains("If another server", "choose the second");
        servers.runFileCommands(0, lines.get(2));
        servers.start(0, AOF);
        assertThat(servers.keys(0)).containsExactly("0:order");
    }

    @ParameterizedTest
    @ValueSource(strings = {NO_SAVE_POINTS, "replicaof 10.0.0.3 7002"})
    void theSnapshotOfARunningServerDoesNotRefuseAnAof(String setting) {
        takeOverFromAnAofMaster();

        for (int run = 0; run < 2; run++) {
            servers.start(0, AOF, setting);
            assertThat(servers.keys(0)).containsExactly("0:order");
            servers.stop(0);
        }
        servers.crash(1);
        servers.start(1);
        assertThat(servers.keys(1)).containsExactly("0:other");
    }

    @Test
    void aMasterThatTurnsOnTheAofDoesNotLoadThatOfItsReplica() {
        servers.start(0);
        servers.start(1, AOF, FOLLOWS_0);
        servers.settle();
        servers.stop(1);
        servers.call(0, "SET order paid");
        servers.stop(0);

        servers.startAsAdvised(0, List.of(AOF));
        assertThat(servers.keys(0)).containsExactly("0:order");
    }

    @Test
    void aBackupNamedAfterADateIsNotTheSnapshotOfAnotherServer() {
        servers.start(0, AOF, "dbfilename dump-20240131.rdb");
        servers.stop(0);
        servers.start(0, AOF);
        servers.call(0, "SET order paid");
        servers.stop(0);
        servers.start(0);
        servers.stop(0);

        servers.start(0, AOF);
        assertThat(servers.keys(0)).containsExactly("0:order");
    }

    @Test
    void aReplicasSaveIsNoRestoreForAnAofWithAnotherName() {
        String name = "appendfilename shop.aof";
        servers.start(0, AOF, name);
        servers.call(0, "SAVE", "SET order paid");
        servers.crash(0);
        servers.start(1, FOLLOWS_0);
        stopASecondLater(1);

        assertThat(refusal(0, name)).contains("Can't start with appendonly no");
        servers.start(0, AOF, name);
        assertThat(servers.keys(0)).containsExactly("0:order");
    }

    @Test
    void theAofOfAReplicaDoesNotRefuseItsMaster() {
        servers.start(1, AOF, FOLLOWS_0);
        servers.start(0);
        servers.settle();
        servers.call(0, "SET k v");
        servers.replicate();
        servers.stop(1);
        servers.crash(0);

        servers.start(0);
    }

    /// The replica runs before, during or after the master's run, and never reaches it.
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void aReplicasSaveLeavesTheAofNewer(int startsAfterStep) {
        List<Runnable> steps = List.of(() -> { }, () -> servers.start(0, AOF, NO_SAVE_POINTS), () -> {
            servers.call(0, "SET order paid");
            servers.stop(0);
        });
        for (int step = 0; step < steps.size(); step++) {
            steps.get(step).run();
            if (step == startsAfterStep) {
                servers.start(1, "replicaof " + address(ELSEWHERE));
            }
        }
        servers.stop(1);

        assertThat(files.exists(SNAPSHOT)).isFalse();
        assertThat(refusal(0)).contains("Can't start with appendonly no");
        servers.start(1, FOLLOWS_0);
        servers.start(0, AOF, NO_SAVE_POINTS);
        assertThat(servers.keys(0)).containsExactly("0:order");
    }
}
