package readis.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SimulationTest {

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

    @Test
    void aBadScriptGetsItsLineAndCause() {
        assertThatThrownBy(() -> Script.parse("\uFEFFstandalone a\r\n\r\ncrash b"))
                .hasMessageStartingWith("line 3: 'b' is not a node");
        assertThatThrownBy(() -> Script.parse("wait 1s")).hasMessageStartingWith("line 1: 'wait' is not a topology");
        assertThatThrownBy(() -> Simulation.run(Script.parse("standalone a\nconfig appendonly maybe")))
                .isInstanceOf(IllegalArgumentException.class).hasMessageContaining("appendonly");
    }

    @Test
    void userTextCannotBecomeMarkup() throws IOException {
        assertThat(Simulation.run(Script.parse("standalone a\na> ECHO </script><img>")).html()).contains("ECHO")
                .doesNotContain("<img");
    }
}
