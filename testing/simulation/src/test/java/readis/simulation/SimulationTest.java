package readis.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SimulationTest {

    private static List<Run> passingRuns(Scenario scenario, int seeds) {
        return IntStream.rangeClosed(1, seeds).mapToObj(seed -> passing(scenario.script(seed))).toList();
    }

    private static Run passing(Script script) {
        Run run = Simulation.run(script);
        assertThat(run.violation()).as(script.text()).isEmpty();
        return run;
    }

    @Test
    void aServerRecoversWhatItPromised() {
        passingRuns(Scenario.STANDALONE, 6);
    }

    @Test
    void aChainOfReplicasConverges() {
        passingRuns(Scenario.REPLICATION, 3);
    }

    @Test
    void mostSentinelAndClusterRunsFailOver() {
        for (Scenario scenario : List.of(Scenario.SENTINEL, Scenario.CLUSTER)) {
            assertThat(passingRuns(scenario, 3).stream().filter(run -> run.count(Run.Kind.FAILOVER) > 0).count())
                    .isGreaterThanOrEqualTo(2);
        }
    }

    @Test
    void aPrintedScriptReplaysItsRun() {
        Script script = Scenario.CLUSTER.script(1);
        assertThat(Arrays.mismatch(passing(script).events().toArray(),
                passing(Script.parse(script.text())).events().toArray())).as("first different event").isEqualTo(-1);
    }

    @Test
    void aViolationShrinksToItsCause() {
        Script script = Script.parse("replication a b\nconfig replica-read-only no\na> SET j 1\nb> SET k 1\nwait 1s");
        assertThat(script.shrink(candidate -> Simulation.run(candidate).check().equals(Optional.of("divergence"))).steps())
                .containsExactly("b> SET k 1");
    }

    @Test
    void aLossWithoutAFaultIsAViolation() {
        assertThat(Simulation.run(Script.parse("standalone a\nload\nwait 1s\na> DEL list0")).check()).contains("history");
    }

    @Test
    void anUnservedSlotIsAViolation() {
        assertThat(Simulation.run(Script.parse("cluster a | b\na> CLUSTER DELSLOTS 1")).check()).contains("liveness");
    }

    /// The checks read log lines, so this takes them from real runs: a reworded message must not disable a check.
    @Test
    void aSecondVoteOrWinnerIsAViolation() {
        for (String topology : List.of("sentinel a b | s1 s2 s3", "cluster a b c | d")) {
            List<String> violations = new ArrayList<>();
            Safety safety = new Safety(violations::add);
            for (Run.Event event : passing(Script.parse(topology + "\ncrash a\nwait 12s")).events()) {
                safety.logged(event.node(), event.text());
                safety.logged(event.node(), event.text().replaceAll("[0-9a-f]{40}", "rival"));
                safety.logged(event.node() + "twin", event.text());
            }
            assertThat(violations).anyMatch(text -> text.startsWith("vote")).anyMatch(text -> text.startsWith("election"));
        }
    }

    @Test
    void aBadScriptGetsItsLineAndCause() {
        assertThatThrownBy(() -> Script.parse("\uFEFFstandalone a\r\n\r\ncrash b"))
                .hasMessageStartingWith("line 3: expected: crash NODE");
        assertThatThrownBy(() -> Script.parse("wait 1s")).hasMessageStartingWith("line 1: expected a topology");
        assertThatThrownBy(() -> Simulation.run(Script.parse("standalone a\nconfig appendonly maybe")))
                .isInstanceOf(IllegalArgumentException.class).hasMessageContaining("appendonly");
    }

    @Test
    void userTextCannotBecomeMarkup() throws IOException {
        assertThat(passing(Script.parse("standalone a\na> ECHO </script><img>")).html()).contains("ECHO")
                .doesNotContain("<img");
    }
}
