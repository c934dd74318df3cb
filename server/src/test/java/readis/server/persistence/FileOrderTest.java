package readis.server.persistence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static readis.server.SteppedServer.RDB;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import readis.persistence.Disk;
import readis.persistence.LosingDisk;
import readis.persistence.UnrecoverableException;
import readis.protocol.Bytes;
import readis.server.SteppedServer;

/// Which of the snapshot and the AOF a start loads, and when it is refused.
class FileOrderTest {

    private static final Path AOF = LosingDisk.root().resolve("appendonlydir");
    private static final Path INCREMENT = AOF.resolve("appendonly.aof.1.incr.aof");
    private static final Path RECORD = AOF.resolve("appendonly.aof.manifest.dump.rdb.order");

    private LosingDisk disk = new LosingDisk();

    /// Starts a server, as after `kill -9` of the previous one.
    private SteppedServer start(String appendonly) {
        disk = disk.kill();
        return SteppedServer.on(disk, "appendonly " + appendonly);
    }

    private void assertRefused(String appendonly, String... advice) {
        Map<Path, Bytes> before = disk.contents();
        assertThatThrownBy(() -> start(appendonly)).isInstanceOf(UnrecoverableException.class)
                .hasMessageContainingAll(advice);
        assertThat(disk.contents()).isEqualTo(before);
    }

    @Test
    void withoutAnAofTheSnapshotBecomesItsFirstBase() {
        start("no").run("SET k saved", "SAVE");
        start("yes");
        disk = disk.crash(_ -> 0);
        disk.delete(RDB);

        assertThat(start("yes").run("GET k")).isEqualTo("saved");
    }

    @Test
    void aNewerSnapshotIsNotIgnored() {
        start("yes").run("SET k old", "SAVE");
        start("no").run("SET k new", "SAVE");

        assertRefused("yes", "mv '" + AOF + "'", "mv '" + RDB + "'");
        assertThat(start("no").run("GET k")).isEqualTo("new");
        assertRefused("yes", "move the older AOF away");
        disk.delete(RDB);
        assertThat(start("yes").run("GET k")).isEqualTo("old");
    }

    @Test
    void aNewerAofIsNotIgnored() {
        start("yes").run("SET k old", "SAVE", "SET k new");

        assertRefused("no", "--appendonly yes", "mv '" + AOF + "'");
        assertThat(start("yes").run("GET k")).isEqualTo("new");
        assertRefused("no", "--appendonly yes");
        moveAofAway();
        assertThat(start("no").run("GET k")).isEqualTo("old");
    }

    @Test
    void aRewriteWhileTheAofIsOffDoesNotMakeItNewer() {
        rewrite(start("no"), "SET k saved", "SAVE", "SET k unsaved");

        assertThat(start("no").run("GET k")).isEqualTo("saved");
    }

    @Test
    void aRewriteWhileTheAofIsOffLetsItCatchUp() {
        start("yes").run("SET k old");
        rewrite(start("yes"), "CONFIG SET appendonly no", "SET k new", "SAVE");

        assertThat(start("yes").run("GET k")).isEqualTo("new");
    }

    @Test
    void loggedWritesStayNewerAfterARewriteWhileTheAofIsOff() {
        rewrite(start("yes"), "SAVE", "SET k logged", "CONFIG SET appendonly no");

        assertRefused("no", "--appendonly yes");
    }

    @Test
    void aSaveAfterARewriteWhileTheAofIsOffIsNewer() {
        SteppedServer server = start("no");
        rewrite(server, "SET k old");
        server.run("SET k new", "SAVE");

        assertRefused("yes", "move the older AOF away");
    }

    private static void rewrite(SteppedServer server, String... before) {
        server.run(before);
        server.run("BGREWRITEAOF");
        server.runFor(500);
    }

    @ParameterizedTest
    @CsvSource({"SAVE, no, SAVE", "PING, no, SAVE", "SAVE, yes, SAVE", "SAVE, yes, BGREWRITEAOF", "PING, yes, BGREWRITEAOF"})
    void aServerWithAnotherSnapshotStartsAndLeavesTheRecord(String first, String appendonly, String last) {
        start("yes").run("SET k old", first, "SET k new");
        disk = disk.kill();
        SteppedServer other = SteppedServer.on(disk, "appendonly " + appendonly, "dbfilename other.rdb");
        other.run("SET other 1", last);
        other.runFor(500);

        assertRefused("no", "--appendonly yes");
        assertThat(start("yes").run("GET k")).isEqualTo("new");
    }

