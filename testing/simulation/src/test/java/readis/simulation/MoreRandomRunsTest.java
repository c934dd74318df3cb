package readis.simulation;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Random runs, on the seeds after those of [RandomRunsTest].
@Tag("ci")
class MoreRandomRunsTest {

    @Test
    void noScenarioHasAViolation() {
        for (Scenario scenario : Scenario.values()) {
            Seeds.check(scenario, RandomRunsTest.SEEDS, 22);
        }
    }
}
