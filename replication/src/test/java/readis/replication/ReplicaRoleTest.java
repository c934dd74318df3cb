package readis.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static readis.replication.ScriptedServer.MASTER_ID;
import static readis.replication.ScriptedServer.MASTER_OFFSET;
import static readis.replication.ScriptedServer.resp;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import readis.persistence.Notices;
import readis.persistence.rdb.ReplicationPosition;
import readis.protocol.Reply;
import readis.replication.ReplicationAction.Connect;
import readis.replication.ReplicationAction.DiscardSnapshot;
import readis.replication.ReplicationAction.Disconnect;
import readis.replication.ReplicationAction.HoldMaster;
import readis.replication.ReplicationAction.KeepMasterAlive;
import readis.replication.ReplicationAction.ReceiveSnapshot;
import readis.replication.ReplicationEvent.DatasetDiscarded;
import readis.replication.ReplicationEvent.MasterConnected;
import readis.replication.ReplicationEvent.MasterLost;
import readis.replication.ReplicationEvent.PauseEnded;
import readis.replication.ReplicationEvent.SnapshotLoaded;
import readis.replication.ReplicationEvent.SnapshotUnusable;

/// The replica's side, message by message.
class ReplicaRoleTest {

    private static final Connect CONNECT = new Connect(new MasterAddress("master", 6379));
    private static final List<String> STATES =
            List.of("Disconnected", "Connecting", "Handshaking", "Transferring", "Received", "Loading", "Streaming");

    private final ScriptedServer replica = new ScriptedServer("repl-timeout 5", "repl-backlog-size 28").synced();

    /// Breaks the link, and takes a second full sync (at offset 200) as far as `state`.
    private void reach(String state) {
        List<Runnable> steps = List.of(() -> replica.handle(new MasterLost("reset"), new MasterLost("refused")),
                () -> replica.passSeconds(1), replica::handshake,
                () -> replica.masterSends("+FULLRESYNC " + MASTER_ID + " 200\r\n$4\r\nr"), () -> replica.masterSends("db!"),
                () -> replica.handle(new DatasetDiscarded()), () -> replica.handle(new SnapshotLoaded()));
        steps.subList(0, STATES.indexOf(state) + 1).forEach(Runnable::run);
        replica.actions.clear();
    }

