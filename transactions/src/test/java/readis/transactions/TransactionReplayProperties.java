package readis.transactions;

import static org.assertj.core.api.Assertions.assertThat;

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
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.storage.Effect;

/// Law TRX-5: what a transaction has changed is one group for replay, in the order in which it happened.
class TransactionReplayProperties {

    /// Outside a transaction, these make a group for each expired key that they delete.
    private static final List<String> SCANS = List.of("SCAN 0", "RANDOMKEY");

    @Property(tries = 400)
    @Law("TRX-5")
    void whatExecHasDoneIsOneGroup(@ForAll("conversations") List<Step> steps) {
        int longest = isOneGroup(steps);
        Statistics.label("a group of several").collect(longest > 1);
        Statistics.label("a group of several").coverage(seen -> seen.check(true).percentage(share -> share > 10));
    }

    /// The length of the longest group. Replay is a client of a second keyspace, with the clock of the first; it hears
    /// only groups.
    private static int isOneGroup(List<Step> steps) {
        Parlour original = Parlour.withStrings();
        Parlour replica = Parlour.withStrings();
        int longest = 0;
        for (Step step : steps) {
            original.take(step);
            if (step instanceof Step.Pass) {
                replica.take(step);
            }
            List<List<Effect>> groups = original.heardEffects();
            if (!(step instanceof Step.Ask ask && SCANS.contains(ask.line()))) {
                assertThat(groups.stream().map(group -> group.stream().map(Effect::request).toList()))
                        .as("the effect groups of %s", step).hasSizeLessThanOrEqualTo(1);
            }
            List<Request> requests = groups.stream().flatMap(List::stream).map(Effect::request).toList();
            for (Effect effect : groups.stream().flatMap(List::stream).toList()) {
                replica.session(1).select(effect.database());
                assertThat(replica.ask(1, effect.request().toString()))
                        .as("a replica's reply to %s, one of the effects %s", effect.request(), requests)
                        .isNotInstanceOf(Reply.Error.class);
            }
            assertThat(Contents.living(replica)).as("the replica after %s", step).isEqualTo(Contents.living(original));
            longest = Math.max(longest, groups.stream().mapToInt(List::size).sum());
        }
        return longest;
    }

    @Provide
    static Arbitrary<List<Step>> conversations() {
        return Arbitraries.frequencyOf(Tuple.of(12, Step.steps()),
                Tuple.of(1, Step.asks(Arbitraries.of(SCANS))))
                .list().ofMaxSize(70).withSizeDistribution(RandomDistribution.uniform());
    }
}
