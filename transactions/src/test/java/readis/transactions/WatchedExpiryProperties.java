package readis.transactions;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.GenerationMode;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import readis.laws.Law;

/// A watched key that expires before WATCH, between WATCH and EXEC, or later.
class WatchedExpiryProperties {

    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("TRX-4")
    void onlyAnExpiryAfterWatchAborts(@ForAll("scenarios") List<Step> steps) {
        Parlour server = new Parlour();
        TransactionModel model = new TransactionModel();
        for (Step step : steps) {
            if (step instanceof Step.Ask(int client, String line)) {
                assertThat(server.ask(client, line)).as("the reply to %s; NullArray means aborted", line)
                        .isEqualTo(model.ask(client, line));
            } else if (step instanceof Step.Pass(long millis)) {
                server.pass(millis);
                model.pass(millis);
            }
        }
    }

    @Provide
    Arbitrary<List<Step>> scenarios() {
        Arbitrary<Integer> millis = Arbitraries.of(0, 2, 1);
        return Combinators.combine(millis, millis, Arbitraries.of(false, true)).as(WatchedExpiryProperties::scenario);
    }

    /// @param isRead whether a GET deletes the key if it has expired
    private static List<Step> scenario(int millisAfterWatch, int millisBeforeWatch, boolean isRead) {
        List<Step> steps = new ArrayList<>(List.of(new Step.Ask(1, "SET a x PX 1"), new Step.Pass(millisBeforeWatch),
                new Step.Ask(1, "WATCH a"), new Step.Pass(millisAfterWatch)));
        steps.removeIf(new Step.Pass(0)::equals);
        if (isRead) {
            steps.add(new Step.Ask(1, "GET a"));
        }
        steps.addAll(List.of(new Step.Ask(1, "MULTI"), new Step.Ask(1, "EXEC")));
        return steps;
    }
}
