package readis.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static readis.replication.ScriptedServer.CLIENT;
import static readis.replication.ScriptedServer.resp;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import readis.protocol.Reply;
import readis.replication.ReplicationAction.Connect;
import readis.replication.ReplicationAction.HoldWrites;

/// REPLICAOF, REPLCONF, WAIT, WAITAOF and FAILOVER as a client sees them.
class ReplicationCommandsTest {

    private final ScriptedServer master = new ScriptedServer().withReplica(1);

    @Test
    void aBackupIsNeitherCountedNorPromoted() {
        ScriptedServer single = new ScriptedServer("min-replicas-to-write 1");
        single.call(1, "REPLCONF capa eof rdb-only 1");
        single.call(1, "SYNC");
        single.handle(new ReplicationEvent.SnapshotBegan(), new ReplicationEvent.SnapshotCompleted(0));

        assertThat(single.call("WAIT 0 0")).isEqualTo(Reply.integer(0));
        assertThat(single.info("min_slaves_good_slaves")).isEqualTo("0");
        single.call("FAILOVER");
        assertThat(single.info("role")).isEqualTo("master");
    }

    /// The two spaces enclose an empty word, as an unset shell variable gives.
    @Test
    void anEmptyHostChangesNothing() {
        assertError(master.call("REPLICAOF  6379"), "Invalid master host");
        assertThat(master.info("role")).isEqualTo("master");
    }

    private static void assertError(Reply reply, String part) {
        assertThat(reply).isInstanceOfSatisfying(Reply.Error.class,
                error -> assertThat(error.text().toString()).contains(part));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            REPLICAOF no two                 | Invalid master port
            REPLICAOF host -1                | Invalid master port
            REPLICAOF host 65536             | Invalid master port
            REPLCONF getack                  | syntax error
            REPLCONF colour red              | Unrecognized REPLCONF option: colour
            REPLCONF listening-port x        | not an integer
            REPLCONF rdb-only 2              | out of range
            REPLCONF rdb-filter-only keys    | Unsupported rdb-filter-only option: keys
            PSYNC ? x                        | not an integer
            PSYNC ? 1 FAILOVER               | be sent to a master
            WAIT x 0                         | not an integer
            WAITAOF -1 0 0                   | out of range
            WAITAOF 2 0 0                    | out of range
            WAITAOF 0 -1 0                   | out of range
            WAITAOF 1 0 0                    | appendonly is disabled
            FAILOVER TIMEOUT                 | syntax error
            FAILOVER TIMEOUT x               | not an integer
            FAILOVER TIMEOUT 1 TIMEOUT 1     | syntax error
            FAILOVER TO host1                | syntax error
            FAILOVER TO a 1 TO a 1           | syntax error
            FAILOVER FORCE FORCE             | syntax error
            """)
    void anInvalidCommandChangesNothing(String command, String error) {
        Map<String, String> before = master.info();
        assertError(master.call(command), error);
        assertThat(master.info()).isEqualTo(before);
    }

    @Test
    void commandsNeedTheRightRole() {
        assertError(master.call(1, "REPLICAOF host 1"), "client is a replica");
        assertThat(master.call("REPLICAOF host 65535")).isEqualTo(Reply.OK);
        assertThat(master.call("REPLICAOF HOST 65535")).isEqualTo(Reply.simple("OK Already connected to specified master"));
        assertThat(master.call("REPLICAOF host 0")).isEqualTo(Reply.OK);
        Stream.of("WAIT 0 0", "WAITAOF 0 0 0", "FAILOVER").forEach(line -> assertError(master.call(line), "replica"));
        assertError(master.call("PSYNC ? -1"), "NOMASTERLINK");
        assertError(master.call("PSYNC other 1 FAILOVER"), "must match my replid");
        assertThat(master.replication.condition().startsAsReplica()).isTrue();
        assertThat(master.call("REPLICAOF no one")).isEqualTo(Reply.OK);
        assertThat(master.replication.condition().startsAsReplica()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"replicaof host", "replicaof host x", "replicaof host 65536", "repl-diskless-load yes"})
    void rejectsInvalidSettings(String line) {
        assertThatThrownBy(() -> master.set(line)).isInstanceOf(IllegalArgumentException.class);
    }

    @ParameterizedTest
    @CsvSource({"disabled, false, false", "on-empty-db, true, false", "SWAPDB, true, true"})
    void disklessLoadDependsOnTheSettingAndTheData(String setting, boolean ifEmpty, boolean otherwise) {
        master.set("repl-diskless-load " + setting);
        assertThat(master.replication.transfers().isDiskless(true)).isEqualTo(ifEmpty);
        assertThat(master.replication.transfers().isDiskless(false)).isEqualTo(otherwise);
    }

    @Test
    void waitingClientsShareOneGetAckWhichAPauseDelays() {
        master.isPaused = true;
        master.call(7, "WAIT 2 0");
        master.call(8, "WAIT 2 0");
        assertThat(master.read(1)).isEmpty();
        master.isPaused = false;
        assertThat(master.read(1) + master.read(1)).isEqualTo(resp("REPLCONF GETACK *"));
        master.call("REPLICAOF other 1");
        assertThat(master.unblocked).hasSize(2).containsOnly(Reply.error("UNBLOCKED"));
    }

    @Test
    void waitAofWaitsForTheLocalFsyncEvenWithoutReplicas() {
        ScriptedServer single = new ScriptedServer("appendonly yes", "appendfsync always");
        single.endRound();
        single.write("SET k v");
        assertThat(single.offset()).isOne();
        single.call("WAITAOF 1 0 0");
        assertThat(single.session(CLIENT).isBlocked()).isTrue();
        single.endRound();
        assertThat(single.unblocked).containsExactly(new Reply.Array(List.of(Reply.integer(1), Reply.integer(0))));
    }

    @ParameterizedTest
    @CsvSource({"+CONTINUE, slave", "-ERR PSYNC FAILOVER can't be sent to a master., slave", "-LOADING, master",
        "-NOPERM, master"})
    void failoverWaitsForItsTargetAndEndsWithItsReply(String reply, String role) {
        master.withReplica(2).write(7, "SET k v");
        master.call(7, "WAIT 2 0");
        assertThat(master.call("FAILOVER TO HOST2 7002 TIMEOUT 9223372036854775807")).isEqualTo(Reply.OK);
        master.call(1, "REPLCONF ACK " + master.offset());
        assertThat(master.info("master_failover_state")).isEqualTo("waiting-for-sync");
        master.call(2, "REPLCONF ACK " + master.offset());
        assertThat(master.unblocked).containsExactly(Reply.integer(2));
        assertThat(master.actions).containsExactly(new HoldWrites(true), new Connect(new MasterAddress("host2", 7002)));
        assertThat(master.info("master_failover_state")).isEqualTo("failover-in-progress");
        assertError(master.call("PSYNC ? -1"), "while failing over");
        assertThat(master.handshake()).endsWith(" 51 FAILOVER");
        master.masterSends(reply + "\r\n");
        assertThat(master.info()).containsEntry("role", role).containsEntry("master_failover_state", "no-failover");
        assertThat(master.actions).contains(new HoldWrites(false));
    }
}
