package failover;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import readis.kit.Scripts;
import readis.kit.Task;
import readis.seed.Seed;
import readis.simulation.Replay;
import readis.simulation.Scenario;
import readis.simulation.Script;
import readis.simulation.Simulation;

/// Runs whole servers on your protocol. The scripts are in the folder `replays`, and each explains itself.
class SimulatorTest {

    private static final int RANDOM_RUNS = 2;

    @ParameterizedTest
    @ValueSource(strings = {"1-crash", "1-no-replica"})
    @Task(1)
    void aFailedMasterIsReplaced(String script) {
        assertPasses(script, Scripts.read(script));
    }

    @ParameterizedTest
    @ValueSource(strings = {"2-minority", "2-old-report"})
    @Task(2)
    void aMasterThatIsUpKeepsItsSlots(String script) {
        assertPasses(script, Scripts.read(script));
    }

    @ParameterizedTest
    @ValueSource(strings = {"3-restart", "3-rivals", "3-minority"})
    @Task(3)
    void anEpochHasOneWinner(String script) {
        assertPasses(script, Scripts.read(script));
    }

    @ParameterizedTest
    @ValueSource(strings = {"4-offsets-1", "4-offsets-2"})
    @Task(4)
    void theReplicaWithTheMostDataWins(String script) {
        assertPasses(script, Scripts.read(script));
    }

    @ParameterizedTest
    @ValueSource(strings = {"5-retry", "5-operator"})
    @Task(5)
    void electionsAreRepeatedButNotInAStorm(String script) {
        Replay.of(script, Scripts.read(script))
                .neverShows("at most two elections per timeout", "*: Starting a failover election for epoch 40.");
    }

    @Test
    @Task(6)
    void itSurvivesRandomFaultsUnderLoad() {
        assertPasses("6-load", Scripts.read("6-load"));
        for (long seed : Seed.random().longs(RANDOM_RUNS, 1, 1_000_000).toArray()) {
            assertPasses("6-seed-" + seed, Scenario.CLUSTER.script(seed).text());
        }
    }

    /// Only a run that fails is repeated with the tracing that a replay needs.
    private static void assertPasses(String name, String script) {
        Simulation.check(Script.parse(script)).violation().ifPresent(violation -> {
            Replay.of(name, script);
            throw new AssertionError(violation);
        });
    }
}
