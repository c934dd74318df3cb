package readis.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.statistics.StatisticsReport;
import readis.laws.Law;

/// One master and two replicas under network faults. The model is the list of the master's writes.
/// [ScheduleProperties] adds other faults, and changes of role.
@StatisticsReport(onFailureOnly = true)
class HistoryProperties {

    @Property(tries = 400, edgeCases = EdgeCasesMode.NONE)
    @Law("REP-1")
    void aReplicaHasABeginningOfItsMastersHistory(@ForAll("scenarios") Scenario scenario) {
        Scenario.Run run = new Scenario.Run(scenario);
        run.network().afterEach(() -> List.of("b", "c")
                .forEach(replica -> Histories.assertPrefix(run.server(replica), run.server("a"))));
        play(scenario, run);
    }

    @Property(tries = 400, edgeCases = EdgeCasesMode.NONE)
    @Law("REP-2")
    void afterQuietTimeAllAreEqual(@ForAll("scenarios") Scenario scenario) {
        Scenario.Run run = new Scenario.Run(scenario);
        play(scenario, run);
        Histories.assertEqual(run.server("b"), run.server("a"));
        Histories.assertEqual(run.server("c"), run.server("a"));
        assertThat(run.server("c").node().history().id()).as("the replication ID of c")
                .isEqualTo(run.server("a").node().history().id());
    }

    /// Checks the generator: the laws above would say little if every replica synchronized only once.
    @Property(tries = 200, edgeCases = EdgeCasesMode.NONE)
    void scenariosContainPartialResyncs(@ForAll("scenarios") Scenario scenario) {
        Scenario.Run run = new Scenario.Run(scenario);
        play(scenario, run);
        Coverage.require("partial resync", run.partialResyncs() > 0, 20);
    }

    /// Plays the steps twice: during the first synchronization, and on established links.
    private static void play(Scenario scenario, Scenario.Run run) {
        for (int round = 0; round < 2; round++) {
            try {
                scenario.steps().forEach(run::take);
                run.settle();
            } catch (AssertionError violation) {
                String moment = round == 0 ? "During the first sync" : "When the steps are repeated after the first sync";
                throw new AssertionError(moment + ":\n" + violation.getMessage(), violation);
            }
        }
    }

    @Provide
    Arbitrary<Scenario> scenarios() {
        return Scenario.scenarios();
    }
}
