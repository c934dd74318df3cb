package readis.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static readis.replication.ScriptedServer.FULLRESYNC;
import static readis.replication.ScriptedServer.MASTER_ID;
import static readis.replication.ScriptedServer.MASTER_OFFSET;
import static readis.replication.ScriptedServer.resp;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.ForAll;
import net.jqwik.api.GenerationMode;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.statistics.StatisticsReport;
import readis.laws.Law;
import readis.persistence.rdb.ReplicationPosition;
import readis.replication.ReplicationAction.BeginSnapshot;
import readis.replication.ReplicationAction.Disconnect;
import readis.replication.ReplicationAction.LoadSnapshot;
import readis.replication.ReplicationEvent.MasterConnected;
import readis.replication.ReplicationEvent.SnapshotBegan;
import readis.replication.ReplicationEvent.SnapshotCompleted;
import readis.replication.ReplicationEvent.SnapshotLoaded;

/// Fuzzes both ends of the protocol. Inputs are valid exchanges with a few tokens replaced, so that they reach every state.
@StatisticsReport(onFailureOnly = true)
class BadPeerProperties {

    private static final String MARKER = "m".repeat(40);
    private static final List<String> NUMBERS = List.of("-1", "0", "1", "-9223372036854775808", "9223372036854775807");
    private static final List<String> VALID = List.of("+PONG", "\r\n", "+OK\r\n", "+OK\r\n", "", "+FULLRESYNC ", MASTER_ID,
            " ", "100", "\r\n", "$", "3", "\r\n", "rdb", resp("MULTI"), resp("INCR n"), resp("EXEC"), resp("PING"));

    record Edit(int index, String token) {
    }

    @Property(tries = 1500, edgeCases = EdgeCasesMode.NONE)
    @Law("REP-12")
    void aReplicaRecoversFromAnyMaster(@ForAll("edits") List<Edit> edits, @ForAll boolean hasPosition,
            @ForAll @IntRange(min = 1, max = 200) int packet) {
        List<String> tokens = new ArrayList<>(VALID);
        edits.forEach(edit -> tokens.set(edit.index(), edit.token()));
        String bytes = String.join("", tokens);
        ScriptedServer replica = new ScriptedServer("replicaof bad 1");
        replica.replication.begin(Optional.of(new ReplicationPosition(MASTER_ID, 7, 0)).filter(_ -> hasPosition), List.of());
        replica.handle(new MasterConnected());
        boolean hasData = hasPosition;
        for (int i = 0; i < bytes.length(); i += packet) {
            replica.masterSends(bytes.substring(i, Math.min(bytes.length(), i + packet)));
            if (replica.actions.remove(new LoadSnapshot())) {
                replica.handle(new SnapshotLoaded());
                hasData = true;
            }
            assertThat(replica.offset()).isNotNegative();
            assertThat(hasData || !replica.info("master_link_status").equals("up"))
                    .as("a link is up only with data").isTrue();
        }
        Coverage.require("link closed", replica.actions.contains(new Disconnect()), 20);
        Coverage.require("stream reached", !replica.applied.isEmpty(), 5);
        replica.synced().masterSends(resp("SET k v"));
        assertThat(replica.applied).endsWith("SET k v");
        assertThat(replica.offset()).isEqualTo(MASTER_OFFSET + resp("SET k v").length());
    }

    @Property(tries = 500, edgeCases = EdgeCasesMode.NONE)
    @Law("REP-12")
    void aBadReplicaDoesNotDisturbAGoodOne(@ForAll("requests") List<String> requests) {
        ScriptedServer master = new ScriptedServer().withReplica(1);
        for (String request : requests) {
            master.call(2, request.replace("<id>", master.info("master_replid")));
            if (master.actions.removeIf(BeginSnapshot.class::isInstance)) {
                master.handle(new SnapshotBegan(), new SnapshotCompleted(3));
            }
            master.read(2);
        }
        master.write("SET k v");
        master.passSeconds(1);
        assertThat(master.read(1)).isEqualTo(resp("SELECT 0") + resp("SET k v"));
        assertThat(master.info("slave0")).isEqualTo("ip=host1,port=7001,state=online,offset=0,lag=1");
        Coverage.require("attached", master.attached.contains(2L), 20);
    }

    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("REP-5")
    void aSnapshotSurvivesAnyPacketSize(@ForAll boolean isDiskless, @ForAll @IntRange(min = 1, max = 140) int packet) {
        String rdb = "\r\n" + MARKER.substring(1) + "\n$";
        String bytes = isDiskless ? "\n$EOF:" + MARKER + "\r\n" + rdb + MARKER : "\n$43\r\n" + rdb + resp("PING");
        ScriptedServer replica = new ScriptedServer();
        replica.call("REPLICAOF master 1");
        replica.handshake();
        replica.masterSends("\n" + FULLRESYNC);
        for (int i = 0; i < bytes.length(); i += packet) {
            replica.masterSends(bytes.substring(i, Math.min(bytes.length(), i + packet)));
        }
        assertThat(replica.snapshot).hasToString(rdb);
        assertThat(replica.actions).containsOnlyOnce(new LoadSnapshot());
        assertThat(replica.applied).isEmpty();
        replica.handle(new SnapshotLoaded());
        assertThat(replica.applied).isEqualTo(isDiskless ? List.of() : List.of("PING"));
    }

    @Provide
    Arbitrary<List<Edit>> edits() {
        Arbitrary<String> tokens = Arbitraries.oneOf(Arbitraries.of(NUMBERS), Arbitraries.of(VALID),
                Arbitraries.of(" \r\n", "+CONTINUE\r\n", "+CONTINUE ", "-ERR\r\n", "-LOADING\r\n", "$EOF:" + MARKER, MARKER,
                        "*1\r\n$2000000000\r\n", "*-1\r\n", "*1\r\n:1\r\n", "x".repeat(2000)),
                Arbitraries.strings().withCharRange('\0', (char) 255).ofMaxLength(6));
        return Combinators.combine(Arbitraries.of(IntStream.range(0, VALID.size()).boxed().toList()), tokens).as(Edit::new)
                .list().ofMinSize(1).ofMaxSize(2);
    }

    @Provide
    Arbitrary<List<String>> requests() {
        Arbitrary<String> starts = Arbitraries.of("PSYNC <id>", "PSYNC ?", "REPLCONF ACK", "REPLCONF ACK 0 FACK",
                "REPLCONF GETACK", "REPLCONF capa", "REPLCONF listening-port", "REPLCONF ip-address", "REPLCONF rdb-only",
                "REPLCONF rdb-filter-only", "REPLCONF");
        Arbitrary<String> ends = Arbitraries.oneOf(Arbitraries.of(NUMBERS),
                Arbitraries.of("", "eof", "functions", "1 FAILOVER", "%s", "x".repeat(300)));
        return Combinators.combine(starts, ends).as((start, end) -> start + " " + end).list().ofMaxSize(12);
    }
}