    @Test
    void filesWithTheSameDataServeEitherSetting() {
        start("yes").run("SET k v", "SAVE");

        assertThat(start("no").run("SAVE", "GET k")).isEqualTo("v");
        assertThat(start("yes").run("GET k")).isEqualTo("v");
        assertThat(start("no").run("GET k")).isEqualTo("v");
    }

    @Test
    void aSnapshotThatWasSavedWithTheAofOnDoesNotOutrankATornAof() throws IOException {
        start("yes").run("SET k old", "SET k new", "SAVE");
        try (Disk.Output output = disk.append(INCREMENT)) {
            output.truncate(disk.size(INCREMENT) - 3);
        }

        assertThat(start("yes").run("GET k")).isEqualTo("old");
    }

    @Test
    void aRestoredSnapshotIsLoaded() {
        SteppedServer server = start("yes");
        server.run("SET k backup", "SAVE");
        byte[] backup = disk.contents().get(RDB).toArray();
        server.run("SET k later", "SAVE", "SET k latest");
        disk.put(RDB, backup);

        assertThat(start("no").run("GET k")).isEqualTo("backup");
    }

    @Test
    void aBackupThatIsRestoredAsTheAofIsLoaded() {
        start("yes").run("SET k backup", "SAVE");
        byte[] backup = disk.contents().get(RDB).toArray();
        start("no").run("SET k later", "SAVE");
        moveAofAway();
        disk.put(LosingDisk.root().resolve("appendonly.aof"), backup);

        assertThat(start("yes").run("GET k")).isEqualTo("backup");
        assertThat(start("yes").run("GET k")).isEqualTo("backup");
    }

    @Test
    void anAofThatAnotherProgramHasExtendedIsLoaded() {
        start("yes").run("SET k old", "SAVE");
        start("no").run("SET k new", "SAVE");
        disk.put(INCREMENT, (disk.contents().get(INCREMENT).toLatin1() + "*2\r\n$3\r\nDEL\r\n$1\r\nk\r\n")
                .getBytes(StandardCharsets.ISO_8859_1));

        assertThat(start("yes").data()).isEmpty();
    }

    @Test
    void aTornRecordIsNoEvidence() {
        start("yes").run("SET k old", "SAVE", "SET k new");
        disk.put(RECORD, disk.contents().get(RECORD).slice(0, 30).toArray());

        assertThat(start("no").run("GET k")).isEqualTo("old");
    }

    /// The server that stored these files had `k` set to `old` in its AOF, and to `new` in its snapshot. The first name of
    /// the record is that of earlier versions.
    @ParameterizedTest
    @ValueSource(strings = {"appendonly.aof.manifest.order", "appendonly.aof.manifest.dump.rdb.order"})
    void aStoredRecordIsStillUnderstood(String recordName) throws IOException {
        for (String name : new String[] {"dump.rdb", "appendonlydir/appendonly.aof.1.base.rdb",
            "appendonlydir/appendonly.aof.1.incr.aof", "appendonlydir/appendonly.aof.manifest",
            "appendonlydir/" + recordName}) {
            try (InputStream stored = FileOrderTest.class.getResourceAsStream("/newer-snapshot/" + name)) {
                disk.put(LosingDisk.root().resolve(name), stored.readAllBytes());
            }
        }

        assertRefused("yes", "move the older AOF away");
        assertThat(start("no").run("GET k")).isEqualTo("new");
    }

    /// After a downgrade, an earlier version writes its own record, and leaves this version's outdated.
    @Test
    void anOutdatedRecordDoesNotHideThatOfAnEarlierVersion() {
        start("yes").run("SET k old", "SAVE");
        byte[] outdated = disk.contents().get(RECORD).toArray();
        start("no").run("SET k new", "SAVE");
        disk.put(AOF.resolve("appendonly.aof.manifest.order"), disk.contents().get(RECORD).toArray());
        disk.put(RECORD, outdated);

        assertRefused("yes", "move the older AOF away");
    }

    private void moveAofAway() {
        disk.list(AOF).forEach(name -> disk.delete(AOF.resolve(name)));
    }
}