    private String actions() {
        return replica.actions.stream().map(action -> action.getClass().getSimpleName()).distinct()
                .collect(Collectors.joining(" "));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Disconnected | promote | ''
            Connecting   | promote | Disconnect
            Handshaking  | promote | Disconnect
            Transferring | promote | Disconnect DiscardSnapshot
            Received     | promote | Disconnect DiscardSnapshot
            Loading      | promote | Disconnect
            Streaming    | promote | Disconnect
            Disconnected | follow  | Connect
            Connecting   | follow  | Disconnect Connect
            Handshaking  | follow  | Disconnect Connect
            Transferring | follow  | Disconnect DiscardSnapshot Connect
            Received     | follow  | Disconnect DiscardSnapshot Connect
            Loading      | follow  | Disconnect
            Streaming    | follow  | Disconnect Connect
            Disconnected | lost    | ''
            Connecting   | lost    | Disconnect
            Handshaking  | lost    | Disconnect
            Transferring | lost    | Disconnect DiscardSnapshot Connect
            Received     | lost    | Disconnect
            Loading      | lost    | Disconnect
            Streaming    | lost    | Disconnect Connect
            Disconnected | 6       | Connect
            Connecting   | 6       | Disconnect Connect
            Handshaking  | 6       | Disconnect Connect
            Transferring | 6       | Disconnect DiscardSnapshot Connect
            Received     | 6       | KeepMasterAlive
            Loading      | 6       | KeepMasterAlive
            Streaming    | 6       | Disconnect Connect
            Streaming    | 5       | ''
            """)
    void everyStateHandlesEveryInterruption(String state, String eventOrSilentSeconds, String expected) {
        reach(state);
        switch (eventOrSilentSeconds) {
            case "promote" -> replica.call("REPLICAOF NO ONE");
            case "follow" -> replica.call("REPLICAOF other 1");
            case "lost" -> replica.handle(new MasterLost("reset"));
            default -> replica.passSeconds(Integer.parseInt(eventOrSilentSeconds));
        }
        assertThat(actions()).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # state      | ROLE       | ROLE's offset | election offset | the INFO fields below
            Disconnected | connect    | -1  | 100 | down -1 0 100 100 0 absent absent absent absent absent
            Connecting   | connecting | -1  | 100 | down -1 0 100 100 1 absent absent absent absent absent
            Handshaking  | handshake  | -1  | 100 | down -1 0 100 100 1 absent absent absent absent absent
            Transferring | sync       | -1  | 0   | down -1 1 100 100 1 4 1 3 25.00 0
            Received     | sync       | -1  | 0   | down -1 1 100 100 1 4 4 0 100.00 0
            Loading      | sync       | -1  | 0   | down -1 1 1 1 1 4 4 0 100.00 0
            Streaming    | connected  | 200 | 200 | up 0 0 200 200 absent absent absent absent absent absent
            """)
    void reportsEveryState(String state, String role, long roleOffset, long electionOffset, String info) {
        reach(state);
        assertThat(replica.call("ROLE")).isEqualTo(new Reply.Array(List.of(Reply.bulk("slave"), Reply.bulk("master"),
                Reply.integer(6379), Reply.bulk(role), Reply.integer(roleOffset))));
        assertThat(Stream.of("master_link_status", "master_last_io_seconds_ago", "master_sync_in_progress",
                "slave_read_repl_offset", "slave_repl_offset", "master_link_down_since_seconds", "master_sync_total_bytes",
                "master_sync_read_bytes", "master_sync_left_bytes", "master_sync_perc", "master_sync_last_io_seconds_ago")
                .map(replica::info).collect(Collectors.joining(" "))).isEqualTo(info);
        assertThat(replica.replication.condition().offset()).isEqualTo(electionOffset);
        assertThat(replica.replication.condition().isSyncedWith(new MasterAddress("master", 6379)))
                .isEqualTo(state.equals("Streaming"));
        assertThat(replica.replication.condition().isSyncedWith(new MasterAddress("other", 6379))).isFalse();
        assertThat(replica.registrations).as("one per link that came up").isEqualTo(state.equals("Streaming") ? 2 : 1);
    }

    @Test
    void reportsWhatSentinelAndClusterRankBy() {
        replica.passSeconds(2);
        assertThat(replica.replication.condition().masterSilence()).isEqualTo(2000);
        replica.call("REPLICAOF unreachable 1");
        replica.passSeconds(3);
        assertThat(replica.info()).containsAllEntriesOf(Map.of("role", "slave", "master_host", "unreachable",
                "master_port", "1", "master_link_down_since_seconds", "3", "slave_priority", "100", "slave_read_only", "1",
                "replica_announced", "1"));
        assertThat(replica.replication.condition().masterSilence()).isEqualTo(3000);
        assertThat(replica.replication.condition().pingPeriod()).isEqualTo(10_000);
    }

    @Test
    void aLinkFollowsOnlyTheArrowsOfItsDiagram() {
        MasterLink.FullSync sync = new MasterLink.FullSync(Optional.empty(), new SnapshotReceiver(_ -> { }, Notices.NONE));
        MasterLink streaming = new MasterLink.Streaming(true);
        assertThat(streaming.canFollow(new MasterLink.Loading(sync, true))).isTrue();
        assertThat(List.of(new MasterLink.Loading(sync, false), new MasterLink.Received(sync, true),
                new MasterLink.Transferring(sync), new MasterLink.Connecting(), streaming)).noneMatch(streaming::canFollow);
        assertThat(new MasterLink.Loading(sync, true).canFollow(new MasterLink.Received(sync, false))).isFalse();
        assertThat(new MasterLink.Connecting().canFollow(streaming)).isFalse();
    }

    @Test
    void impossibleEventsThrow() {
        assertThatThrownBy(() -> replica.handle(new MasterConnected())).hasMessage("MasterConnected in state Streaming");
        assertThatThrownBy(() -> replica.handle(new SnapshotLoaded())).isInstanceOf(IllegalStateException.class);
        reach("Connecting");
        assertThatThrownBy(() -> replica.masterSends("+")).hasMessage("MasterSent in state Connecting");
    }

