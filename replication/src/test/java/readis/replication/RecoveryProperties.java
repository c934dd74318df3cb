package readis.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static readis.replication.ScriptedServer.FULLRESYNC;
import static readis.replication.ScriptedServer.MASTER_ID;
import static readis.replication.ScriptedServer.MASTER_OFFSET;
import static readis.replication.ScriptedServer.resp;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import net.jqwik.api.ForAll;
import net.jqwik.api.GenerationMode;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import readis.laws.Law;
import readis.persistence.rdb.ReplicationPosition;
import readis.protocol.Request;
import readis.storage.Effect;
import readis.storage.Effects;

/// What convergence and resyncs need beyond the simulated network: commands, passwords, half-open links and RDB files.
class RecoveryProperties {

    private static final String WRITE = "INCR n";
    private static final String KEEPALIVE = "(a newline as keepalive)";

    enum Login { NONE, PASSWORD, USER_AND_PASSWORD }

    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("REP-2")
    void aReplicaSyncsWithAnyLogin(@ForAll Login login, @ForAll boolean announcesIp, @ForAll boolean masterRejectsReplconf) {
        ScriptedServer replica = new ScriptedServer("masterauth " + (login == Login.NONE ? "" : "secret"),
                "masteruser " + (login == Login.USER_AND_PASSWORD ? "copier" : ""),
                "replica-announce-ip " + (announcesIp ? "192.0.2.2" : ""));
        replica.call("REPLICAOF master 6379");
        replica.handle(new ReplicationEvent.MasterConnected());
        String auth = login == Login.PASSWORD ? "AUTH secret" : "AUTH copier secret";
        boolean isAuthenticated = login == Login.NONE;
        for (List<String> sent = replica.takeSentToMaster(); !sent.isEmpty(); sent = replica.takeSentToMaster()) {
            for (String request : sent) {
                isAuthenticated |= request.equals(auth);
                replica.masterSends(isAuthenticated ? replyTo(request, masterRejectsReplconf)
                        : login == Login.PASSWORD ? "-NOAUTH\r\n" : "-NOPERM\r\n");
            }
        }
        assertThat(replica.snapshot).as("the snapshot that the replica received").hasToString("rdb");
    }

    private static String replyTo(String request, boolean rejectsReplconf) {
        if (request.startsWith("PSYNC")) {
            return FULLRESYNC + "$3\r\nrdb";
        }
        return rejectsReplconf && request.startsWith("REPLCONF") ? "-ERR\r\n" : "+OK\r\n";
    }

    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("REP-2")
    void aReplicaConnectsToItsNewMaster(@ForAll boolean differsOnlyInPort) {
        ScriptedServer replica = new ScriptedServer().synced();
        MasterAddress master = differsOnlyInPort ? new MasterAddress("master", 6380) : new MasterAddress("other", 6379);
        replica.call("REPLICAOF " + master.host() + " " + master.port());
        assertThat(replica.actions).as("the actions after REPLICAOF").contains(new ReplicationAction.Connect(master));
    }

    /// The master's host has vanished, so the connection is never closed. At -1 it is not even established.
    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("REP-2")
    void aReplicaLeavesASilentLink(@ForAll @IntRange(min = -1, max = 90) int bytesBeforeSilence) {
        ScriptedServer replica = new ScriptedServer("repl-timeout 2");
        replica.call("REPLICAOF master 6379");
        if (bytesBeforeSilence >= 0) {
            replica.handle(new ReplicationEvent.MasterConnected());
            String sync = "+PONG\r\n+OK\r\n+OK\r\n" + FULLRESYNC + "$3\r\nrdb" + resp(WRITE);
            replica.masterSends(sync.substring(0, bytesBeforeSilence));
        }
        if (replica.actions.contains(new ReplicationAction.LoadSnapshot())) {
            replica.handle(new ReplicationEvent.SnapshotLoaded());
        }
        replica.actions.clear();
        replica.passSeconds(4);
        assertThat(replica.actions).as("the actions in 4 s of silence, with repl-timeout 2")
                .contains(new ReplicationAction.Connect(new MasterAddress("master", 6379)));
    }

