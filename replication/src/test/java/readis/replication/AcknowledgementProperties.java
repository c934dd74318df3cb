package readis.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static readis.replication.ScriptedServer.CLIENT;
import static readis.replication.ScriptedServer.MASTER_OFFSET;
import static readis.replication.ScriptedServer.resp;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.ForAll;
import net.jqwik.api.GenerationMode;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.statistics.StatisticsReport;
import readis.laws.Law;
import readis.protocol.Reply;
import readis.replication.AcknowledgedWrites.Wanted;

/// What an ACK means, and what WAIT and WAITAOF conclude from it.
@StatisticsReport(onFailureOnly = true)
class AcknowledgementProperties {

    private static final List<String> STREAM = List.of("SET k v", "MULTI", "INCR n", "INCR n", "EXEC", "PING");

    @Property(tries = 300, edgeCases = EdgeCasesMode.NONE)
    @Law("REP-7")
    void everyCountedReplicaHasTheWrite(@ForAll("scenarios") Scenario scenario,
            @ForAll @IntRange(min = 1, max = 2) int copies) {
        Scenario.Run run = new Scenario.Run(scenario);
        run.server("c").follow("a");
        scenario.steps().forEach(run::take);
        run.network().heal();
        SimulatedServer master = run.server("a");
        master.write(0, "promised");
        AcknowledgedWrites writes = new AcknowledgedWrites(master.node(), new Dataset() { });
        Wanted wanted = new Wanted(master.node().history().offset(), false, copies, false);
        for (int i = 0; i < 3000 && !writes.isOver(wanted); i++) {
            run.network().pass(10);
        }
        Coverage.require("WAIT returned", writes.isOver(wanted), 60);
        if (writes.isOver(wanted)) {
            assertThat(Stream.of("b", "c").filter(replica -> run.server(replica).writes().contains("0 promised")))
                    .hasSizeGreaterThanOrEqualTo(copies);
        }
    }

    /// Two replicas report offsets just before, at or just after the end of the client's write.
    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("REP-7")
    void waitCountsExactlyTheReplicasThatReachedTheOffset(@ForAll("leads") List<Integer> applied,
            @ForAll("leads") List<Integer> fsynced, @ForAll boolean isAof, @ForAll @IntRange(max = 2) int required) {
        ScriptedServer master = new ScriptedServer().withReplica(1).withReplica(2);
        master.write("SET k v");
        long written = master.offset();
        master.write(5, "SET other client");
        Reply immediate = master.call((isAof ? "WAITAOF 0 " : "WAIT ") + required + " 0");
        for (int i = 0; i < 2; i++) {
            master.call(i + 1, "REPLCONF ACK %s FACK %s".formatted(written + applied.get(i), written + fsynced.get(i)));
        }
        master.replication.flush();
        long count = (isAof ? fsynced : applied).stream().filter(lead -> lead >= 0).count();
        if (required == 0) {
            assertThat(immediate).isEqualTo(reply(isAof, 0));
        } else if (count >= required) {
            assertThat(master.unblocked).containsExactly(reply(isAof, count));
        } else {
            assertThat(master.unblocked).isEmpty();
            assertThat(master.replication.timeoutReply(master.session(CLIENT))).isEqualTo(reply(isAof, count));
        }
    }

    private static Reply reply(boolean isAof, long count) {
        return isAof ? new Reply.Array(List.of(Reply.integer(0), Reply.integer(count))) : Reply.integer(count);
    }

    /// The stream stops after every possible byte. The master's GETACK gets the offset before it, a client's the latest.
    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("REP-11")
    void anAckFollowsTheAofAndCoversOnlyWholeUnits(@ForAll @IntRange(max = 112) int arrived, @ForAll boolean hasAof) {
        ScriptedServer replica = new ScriptedServer("appendonly " + (hasAof ? "yes" : "no"), "appendfsync always").synced();
        String getAck = resp("REPLCONF GETACK *");
        replica.masterSends(getAck + resp(STREAM).substring(0, arrived));
        replica.call("REPLCONF GETACK *");
        assertThat(replica.takeSentToMaster()).as("sent before the AOF was written").isEmpty();
        replica.endRound();
        int commands = IntStream.of(0, 1, 5, 6).filter(end -> resp(STREAM.subList(0, end)).length() <= arrived)
                .max().orElseThrow();
        long offset = MASTER_OFFSET + getAck.length() + resp(STREAM.subList(0, commands)).length();
        assertThat(replica.applied).as("the commands applied after the first %s bytes of %s", arrived, STREAM)
                .isEqualTo(STREAM.subList(0, commands));
        assertThat(replica.takeSentToMaster()).containsExactly(ack(MASTER_OFFSET, hasAof), ack(offset, hasAof));
        assertThat(replica.info("slave_read_repl_offset")).isEqualTo("" + (MASTER_OFFSET + getAck.length() + arrived));
    }

    private static String ack(long offset, boolean hasAof) {
        return "REPLCONF ACK " + offset + (hasAof ? " FACK " + offset : "");
    }

    @Provide
    Arbitrary<List<Integer>> leads() {
        return Arbitraries.of(-1, 0, 1).list().ofSize(2);
    }

    @Provide
    Arbitrary<Scenario> scenarios() {
        return Scenario.scenarios();
    }
}
