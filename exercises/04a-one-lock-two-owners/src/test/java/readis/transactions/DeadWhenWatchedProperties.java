package readis.transactions;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import readis.kit.Task;

/// Law TRX-4 for one key that is expired when client 1 watches it: EXEC must agree with the reference model, whatever
/// other clients do. The small domain makes counterexamples quick to find and shrink.
@Task(2)
class DeadWhenWatchedProperties {

    private static final List<Step> BEFORE = List.of(
            new Step.Ask(1, "SET a x PX 1"), new Step.Pass(2), new Step.Ask(1, "WATCH a"));
    private static final List<Step> AFTER = List.of(new Step.Ask(1, "MULTI"), new Step.Ask(1, "EXEC"));

    @Property(tries = 300)
    void execDoesWhatTheModelSays(@ForAll("meanwhile") List<Step> meanwhile) {
        List<Step> steps = new ArrayList<>(BEFORE);
        steps.addAll(meanwhile);
        steps.addAll(AFTER);
        Parlour parlour = new Parlour();
        TransactionModel model = new TransactionModel();
        for (Step step : steps) {
            if (step instanceof Step.Ask(int client, String line)) {
                assertThat(parlour.ask(client, line)).as("%s", steps).isEqualTo(model.ask(client, line));
            } else if (step instanceof Step.Pass(long milliseconds)) {
                parlour.pass(milliseconds);
                model.pass(milliseconds);
            }
        }
    }

    @Provide
    static Arbitrary<List<Step>> meanwhile() {
        return Arbitraries.of("GET a", "DEL a", "SET a y", "SET a z PX 1", "FLUSHDB")
                .<Step>map(line -> new Step.Ask(2, line)).list().ofMaxSize(4);
    }
}
