package readis.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static readis.replication.ScriptedServer.MASTER_ID;
import static readis.replication.ScriptedServer.resp;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import readis.persistence.rdb.ReplicationPosition;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.replication.ReplicationAction.BeginSnapshot;
import readis.replication.ReplicationAction.CancelSnapshot;
import readis.replication.ReplicationAction.Drop;
import readis.replication.ReplicationAction.SendSnapshotFile;
import readis.replication.ReplicationEvent.ReplicaInputReceived;
import readis.replication.ReplicationEvent.SnapshotBegan;
import readis.replication.ReplicationEvent.SnapshotCompleted;
import readis.replication.ReplicationEvent.SnapshotFailed;
import readis.replication.ReplicationEvent.SnapshotFileSent;
import readis.replication.ReplicationEvent.SnapshotPiece;
import readis.replication.ReplicationEvent.SnapshotRefused;
import readis.storage.Effect;

/// The master's side, message by message. Replicas are numbered from 1.
class MasterRoleTest {

    private static final BeginSnapshot DISKLESS = new BeginSnapshot(true, SnapshotFilter.ALL);
    private static final BeginSnapshot TO_FILE = new BeginSnapshot(false, SnapshotFilter.ALL);
    private static final String WRITE = resp("SELECT 0") + resp("SET k v");

    private final ScriptedServer master = new ScriptedServer("repl-timeout 5", "repl-ping-replica-period 1000");

    private String fullResync(long offset) {
        return "+FULLRESYNC " + master.info("master_replid") + " " + offset + "\r\n";
    }

    private void sendPiece() {
        master.handle(new SnapshotPiece(StandardCharsets.US_ASCII.encode("rdb")));
    }

    @Test
    void afterADisklessSyncTheStreamWaitsForAnAck() {
        master.askFullSync(1);
        master.handle(new SnapshotBegan());
        master.write("SET k v");
        sendPiece();
        master.handle(new SnapshotCompleted(0));
        assertThat(master.read(1)).startsWith(fullResync(0)).containsPattern("\\$EOF:(\\w{40})\r\nrdb\\1$");
        assertThat(master.replication.replicas().unsent(1)).isEqualTo(WRITE.length());
        master.call(1, "REPLCONF ACK 0");
        assertThat(master.read(1)).isEqualTo(WRITE);
        assertThat(master.replication.replicas().unsent(1)).isZero();
    }

    @Test
    void aSyncMayTakeLongerThanTheTimeout() {
        master.askFullSync(1);
        master.handle(new SnapshotBegan());
        master.read(1);
        master.passSeconds(20);
        master.handle(new SnapshotCompleted(0));
        master.passSeconds(5);
        master.handle(new ReplicaInputReceived(1));
        master.passSeconds(5);
        assertThat(master.actions).containsExactly(DISKLESS);
        master.passSeconds(1);
        assertThat(master.actions).endsWith(new Drop(1));
        assertThat(master.log).anyMatch(line -> line.contains("rdb-save-version"));
    }

    @Test
    void onlyTheReplicaThatStallsASharedSnapshotIsDropped() {
        master.askFullSync(1);
        master.askFullSync(2);
        master.handle(new SnapshotBegan());
        sendPiece();
        master.read(1);
        master.passSeconds(5);
        assertThat(master.replication.replicas().isReadyForSnapshot()).isFalse();
        master.passSeconds(1);
        assertThat(master.actions).contains(new Drop(2)).doesNotContain(new Drop(1));
        assertThat(master.replication.replicas().isReadyForSnapshot()).isTrue();
        master.replication.forget(master.session(1));
        assertThat(master.actions).endsWith(new CancelSnapshot(true));
        assertThat(master.attached).doesNotContain(1L);
    }

    @Test
    void aLateReplicaSharesTheFileAndTheWritesSinceItBegan() {
        master.set("repl-backlog-size 1");
        master.call(1, "SYNC");
        master.handle(new SnapshotBegan());
        master.write("SET k v");
        master.askFullSync(2);
        master.handle(new SnapshotCompleted(3));
        assertThat(master.actions).containsExactly(TO_FILE, new SendSnapshotFile(1), new SendSnapshotFile(2));
        master.handle(new SnapshotFileSent(1), new SnapshotFileSent(2));
        assertThat(master.read(1)).isEqualTo("$3\r\n" + WRITE);
        assertThat(master.read(2)).isEqualTo(fullResync(0) + "$3\r\n" + WRITE);
        master.passSeconds(6);
        assertThat(master.actions).as("a SYNC client sends no ACKs").contains(new Drop(2)).doesNotContain(new Drop(1));
        assertThat(master.replication.backlog().used()).isOne();
    }

    /// In both cases the file lacks a write that the backlog cannot supply.
    @ParameterizedTest
    @ValueSource(strings = {"repl-backlog-ttl 1", "repl-backlog-size 1"})
    void anOutdatedFileIsNotShared(String setting) {
        master.call(1, "PSYNC ? -1");
        master.handle(new SnapshotBegan());
        master.set(setting);
        master.replication.forget(master.session(1));
        master.passSeconds(2);
        master.write("SET k v");
        master.call(2, "PSYNC ? -1");
        master.handle(new SnapshotCompleted(3));
        assertThat(master.actions).containsExactly(TO_FILE, new CancelSnapshot(false), TO_FILE);
    }

