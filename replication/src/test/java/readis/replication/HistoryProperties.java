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
@StatisticsReport(onFailureOnly = true)
class HistoryProperties {

    @Property(tries = 400, edgeCases = EdgeCasesMode.NONE)
    @Law("REP-1")
    void aReplicaHasABeginningOfItsMastersHistory(@ForAll("scenarios") Scenario scenario) {
        Scenario.Run run = new Scenario.Run(scenario);
        run.network().afterEach(() -> List.of("b", "c").forEach(replica -> {
            List<String> all = run.server("a").writes();
            List<String> applied = run.server(replica).writes();
            if (!applied.equals(all.subList(0, Math.min(all.size(), applied.size())))) {
                throw new AssertionError("%s applied %s, which is not a prefix of %s".formatted(replica, applied, all));
            }
        }));
        play(scenario, run);
    }

    @Property(tries = 400, edgeCases = EdgeCasesMode.NONE)
    @Law("REP-2")
    void afterQuietTimeAllAreEqual(@ForAll("scenarios") Scenario scenario) {
        Scenario.Run run = new Scenario.Run(scenario);
        play(scenario, run);
        assertThat(run.server("b").writes()).isEqualTo(run.server("a").writes());
        assertThat(run.server("c").writes()).isEqualTo(run.server("a").writes());
        assertThat(run.server("c").node().history().id()).isEqualTo(run.server("a").node().history().id());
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
            scenario.steps().forEach(run::take);
            run.settle();
        }
    }

    @Provide
    Arbitrary<Scenario> scenarios() {
        return Scenario.scenarios();
    }
}