    @ParameterizedTest
    @CsvSource({"Transferring, true", "Received, true", "Loading, false"})
    void aFailedSyncKeepsThePositionOnlyIfItKeptTheData(String state, boolean isKept) {
        reach(state);
        replica.handle(new SnapshotUnusable("corrupt"));
        assertThat(replica.actions).contains(new Disconnect()).doesNotContain(CONNECT);
        assertThat(replica.info("master_replid").equals(MASTER_ID)).isEqualTo(isKept);
        replica.passSeconds(1);
        assertThat(replica.handshake()).isEqualTo(isKept ? "PSYNC " + MASTER_ID + " 101" : "PSYNC ? -1");
    }

    @Test
    void aSnapshotThatEndsEarlyClosesTheLink() {
        reach("Transferring");
        replica.handle(new DatasetDiscarded(), new SnapshotLoaded());
        assertThat(actions()).isEqualTo("Disconnect Connect");
        assertThat(replica.handshake()).isEqualTo("PSYNC " + MASTER_ID + " 201");
    }

    @ParameterizedTest
    @CsvSource({"'', +OK, AUTH secret", "alice, +OK, AUTH alice secret", "'', -WRONGPASS, AUTH secret"})
    void authenticatesAndAnnouncesItself(String user, String reply, String auth) {
        Stream.of("masteruser " + user, "masterauth secret", "replica-announce-ip nat", "replica-announce-port 7")
                .forEach(replica::set);
        replica.handle(new MasterLost("reset"), new MasterConnected());
        replica.masterSends("-NOAUTH\r\n");
        assertThat(replica.takeSentToMaster()).containsExactly("PING", auth, "REPLCONF listening-port 7",
                "REPLCONF ip-address nat", "REPLCONF capa eof capa psync2 capa readis version 9.0.0");
        replica.masterSends(reply + "\r\n-ERR unknown option\r\n+OK\r\n+OK\r\n");
        assertThat(replica.takeSentToMaster()).hasSize(reply.equals("+OK") ? 1 : 0);
        assertThat(replica.log).noneMatch(line -> line.contains("secret"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"-LOADING", "-NOMASTERLINK", "+FULLRESYNC", "+FULLRESYNC <id>", "+FULLRESYNC short 1",
        "+FULLRESYNC <id> -1", "+FULLRESYNC <id> 9223372036854775807", "+FULLRESYNC <id> 1\r\n$0", " \r\n-ERR"})
    void anUnusableReplyToPsyncClosesTheLink(String reply) {
        reach("Handshaking");
        replica.masterSends(reply.replace("<id>", MASTER_ID) + "\r\n");
        assertThat(replica.actions).contains(new Disconnect());
        assertThat(replica.offset()).isEqualTo(MASTER_OFFSET);
    }

    @ParameterizedTest
    @CsvSource({"a, true", "b, false"})
    void oldDataMayBeServedOnlyDuringASyncOfTheSameHistory(String digit, boolean isSame) {
        reach("Handshaking");
        replica.masterSends("+FULLRESYNC " + digit.repeat(40) + " 0\r\n");
        assertThat(replica.actions).containsExactly(new ReceiveSnapshot(isSame));
    }

    @Test
    void fallsBackToSyncAndThenSendsNoAcks() {
        reach("Handshaking");
        replica.masterSends("-ERR unknown command\r\n$3\r\nrdb" + resp("SET k v"));
        replica.handle(new SnapshotLoaded());
        replica.passSeconds(2);
        assertThat(replica.takeSentToMaster()).containsExactly("SYNC");
        assertThat(replica.applied).containsExactly("SET k v");
        assertThat(replica.info("master_replid")).isNotIn(MASTER_ID, "0".repeat(40));
    }

    @Test
    void acknowledgesAfterLoadingOnRequestAndEverySecond() {
        reach("Streaming");
        replica.endRound();
        replica.call("REPLCONF GETACK *");
        replica.endRound();
        replica.endRound();
        replica.passSeconds(1);
        assertThat(replica.takeSentToMaster()).hasSize(3).containsOnly("REPLCONF ACK 200");
    }

    @ParameterizedTest
    @ValueSource(strings = {"FLUSHALL\r\n", "\r\nFLUSHALL\r\n", "*1\r\n$5\r\nMULTI\r\nEXEC\r\n", "*1\r\n:1\r\n",
        "*0\r\nFLUSHALL\r\n"})
    void aProtocolErrorForcesAFullSync(String bytes) {
        replica.masterSends(bytes);
        replica.passSeconds(1);
        assertThat(replica.applied).isEmpty();
        assertThat(replica.handshake()).isEqualTo("PSYNC ? -1");
    }

    @Test
    void aPauseBuffersOneBacklogAndThenStopsReadingWithoutTimingOut() {
        replica.isPaused = true;
        replica.masterSends(resp("PING") + resp("PING"));
        assertThat(actions()).isEqualTo("Postpone");
        replica.actions.clear();
        replica.masterSends(resp("PING"));
        replica.passSeconds(10);
        assertThat(replica.info()).containsEntry("slave_repl_offset", "100").containsEntry("slave_read_repl_offset", "142");
        assertThat(replica.takeSentToMaster()).containsOnly("REPLCONF ACK 100");
        replica.isPaused = false;
        replica.handle(new PauseEnded(), new PauseEnded());
        assertThat(replica.actions).containsExactly(new HoldMaster(true), new HoldMaster(false));
        assertThat(replica.applied).hasSize(3);
    }

    @Test
    void aSnapshotInsideTheMastersCommandHasNoPosition() {
        replica.replication.apply(() -> assertThat(replica.replication.position(3)).isEmpty());
        assertThat(replica.replication.position(3)).contains(new ReplicationPosition(MASTER_ID, MASTER_OFFSET, 3));
    }

    @ParameterizedTest
    @CsvSource({"a, 1, -1", "b, 0, 101"})
    void subReplicasReconnectOnlyIfTheIdChanges(String digit, String stillAttached, String secondOffset) {
        replica.withReplica(1);
        reach("Handshaking");
        replica.masterSends("+CONTINUE " + digit.repeat(40) + "\r\n" + resp("PING"));
        assertThat(replica.info()).containsAllEntriesOf(Map.of("master_replid", digit.repeat(40), "connected_slaves",
                stillAttached, "second_repl_offset", secondOffset, "slave_repl_offset", "114"));
    }

    @Test
    void forwardsTheMastersExactBytes() {
        replica.withReplica(1);
        String stream = "\r\n" + resp("SET k " + IntStream.range(0, 2000).mapToObj(String::valueOf).toList());
        replica.masterSends(stream.substring(0, 10));
        replica.masterSends(stream.substring(10));
        assertThat(replica.read(1)).isEqualTo(stream);
    }

    @Test
    void aPromotionAndAFullSyncEachResetWhatSubReplicasRelyOn() {
        replica.withReplica(1).call("REPLICAOF NO ONE");
        replica.passSeconds(1);
        assertThat(replica.info()).containsEntry("connected_slaves", "0").containsEntry("master_replid2", MASTER_ID);
        replica.withReplica(2).write("SET k v");
        assertThat(replica.synced().info()).containsEntry("connected_slaves", "0").containsEntry("second_repl_offset", "-1");
        replica.call(3, "PSYNC " + MASTER_ID + " 101 FAILOVER");
        replica.write("SET k v");
        assertThat(replica.read(3)).isEqualTo("+CONTINUE\r\n" + resp("SELECT 0") + resp("SET k v"));
    }

    @Test
    void offsetZeroIsARealOffset() {
        ScriptedServer fresh = new ScriptedServer("appendonly yes", "appendfsync always", "replicaof master 1");
        fresh.replication.begin(Optional.of(new ReplicationPosition(MASTER_ID, 0, 0)), List.of());
        fresh.handshake();
        fresh.masterSends("+CONTINUE " + "b".repeat(40) + "\r\n");
        fresh.passSeconds(1);
        assertThat(fresh.takeSentToMaster()).containsExactly("REPLCONF ACK 0 FACK 0");
        assertThat(fresh.info("second_repl_offset")).isEqualTo("1");
    }
}