    /// A diskless sync advances at the pace of its slowest replica.
    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("REP-2")
    void aVanishedReplicaDoesNotBlockTheNextSync(@ForAll @IntRange(max = 2) int piecesRead) {
        ScriptedServer master = new ScriptedServer("repl-timeout 2");
        master.askFullSync(1);
        master.handle(new ReplicationEvent.SnapshotBegan());
        for (int piece = 0; piece < piecesRead; piece++) {
            master.read(1);
            master.handle(new ReplicationEvent.SnapshotPiece(ByteBuffer.allocate(1)));
        }
        master.askFullSync(2);
        master.actions.clear();
        master.passSeconds(4);
        assertThat(master.actions).as("the actions in 4 s, while replica 1 reads nothing and replica 2 waits")
                .contains(new ReplicationAction.BeginSnapshot(true, SnapshotFilter.ALL));
    }

    /// Without keepalives, a replica times out during a long save. With bytes after the EOF marker, it misses the marker.
    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("REP-2")
    void aSlowSyncCompletesAtTheFirstAttempt(@ForAll boolean isDiskless) {
        ScriptedServer master = new ScriptedServer("repl-diskless-sync " + (isDiskless ? "yes" : "no"));
        master.askFullSync(1);
        master.passSeconds(1);
        assertThat(readKeepalives(master)).as("sent in a second before the snapshot starts").isEqualTo(KEEPALIVE);
        master.handle(new ReplicationEvent.SnapshotBegan());
        master.read(1);
        master.passSeconds(1);
        assertThat(readKeepalives(master)).as("sent in a second of the snapshot").isEqualTo(isDiskless ? "" : KEEPALIVE);
        master.write(WRITE);
        master.handle(new ReplicationEvent.SnapshotCompleted(3));
        assertThat(master.read(1)).as("sent before the replica has the whole snapshot").doesNotContain("INCR");
    }

    private static String readKeepalives(ScriptedServer master) {
        return master.read(1).replace("\n", KEEPALIVE);
    }

    /// The replica stops reading when the postponed bytes exceed the backlog's size.
    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("REP-2")
    void aPausedReplicaCatchesUp(@ForAll @IntRange(min = 1, max = 4) int writesDuringPause) {
        ScriptedServer replica = new ScriptedServer("repl-backlog-size 50").synced();
        replica.isPaused = true;
        replica.masterSends(resp(WRITE).repeat(writesDuringPause));
        replica.isPaused = false;
        replica.handle(new ReplicationEvent.PauseEnded());
        assertThat(replica.applied).as("applied after the pause").isEqualTo(Collections.nCopies(writesDuringPause, WRITE));
        assertThat(replica.actions).as("reading must resume").contains(new ReplicationAction.HoldMaster(false));
    }

    /// A master skips expired keys when it loads its RDB file, but a replica that resumes still has them.
    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("REP-2")
    void aRestartedMasterDeletesItsExpiredKeysOnReplicas(@ForAll @IntRange(max = 3) int expiredKeys) {
        List<Effect> deletions = new ArrayList<>();
        List<String> expected = new ArrayList<>();
        for (int database = 0; database < expiredKeys; database++) {
            deletions.add(new Effect(database, Request.of("DEL", "k")));
            expected.addAll(List.of("SELECT " + database, "DEL k"));
        }
        ScriptedServer master = new ScriptedServer();
        master.replication.begin(Optional.of(new ReplicationPosition(MASTER_ID, MASTER_OFFSET, 1)), deletions);
        master.call(1, "PSYNC " + MASTER_ID + " " + (MASTER_OFFSET + 1));
        assertThat(master.read(1)).as("the reply to a replica's PSYNC after the restart; empty for a full sync")
                .isEqualTo("+CONTINUE\r\n" + resp(expected));
    }

