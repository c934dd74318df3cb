package readis.transactions;

import java.util.List;
import java.util.regex.Pattern;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.RandomDistribution;
import net.jqwik.api.Tuple;
import net.jqwik.api.statistics.Statistics;
import readis.laws.Law;

/// Laws TRX-1 to TRX-4: whatever two or three clients say, in whatever order, each hears what the model says, and the
/// keyspace holds what the model holds.
class TransactionMachineProperties {

    /// [QueueProperties] adds other kinds of commands, and long queues.
    @Property(tries = 400)
    @Law("TRX-1")
    void whatIsQueuedHappensAtExecAndAlone(@ForAll("conversationsWithoutWatch") List<Step> steps) {
        coverReply(ModelComparison.compareAll(steps), "executed: .*, .*");
    }

    @Property(tries = 600)
    @Law("TRX-2")
    void whatCouldNotBeQueuedDoomsTheWhole(@ForAll("conversationsWithMistakes") List<Step> steps) {
        List<String> replies = ModelComparison.compareAll(steps);
        List.of(".*previous errors.", ".*MOVED", ".*inside a transaction", ".*nested", ".*WATCH inside.*", ".*aborted")
                .forEach(pattern -> coverReply(replies, pattern));
    }

    @Property(tries = 400)
    @Law("TRX-3")
    void anErrorUndoesNothingAndStopsNothing(@ForAll("conversationsWithErrors") List<Step> steps) {
        coverReply(ModelComparison.compareAll(steps), "executed: .*, .error.*, .*");
    }

    /// [WatchProperties] adds the server's own changes, and [WatchedCommandProperties] the commands of all data types.
    @Property
    @Law("TRX-4")
    void execRunsIfAndOnlyIfNothingWatchedHasChanged(@ForAll("conversations") List<Step> steps) {
        coverReply(ModelComparison.compareExec(steps), ".*aborted");
    }

    private static void coverReply(List<String> replies, String pattern) {
        boolean occurs = replies.stream().anyMatch(Pattern.compile(pattern).asMatchPredicate());
        Statistics.label(pattern).collect(occurs).coverage(seen -> seen.check(true).percentage(share -> share > 10));
    }

    private static Arbitrary<List<Step>> lists(Arbitrary<Step> steps) {
        return steps.list().ofMaxSize(70).withSizeDistribution(RandomDistribution.uniform()).withoutEdgeCases();
    }

    private static Arbitrary<Step> transactionsOf(Arbitrary<Step> others) {
        return Arbitraries.frequencyOf(Tuple.of(2, others), Tuple.of(1, Step.asks(Arbitraries.of("MULTI", "EXEC"))));
    }

    @Provide
    static Arbitrary<List<Step>> conversations() {
        return lists(Step.steps());
    }

    @Provide
    static Arbitrary<List<Step>> conversationsWithoutWatch() {
        return lists(transactionsOf(Arbitraries.frequencyOf(Tuple.of(8, Step.asks(Step.lines())),
                Tuple.of(2, Step.asks(Arbitraries.of("UNWATCH", "DISCARD", "RESET", "FLUSHALL", "SELECT 1"))),
                Tuple.of(1, Arbitraries.of(new Step.Pass(10), new Step.Leave(1))))));
    }

    /// INCR throws its error, and DEBUG ERROR returns it.
    @Provide
    static Arbitrary<List<Step>> conversationsWithErrors() {
        return lists(transactionsOf(Step.asks(Arbitraries.oneOf(Step.lines(), Arbitraries.of("SET a x", "INCR a"),
                Arbitraries.of("WRONGTYPE", "OOM", "NOPERM", "NOSCRIPT", "READONLY").map(code -> "DEBUG ERROR " + code)))));
    }

    /// A watched key may change too, in which case EXECABORT takes precedence.
    @Provide
    static Arbitrary<List<Step>> conversationsWithMistakes() {
        return lists(transactionsOf(Arbitraries.frequencyOf(
                Tuple.of(7, Step.asks(Arbitraries.of("INCR a", "WATCH a"))),
                Tuple.of(4, Step.rejections()),
                Tuple.of(1, Step.asks(Arbitraries.of("DISCARD", "RESET"))))));
    }
}
