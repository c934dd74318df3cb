package readis.persistence.aof;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import readis.persistence.Archive;
import readis.persistence.LosingDisk;
import readis.persistence.snapshot.Snapshot;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.storage.Conversation;
import readis.storage.Effects;
import readis.storage.HandClock;

/// A server keeps the balances of Ann and Bob. Its disk is simulated, so that a crash can lose bytes that were not fsynced.
/// First the server logs two changes, crashes and recovers. Then, with the log off, it takes a snapshot while keys change.
class PersistenceExampleTest {

    private final long start = HandClock.BEGINNING;
    private LosingDisk disk = new LosingDisk();
    private LogHouse server = LogHouse.on(disk, "appendfsync", "always");
    private final StringBuilder snapshotFile = new StringBuilder();

    @Test
    void aLogIsTornAndKeysChangeDuringASnapshot() {
        aWriteIsLogged();
        server.set("appendfsync", "everysec");
        runUntil(300);
        aTransactionIsNotFsynced();
        theMachineCrashes();
        server.set("appendonly", "no");
        Snapshot snapshot = new Snapshot(client().keyspace(), Archive.format(client()));
        client().keyspace().guardBy(snapshot);
        aSnapshotBegins(snapshot);
        keysChange(snapshot);
        theScanEnds(snapshot);
    }

    /// **A write is logged.** The command only fills a buffer, with a SELECT and the MSET. Under `appendfsync always`, the
    /// flush before the reply writes these 71 bytes and fsyncs them.
    private void aWriteIsLogged() {
        client().ask("MSET ann 10 bob 20");
        assertThat(logFile()).isEmpty();
        server.log().flush();
        assertThat(fsyncedLog()).hasSize(71).containsSubsequence("SELECT", "MSET");
    }

    /// **A transaction is not fsynced.** The policy is now `everysec`, and Ann pays Bob 5. The flush writes the transaction
    /// to the file, but the last fsync was only 300 ms ago, so none is due.
    private void aTransactionIsNotFsynced() {
        transaction("DECRBY ann 5", "INCRBY bob 5");
        server.log().flush();
        assertThat(logFile()).containsSubsequence("MULTI", "DECRBY", "INCRBY", "EXEC");
        assertThat(fsyncedLog()).hasSize(71);
    }

    /// **The machine crashes.** The last 20 bytes are lost, so the file ends inside INCRBY. Recovery first loads the log's
    /// base, an empty snapshot in a file of its own. In the torn file it finds MULTI and DECRBY, but no EXEC. So `whole`
    /// stays at 71, the file is truncated there, and no part of the payment is applied.
    private void theMachineCrashes() {
        crashAndLose(20);
        assertThat(logFile()).containsSubsequence("MULTI", "DECRBY", "INCRBY").doesNotContain("EXEC");
        server = LogHouse.on(disk);
        assertThat(client().ask("MGET ann bob")).isEqualTo(Reply.array(Reply.bulk("10"), Reply.bulk("20")));
        assertThat(logFile()).hasSize(71);
    }

    /// **A snapshot begins.** It scans the four buckets of the hash table in the order 0, 2, 1, 3. The first step finds
    /// `bob` in bucket 0, and the second writes that entry. `ann` is in bucket 3.
    private void aSnapshotBegins(Snapshot snapshot) {
        snapshot.step();
        snapshot.step();
        assertThat(newBytes(snapshot)).contains("bob").doesNotContain("ann");
    }

    /// **Keys change.** `bob` is saved already. `ann` is ahead of the scan, so its old value, 10, is written just before the
    /// change. `kim` is new, in bucket 1: it has no old value to write. Both are added to `early`. Each SET calls
    /// `beforeChange` twice, and the second call writes nothing.
    private void keysChange(Snapshot snapshot) {
        client().ask("SET bob 25");
        client().ask("SET ann 4");
        client().ask("SET kim 1");
        assertThat(client().ask("GET ann")).isEqualTo(Reply.bulk("4"));
        assertThat(newBytes(snapshot)).containsOnlyOnce("ann").doesNotContain("bob", "kim");
    }

    /// **The scan ends.** It skips `kim` and `ann`, because they are in `early`. The snapshot holds the data as it was at
    /// its start: 10 for Ann, 20 for Bob, and no Kim.
    private void theScanEnds(Snapshot snapshot) {
        while (!snapshot.isOver()) {
            snapshot.step();
        }
        assertThat(newBytes(snapshot)).doesNotContain("ann", "bob", "kim");
        Conversation loaded = Archive.load(Bytes.ofLatin1(snapshotFile.toString()), List.of());
        assertThat(loaded.ask("MGET ann bob")).isEqualTo(Reply.array(Reply.bulk("10"), Reply.bulk("20")));
        assertThat(loaded.holds("kim")).isEmpty();
    }

    /// Groups the commands' effects as EXEC does.
    private void transaction(String... commands) {
        Effects effects = client().keyspace().effects();
        effects.begin();
        Stream.of(commands).forEach(client()::ask);
        effects.end(0, Request.of("EXEC"));
    }

    private void crashAndLose(int bytes) {
        disk = disk.crash(unsynced -> unsynced - bytes);
    }

    private void runUntil(long millis) {
        client().pass(start + millis - client().clock().millis());
    }

    private Conversation client() {
        return server.conversation();
    }

    /// Moves what the snapshot has written since the last call to its file.
    private String newBytes(Snapshot snapshot) {
        String bytes = snapshot.take().bytes().toLatin1();
        snapshotFile.append(bytes);
        return bytes;
    }

    private String fsyncedLog() {
        return LogHouse.text(disk.crash(_ -> 0), "appendonly.aof.1.incr.aof");
    }

    private String logFile() {
        return LogHouse.text(disk, "appendonly.aof.1.incr.aof");
    }
}
