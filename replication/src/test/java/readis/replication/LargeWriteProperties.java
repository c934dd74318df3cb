package readis.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.GenerationMode;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import readis.laws.Law;
import readis.protocol.Bytes;
import readis.protocol.Request;
import readis.storage.Effect;

/// Transactions that span the backlog's chunks of 4 KB, a buffer's chunks of 16 KB, and the stream's pieces of 256 KB.
class LargeWriteProperties {

    private static final long CATCH_UP = 30_000;

    record Transaction(int writes, int bytesEach) {
        @Override
        public String toString() {
            return writes + " writes of " + bytesEach + " bytes, twice; b replicates a, and c replicates b";
        }
    }

    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("REP-1")
    void aReplicaHasAPrefixOfLargeWrites(@ForAll("transactions") Transaction transaction, @ForAll boolean fitsInBacklog) {
        Scenario.Run run = afterWriting(transaction, fitsInBacklog);
        run.network().afterEach(() -> check(run, Histories::assertPrefix));
        run.network().pass(CATCH_UP);
    }

    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("REP-2")
    void largeWritesReachEveryReplica(@ForAll("transactions") Transaction transaction, @ForAll boolean fitsInBacklog) {
        Scenario.Run run = afterWriting(transaction, fitsInBacklog);
        run.network().pass(CATCH_UP);
        check(run, Histories::assertEqual);
    }

    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("REP-5")
    void aCutInALargeWriteDoesNoHarm(@ForAll("transactions") Transaction transaction, @ForAll boolean fitsInBacklog) {
        Scenario.Run run = afterWriting(transaction, fitsInBacklog);
        run.network().cutAfter(1 + 3L * transaction.writes() * transaction.bytesEach() / 2);
        run.network().pass(CATCH_UP);
        check(run, Histories::assertEqual);
    }

    /// An argument may look like a command or like framing. `Aa` and `BB` have one hash code, and a replica caches the
    /// words of a long transaction.
    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("REP-1")
    void noArgumentChangesHowTheStreamIsRead(@ForAll("keys") String key) {
        ScriptedServer replica = new ScriptedServer().synced();
        List<String> single = List.of("INCR " + key, "SET " + key + " BB");
        List<String> stream = Stream.of(single, List.of("MULTI"), Collections.nCopies(70, single.getLast()), single)
                .flatMap(List::stream).toList();

        ScriptedServer.resp(stream).chars().forEach(next -> replica.masterSends(Character.toString(next)));
        assertThat(replica.applied.size()).as("commands applied of %s and an open transaction", single).isEqualTo(2);
        replica.masterSends(ScriptedServer.resp("EXEC"));

        assertThat(replica.applied.stream().distinct()).as("the different commands applied after EXEC")
                .containsExactly(single.getFirst(), single.getLast(), "MULTI", "EXEC");
    }

    @Provide
    Arbitrary<String> keys() {
        return Arbitraries.of("multi", "exec", "getack", "ping", "\r\n*1\r\n", "", "Aa", "bb");
    }

    private static void check(Scenario.Run run, BiConsumer<SimulatedServer, SimulatedServer> assertion) {
        List.of("b", "c").forEach(replica -> assertion.accept(run.server(replica), run.server("a")));
    }

    private static Scenario.Run afterWriting(Transaction transaction, boolean fitsInBacklog) {
        Scenario.Run run = new Scenario.Run(new Scenario(transaction.bytesEach(), false, List.of()));
        Schedule.SERVERS.forEach(name -> run.server(name).set("repl-backlog-size", fitsInBacklog ? "2mb" : "1"));
        run.settle();
        // A full sync would hide a garbled stream. None is needed while the backlog has every byte.
        if (fitsInBacklog) {
            Schedule.SERVERS.forEach(name -> run.server(name).slowDownSnapshots(2 * CATCH_UP));
        }
        Bytes value = Bytes.of("abcdefg".repeat(1 + transaction.bytesEach() / 7)).slice(0, transaction.bytesEach());
        for (int round = 0; round < 2; round++) {
            run.server("a").write(Stream.of(run.words(transaction.writes()))
                    .map(word -> new Effect(1, Request.of(List.of(Bytes.of("APPEND"), Bytes.of(word), value)))).toList());
        }
        return run;
    }

    @Provide
    Arbitrary<Transaction> transactions() {
        return Arbitraries.of(new Transaction(1, 0), new Transaction(1, 4096), new Transaction(2, 20_000),
                new Transaction(1, 600_000), new Transaction(300, 1000));
    }
}