    @Test
    void aFilteredSnapshotIsDisklessAndNotShared() {
        master.set("repl-diskless-sync no");
        master.call(1, "REPLCONF rdb-only 1 rdb-filter-only functions");
        assertThat(master.call(1, "SYNC")).isEqualTo(Reply.error("ERR Filtered replica requires EOF capability"));
        master.askFullSync(1);
        master.askFullSync(2);
        master.handle(new SnapshotBegan(), new SnapshotCompleted(0));
        master.read(1);
        assertThat(master.read(2)).isEmpty();
        assertThat(master.actions).endsWith(new BeginSnapshot(true, new SnapshotFilter(false, true)), TO_FILE, new Drop(1));
    }

    @Test
    void aSnapshotThatFailsOrCannotStartDropsItsReplicas() {
        master.askFullSync(1);
        master.handle(new SnapshotBegan(), new SnapshotFailed("disk full"));
        master.askFullSync(2);
        master.handle(new SnapshotRefused("version too old"));
        master.passSeconds(1);
        assertThat(master.read(2)).isEqualTo("-ERR BGSAVE failed, replication can't continue\r\n");
        assertThat(master.actions).containsExactly(DISKLESS, new Drop(1), DISKLESS, new Drop(2));
    }

    @Test
    void theFirstReplicaStartsANewHistory() {
        String before = master.info("master_replid");
        master.write("SET k v");
        assertThat(master.replication.position(0)).isEmpty();
        assertThat(master.withReplica(1).info("master_replid")).isNotEqualTo(before);
        assertThat(master.info()).containsEntry("second_repl_offset", "-1").containsEntry("master_repl_offset", "0");
    }

    @Test
    void aRestartedMasterResumesItsReplicasAndSendsTheMissedExpirations() {
        master.replication.begin(Optional.of(new ReplicationPosition(MASTER_ID, 100, 0)),
                List.of(new Effect(2, Request.of("DEL", "k"))));
        master.passSeconds(1);
        master.call(1, "REPLCONF ip-address nat listening-port 7");
        master.call(1, "PSYNC " + MASTER_ID + " 101");
        assertThat(master.read(1)).isEqualTo("+CONTINUE\r\n" + resp("SELECT 2") + resp("DEL k"));
        Stream.of("120", "110", "junk").forEach(offset -> master.call(1, "REPLCONF ACK " + offset));
        assertThat(master.info()).containsAllEntriesOf(Map.of("role", "master", "master_replid2", MASTER_ID,
                "second_repl_offset", "101", "master_repl_offset", "143", "repl_backlog_first_byte_offset", "101",
                "repl_backlog_histlen", "43", "repl_backlog_size", "1048576"));
        master.askFullSync(2);
        Reply replica = new Reply.Array(List.of(Reply.bulk("nat"), Reply.bulk("7"), Reply.bulk("120")));
        assertThat(master.call("ROLE")).isEqualTo(
                new Reply.Array(List.of(Reply.bulk("master"), Reply.integer(143), new Reply.Array(List.of(replica)))));
        assertThat(master.replication.position(0)).contains(new ReplicationPosition(master.info("master_replid"), 143, 2));
        master.replication.resetFigures();
        assertThat(master.info()).containsEntry("sync_full", "0").containsEntry("sync_partial_ok", "0");
    }

    @Test
    void aSnapshotInsideAWriteHasNoPosition() {
        master.withReplica(1).keyspace.effects().begin();
        assertThat(master.replication.position(0)).as("SAVE").isPresent();
        master.keyspace.effects().changed(1);
        assertThat(master.replication.position(0)).as("FLUSHALL").isEmpty();
        master.keyspace.effects().begin();
        assertThat(master.replication.position(0)).as("inside EXEC").isEmpty();
    }

    @Test
    void shutdownKnowsWhichReplicasLag() {
        master.withReplica(1).withReplica(2).replication.replicateAlone(Request.of("PING"));
        master.call(1, "REPLCONF ACK 14");
        master.call(2, "REPLCONF ACK 4");
        assertThat(master.replication.replicas().isInSync()).isFalse();
        master.replication.replicas().reportLag();
        assertThat(master.log).endsWith("Lagging replica host2:7002 reported offset 10 behind master, lag=0, state=online.",
                "1 of 2 replicas are in sync when shutting down.");
        master.call(2, "REPLCONF ACK " + master.replication.streamedBytes());
        assertThat(master.replication.replicas().isInSync()).isTrue();
    }

    @Test
    void aReplicaWithoutItsSnapshotLagsEvenAtOffsetZero() {
        master.call(1, "PSYNC ? -1");
        assertThat(master.replication.streamedBytes()).isZero();
        assertThat(master.replication.replicas().isInSync()).isFalse();
    }

    @Test
    void aNewReplicaIsToldTheDatabaseAgain() {
        master.withReplica(1).write("SET k v");
        master.withReplica(2).write("SET k v");
        assertThat(master.read(2)).isEqualTo(WRITE);
    }

    @Test
    void onlyReplicasThatNeedTheStreamKeepTheBacklogLong() {
        master.set("repl-backlog-size 1");
        master.call(1, "REPLCONF rdb-only 1");
        master.askFullSync(1);
        master.handle(new SnapshotBegan());
        master.call(2, "REPLCONF rdb-only 0");
        master.write("SET k v");
        assertThat(master.info("repl_backlog_histlen")).isEqualTo("1");
        assertThat(master.attached).containsExactly(1L);
    }

    @Test
    void anExpiredBacklogTakesTheSecondaryIdWithIt() {
        master.synced().call("REPLICAOF NO ONE");
        master.set("repl-backlog-ttl 1");
        master.passSeconds(2);
        assertThat(master.info()).containsEntry("master_replid2", "0".repeat(40));
    }
}
