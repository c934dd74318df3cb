package readis.cluster;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import readis.kit.Scripts;
import readis.kit.Task;
import readis.simulation.Replay;
import readis.simulation.Script;
import readis.simulation.Simulation;

/// Each script in the folder `replays` creates the one situation in which a broken safety rule does harm.
@Task(6)
class UnderLoadTest {

    @ParameterizedTest
    @ValueSource(strings = {"6-restart", "6-rivals", "6-minority", "6-diverged"})
    void noSafetyRuleIsBroken(String script) {
        assertPasses(script, Scripts.read(script));
    }

    /// Only a run that fails is repeated with the tracing that a replay needs.
    private static void assertPasses(String name, String script) {
        Simulation.check(Script.parse(script)).violation().ifPresent(violation -> {
            Replay.of(name, script);
            throw new AssertionError(violation);
        });
    }
}
