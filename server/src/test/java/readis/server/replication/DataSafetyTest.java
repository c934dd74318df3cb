package readis.server.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import readis.protocol.Reply;
import readis.server.InMemoryServer;
import readis.server.InMemoryServers;
import readis.server.modules.ModuleJars;
import readis.server.modules.NotesModule;

/// Complete servers at awkward moments: reloads, promotions and pauses in the middle of replication.
class DataSafetyTest {

    private static final String MASTER = "192.0.2.1";
    private static final String REPLICA = "192.0.2.2";
    private static final String FOLLOW = "replicaof 192.0.2.1 6379";

    private final InMemoryServers world = new InMemoryServers(1);

    @TempDir
    private Path jars;

    private InMemoryServer linked(InMemoryServer replica) {
        world.runUntil(() -> replica.text("INFO replication").contains("master_link_status:up"));
        world.runFor(Duration.ofMillis(100));
        return replica;
    }

    private String loadNotes() {
        return "loadmodule " + ModuleJars.naming(jars.resolve("notes.jar"), NotesModule.class);
    }

    /// Promotes one ms later each time, so that some promotions fall inside the fsync of the received snapshot.
    @Test
    void aPromotionAtAnyMomentOfASyncKeepsLaterWrites() {
        world.start(MASTER).call("SET theirs v");
        InMemoryServer replica = world.start(REPLICA);
        Set<Reply> synced = new HashSet<>();
        for (int i = 0; i < 120; i++) {
            replica.call("DEL theirs k");
            replica.call(FOLLOW);
            world.runFor(Duration.ofMillis(i % 30));
            assertThat(replica.call("CLIENT REPLY SKIP\r\nREPLICAOF NO ONE\r\nSET k v")).isEqualTo(Reply.OK);
            world.runFor(Duration.ofMillis(50));
            assertThat(replica.call("GET k")).isEqualTo(Reply.bulk("v"));
            synced.add(replica.call("EXISTS theirs"));
        }
        assertThat(synced).as("promotions both before and after the load").hasSize(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"disabled", "swapdb"})
    void aSlowSyncKeepsTheModuleDataOfAKeyWhoseTtlWasRenewed(String load) {
        String module = loadNotes();
        InMemoryServer master = world.start(MASTER, module, "rdb-key-save-delay 100000", "repl-timeout 2",
                "repl-ping-replica-period 1");
        List.of("DEBUG POPULATE 50", "SET k v PX 1000", "NOTE k kept").forEach(master::call);
        InMemoryServer replica = world.start(REPLICA, module, FOLLOW, "repl-diskless-load " + load);
        world.runFor(Duration.ofMillis(500));
        assertThat(master.call("PERSIST k")).isEqualTo(Reply.integer(1));
        assertThat(linked(replica).call("NOTED k")).isEqualTo(Reply.bulk("kept"));
        assertThat(master.text("INFO stats")).contains("sync_full:1", "sync_partial_ok:0");
    }

    @Test
    void aSyncPipelinedAfterAnotherCommandIsRefused() {
        InMemoryServer master = world.start(MASTER);
        master.call("PING\r\nPSYNC ? -1\r\nSYNC");
        assertThat(master.text("INFO everything")).contains("connected_slaves:0", "errorstat_ERR:count=2");
    }

    @Test
    void reloadingTheAofReachesNeitherTheAofNorReplicas() {
        String module = loadNotes();
        InMemoryServer master = world.start(MASTER, module, "appendonly yes");
        InMemoryServer replica = linked(world.start(REPLICA, module, FOLLOW));
        List.of("SET k v", "NOTE k kept", "BGREWRITEAOF").forEach(master::call);
        world.runFor(Duration.ofSeconds(1));
        List.of("INCR n", "DEBUG LOADAOF", "INCR n", "DEBUG LOADAOF", "WAIT 1 0").forEach(master::call);
        for (InMemoryServer server : List.of(replica, master)) {
            assertThat(server.call("NOTED k")).isEqualTo(Reply.bulk("kept"));
            assertThat(server.call("GET n")).isEqualTo(Reply.bulk("2"));
        }
    }

    @Test
    void reloadingAReplicaKeepsExpiredKeysForItsMaster() {
        InMemoryServer master = world.start(MASTER);
        InMemoryServer replica = linked(world.start(REPLICA, FOLLOW));
        List.of("DEBUG SET-ACTIVE-EXPIRE 0", "SET k v PX 10").forEach(master::call);
        world.runFor(Duration.ofMillis(100));
        assertThat(replica.call("DEBUG RELOAD")).isEqualTo(Reply.OK);
        assertThat(replica.call("DBSIZE")).isEqualTo(Reply.integer(1));
    }

    @Test
    void aReplicasOwnLimitsDoNotApplyToItsMaster() {
        InMemoryServer master = world.start(MASTER);
        InMemoryServer replica = linked(world.start(REPLICA, FOLLOW, "proto-max-bulk-len 1mb", "maxmemory 1"));
        List.of("SETRANGE a 1100000 x", "APPEND a y", "SETBIT b 9000000 1", "BITFIELD c SET u8 9000000 1", "WAIT 1 0")
                .forEach(master::call);
        assertThat(replica.call("DEBUG DIGEST")).isEqualTo(master.call("DEBUG DIGEST"));
    }

    @Test
    void aPausedMasterStillReadsAcks() {
        InMemoryServer master = world.start(MASTER);
        linked(world.start(REPLICA, FOLLOW));
        master.send("CLIENT REPLY SKIP\r\nSET k v\r\nCLIENT REPLY SKIP\r\nCLIENT PAUSE 3000 ALL");
        assertThat(master.text("INFO replication")).containsPattern("(?s),offset=(\\d+),.*master_repl_offset:\\1\r");
    }

    @ParameterizedTest
    @ValueSource(strings = {"yes", "no"})
    void aSnapshotVersionThatCannotHoldTheDataFailsOnlyTheSync(String diskless) {
        InMemoryServer master = world.start(MASTER, "rdb-save-version 10", "repl-diskless-sync " + diskless);
        master.call("HSETEX h EX 1000 FIELDS 1 f v");
        InMemoryServer replica = world.start(REPLICA, FOLLOW);
        world.runFor(Duration.ofSeconds(3));
        assertThat(replica.text("INFO replication")).contains("master_link_status:down");
        assertThat(master.call("HPERSIST h FIELDS 1 f")).isNotInstanceOf(Reply.Error.class);
        assertThat(linked(replica).call("HGET h f")).isEqualTo(Reply.bulk("v"));
    }
}
