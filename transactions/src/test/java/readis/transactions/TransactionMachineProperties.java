package readis.transactions;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.RandomDistribution;
import net.jqwik.api.Tuple;
import net.jqwik.api.statistics.Statistics;
import readis.laws.Law;
import readis.protocol.Bytes;
import readis.protocol.Reply;

/// Laws TRX-1 to TRX-4: whatever two or three clients say, in whatever order, each hears what the model says, and the
/// keyspace holds what the model holds.
class TransactionMachineProperties {

    @Property(tries = 400)
    @Law("TRX-1")
    void whatIsQueuedHappensAtExecAndAlone(@ForAll("conversations") List<Step> steps) {
        List<Reply> heard = answersLikeTheModel(steps);
        Statistics.label("EXEC of several").collect(heard.stream().anyMatch(reply ->
                reply instanceof Reply.Array(var items) && items.size() > 1));
        Statistics.label("EXEC of several").coverage(seen -> seen.check(true).percentage(share -> share > 10));
    }

    @Property(tries = 400)
    @Law("TRX-2")
    void whatCouldNotBeQueuedDoomsTheWhole(@ForAll("conversationsWithMistakes") List<Step> steps) {
        List<Reply> heard = answersLikeTheModel(steps);
        Statistics.label("EXECABORT").collect(heard.stream().anyMatch(reply ->
                reply instanceof Reply.Error(Bytes text) && text.toString().contains("previous errors")));
        Statistics.label("EXECABORT").coverage(seen -> seen.check(true).percentage(share -> share > 10));
    }

    @Property(tries = 400)
    @Law("TRX-3")
    void anErrorUndoesNothingAndStopsNothing(@ForAll("conversationsWithErrors") List<Step> steps) {
        List<Reply> heard = answersLikeTheModel(steps);
        Statistics.label("an error inside").collect(heard.stream().anyMatch(reply ->
                reply instanceof Reply.Array(var items) && items.stream().anyMatch(Reply.Error.class::isInstance)));
        Statistics.label("an error inside").coverage(seen -> seen.check(true).percentage(share -> share > 10));
    }

    @Property
    @Law("TRX-4")
    void execRunsIfAndOnlyIfNothingWatchedHasChanged(@ForAll("conversations") List<Step> steps) {
        List<Reply> heard = answersLikeTheModel(steps);
        Statistics.label("EXEC in vain").collect(heard.stream().anyMatch(Reply.NULL_ARRAY::equals));
        Statistics.label("EXEC in vain").coverage(seen -> seen.check(true).percentage(share -> share > 10));
    }

    /// What was heard, in order.
    private static List<Reply> answersLikeTheModel(List<Step> steps) {
        Parlour parlour = new Parlour();
        TransactionModel model = new TransactionModel();
        List<Step> said = new ArrayList<>();
        List<Reply> heard = new ArrayList<>();
        for (Step step : steps) {
            said.add(step);
            switch (step) {
                case Step.Ask(int client, String line) -> {
                    heard.add(parlour.ask(client, line));
                    assertThat(heard.getLast()).as("%s", said).isEqualTo(model.ask(client, line));
                }
                case Step.Pass(long milliseconds) -> {
                    parlour.pass(milliseconds);
                    model.pass(milliseconds);
                }
                case Step.Leave(int client) -> {
                    parlour.leave(client);
                    model.leave(client);
                }
            }
            assertThat(Contents.living(parlour)).as("after %s", said).isEqualTo(model.contents());
        }
        return heard;
    }

    private static Arbitrary<List<Step>> lists(Arbitrary<Step> steps) {
        return steps.list().ofMinSize(5).ofMaxSize(60).withSizeDistribution(RandomDistribution.uniform());
    }

    @Provide
    static Arbitrary<List<Step>> conversations() {
        return lists(Step.steps());
    }

    @Provide
    static Arbitrary<List<Step>> conversationsWithErrors() {
        return lists(Arbitraries.frequencyOf(Tuple.of(2, Step.steps()),
                Tuple.of(1, Step.asks(Arbitraries.of("SET a x", "INCR a", "MULTI", "EXEC")))));
    }

    @Provide
    static Arbitrary<List<Step>> conversationsWithMistakes() {
        return lists(Step.stepsAndMistakes());
    }
}
