package readis.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Assume;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.lifecycle.BeforeTry;
import readis.client.ModelRepl.Disruption;
import readis.client.ModelSession.Execution;
import readis.laws.Law;

/// The connection ends at any line of a transaction, and the user types on. jqwik tries all combinations.
class LostTransactionProperties {

    private static final List<String> PLAIN = List.of("multi", "INCR a", "INCR b", "exec");
    private static final List<String> WATCHING = List.of("WATCH a b", "watch c", "MULTI", "INCR a", "INCR b", "EXEC");

    /// A transaction, and the index of the line at which its connection ends.
    record Cut(List<String> lines, int index) {
        String before() {
            return String.join(";", lines.subList(0, index));
        }

        String line() {
            return lines.get(index);
        }

        String after() {
            return String.join(";", lines.subList(index + 1, lines.size()));
        }
    }

    private ModelRepl repl;

    @BeforeTry
    void start() {
        repl = new ModelRepl("");
    }

    @Property
    @Law("CLI-8")
    void nothingRunsAfterALossBetweenTwoLines(@ForAll("cuts") Cut cut, @ForAll("losses") Disruption loss) {
        Assume.that(cut.index() > 0);
        repl.type(cut.before());
        repl.disrupt(loss);
        assertThat(repl.type(cut.line() + ";" + cut.after())).isEmpty();
    }

    @Property
    @Law("CLI-8")
    void nothingRunsAfterALostLine(@ForAll("cuts") Cut cut, @ForAll boolean isOutage) {
        loseALine(cut, isOutage);
        assertThat(repl.type(cut.after())).isEmpty();
    }

    @Property
    @Law("CLI-8")
    void commandsRunAgainAfterTheLostTransactionsExec(@ForAll("cuts") Cut cut, @ForAll boolean isOutage) {
        loseALine(cut, isOutage);
        repl.type(cut.after());
        assertThat(repl.type("DEL k;MULTI;DEL j;EXEC")).extracting(Execution::command).containsExactly("DEL k", "DEL j");
    }

    @Property
    @Law("CLI-8")
    void theUserCanStartAgainAtOnce(@ForAll("cuts") Cut cut, @ForAll boolean isOutage) {
        loseALine(cut, isOutage);
        assertThat(repl.type(String.join(";", cut.lines()))).extracting(Execution::command)
                .containsExactly("INCR a", "INCR b");
    }

    @Property
    @Law("CLI-8")
    void aSelectOfALostTransactionHasNoEffect(@ForAll("losses") Disruption loss, @ForAll boolean isLost) {
        repl.type("MULTI");
        if (isLost) {
            repl.typeAndLose("SELECT 2");
        } else {
            repl.type("SELECT 2");
        }
        repl.disrupt(loss);
        assertThat(repl.type("DISCARD;DEL k")).extracting(Execution::database).containsExactly("0");
    }

    @Property
    @Law("CLI-8")
    void everyKeyMustBeWatchedAgain(@ForAll Disruption disruption, @ForAll("keys") Set<String> watchedAgain) {
        repl.type("WATCH a b");
        repl.disrupt(disruption);
        watchedAgain.forEach(key -> repl.type("WATCH " + key));
        assertThat(repl.type("MULTI;INCR a;EXEC")).hasSize(watchedAgain.containsAll(Set.of("a", "b")) ? 1 : 0);
    }

    @Property
    @Law("CLI-8")
    void aWatchIsMissedUnlessItHasEnded(@ForAll Disruption disruption, @ForAll("sequels") String sequel,
            @ForAll boolean isBeforeTheLoss) {
        ModelRepl undisrupted = new ModelRepl("");
        boolean hasEnded = undisrupted.type("WATCH a;" + sequel + ";PING").getLast().watched().isEmpty();
        repl.type("WATCH a");
        repl.type(isBeforeTheLoss ? sequel : "");
        repl.disrupt(disruption);
        repl.type(isBeforeTheLoss ? "" : sequel);
        assertThat(repl.type("MULTI;INCR a;EXEC")).hasSize(hasEnded ? 1 : 0);
    }

    @Property
    @Law("CLI-8")
    void aWatchThatReachedNoNodeIsMissed(@ForAll("keys") Set<String> watchedAgain) {
        repl.typeAndRedirectInVain("WATCH a");
        watchedAgain.forEach(key -> repl.type("WATCH " + key));
        assertThat(repl.type("MULTI;INCR a;EXEC")).hasSize(watchedAgain.contains("a") ? 1 : 0);
    }

    @Property
    @Law("CLI-8")
    void aLostTransactionHoldsCommandsBackUntilItIsGivenUp(@ForAll("losses") Disruption loss,
            @ForAll("sequels") String sequel) {
        repl.type("MULTI");
        repl.disrupt(loss);
        repl.type("PING;" + sequel);
        boolean isGivenUp = sequel.matches("(DISCARD|RESET|WATCH|MULTI).*");
        assertThat(repl.type("DEL k")).hasSize(isGivenUp ? 1 : 0);
    }

    private void loseALine(Cut cut, boolean isOutage) {
        repl.type(cut.before());
        if (isOutage) {
            repl.typeDuringOutage(cut.line());
        } else {
            repl.typeAndLose(cut.line());
        }
    }

    @Provide
    Arbitrary<Cut> cuts() {
        return Arbitraries.of(PLAIN, WATCHING)
                .flatMap(lines -> Arbitraries.integers().between(0, lines.size() - 1).map(index -> new Cut(lines, index)));
    }

    /// A transaction follows no redirection.
    @Provide
    Arbitrary<Disruption> losses() {
        return Arbitraries.of(Disruption.class).filter(reason -> reason != Disruption.MOVED && reason != Disruption.ASK);
    }

    @Provide
    Arbitrary<Set<String>> keys() {
        return Arbitraries.subsetOf("a", "b", "c");
    }

    @Provide
    Arbitrary<String> sequels() {
        return Arbitraries.of("UNWATCH", "RESET", "MULTI;DISCARD", "MULTI;EXEC", "GET a", "SELECT 1", "AUTH default-pw",
                "DISCARD", "WATCH b");
    }
}