    /// The second replica counts its offset from the one in +FULLRESYNC, as a real replica does.
    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("REP-5")
    void aReplicaThatJoinsARunningSnapshotSkipsNoWrite(@ForAll @IntRange(max = 2) int writesBeforeJoining) {
        ScriptedServer master = new ScriptedServer("repl-diskless-sync no");
        master.askFullSync(1);
        master.handle(new ReplicationEvent.SnapshotBegan());
        Collections.nCopies(writesBeforeJoining, WRITE).forEach(master::write);
        master.askFullSync(2);
        String[] fullResync = master.read(2).strip().split(" ", -1);
        master.handle(new ReplicationEvent.SnapshotCompleted(3));
        master.replication.forget(master.session(2));
        master.write(WRITE);
        master.call(3, "PSYNC " + fullResync[1] + " " + (Long.parseLong(fullResync[2]) + 1));
        assertThat(master.read(3).lines().filter("INCR"::equals).count())
                .as("writes sent to a replica that joined a running snapshot, lost its link after it, and missed one more")
                .isEqualTo(writesBeforeJoining + 1);
    }

    enum SaveMoment { BETWEEN_COMMANDS, IN_SAVE, IN_FLUSHALL, IN_A_TRANSACTION, IN_THE_MASTERS_COMMAND }

    /// In the middle of a write no offset describes the data, so a resync from that file would skip or repeat writes.
    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("REP-5")
    void aFileHasAPositionOnlyBetweenWrites(@ForAll SaveMoment moment) {
        ScriptedServer server = new ScriptedServer().synced();
        Effects effects = server.keyspace.effects();
        if (moment == SaveMoment.IN_THE_MASTERS_COMMAND) {
            server.replication.apply(() -> assertSavedOffset(server, "none"));
            return;
        }
        server.call("REPLICAOF NO ONE");
        if (moment != SaveMoment.BETWEEN_COMMANDS) {
            effects.begin();
        }
        boolean isMidWrite = moment == SaveMoment.IN_FLUSHALL || moment == SaveMoment.IN_A_TRANSACTION;
        effects.changed(isMidWrite ? 1 : 0);
        if (moment == SaveMoment.IN_A_TRANSACTION) {
            effects.begin();
        }
        assertSavedOffset(server, isMidWrite ? "none" : String.valueOf(MASTER_OFFSET));
    }

    private static void assertSavedOffset(ScriptedServer server, String expected) {
        assertThat(server.replication.position(0).map(position -> String.valueOf(position.offset())).orElse("none"))
                .as("the offset in the RDB file").isEqualTo(expected);
    }

    /// Empty lines and GETACK count towards the offset, although they are not applied.
    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("REP-5")
    void aCutStreamResumesAtTheRightByte(@ForAll @IntRange(max = 150) int cutAfter, @ForAll boolean isPaused) {
        List<String> writes = List.of("INCR a", "multi", "INCR b", "INCR c", "exec", "INCR d");
        String stream = "\n" + resp("REPLCONF GETACK *") + "\r\n" + resp(writes);
        ScriptedServer replica = new ScriptedServer().synced();
        replica.isPaused = isPaused;
        replica.masterSends(stream.substring(0, cutAfter));
        replica.handle(new ReplicationEvent.MasterLost("reset"));
        replica.isPaused = false;
        replica.handle(new ReplicationEvent.PauseEnded());
        long next = Long.parseLong(replica.handshake().split(" ", -1)[2]);
        replica.masterSends("+CONTINUE\r\n" + stream.substring((int) (next - 1 - MASTER_OFFSET)));
        assertThat(replica.applied).as("applied before and after the resync").isEqualTo(writes);
        assertThat(replica.offset()).as("the replica's offset").isEqualTo(MASTER_OFFSET + stream.length());
    }
}
