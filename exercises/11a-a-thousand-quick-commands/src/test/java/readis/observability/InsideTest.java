package readis.observability;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import readis.kit.Task;

/// The duration of EXEC or a script includes its nested commands.
@Task(2)
class InsideTest {

    private final Cycles cycles = new Cycles(10);

    @Test
    void whatRunsInsideExecIsPartOfIt() {
        cycles.run("exec", 8000, () -> cycles.quick("get", 7));
        cycles.end();
        assertThat(cycles.bursts()).as("clients have waited 8 ms, not 15").isEmpty();
        cycles.run("exec", 8000, () -> cycles.quick("get", 7));
        cycles.quick("get", 3);
        cycles.end();
        assertThat(cycles.bursts()).containsExactly(11L);
    }

    @Test
    void aScriptMayRunInATransaction() {
        cycles.run("exec", 9000, () -> {
            cycles.run("eval", 6000, () -> cycles.quick("get", 5));
            cycles.quick("get", 2);
        });
        cycles.quick("get", 2);
        cycles.end();
        assertThat(cycles.bursts()).containsExactly(11L);
    }

    /// An exception in a nested command leaves two commands unfinished.
    @ParameterizedTest
    @ValueSource(ints = {0, 3})
    void aCommandThatNeverEndsSpoilsOnlyItsOwnCycle(int earlierCommands) {
        cycles.quick("get", earlierCommands);
        cycles.fail();
        cycles.fail();
        cycles.end();
        cycles.quick("get", 12);
        cycles.end();
        assertThat(cycles.bursts()).containsExactly(12L);
    }
}
