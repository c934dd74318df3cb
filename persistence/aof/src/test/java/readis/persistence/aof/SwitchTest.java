package readis.persistence.aof;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import readis.persistence.BreakingDisk;
import readis.persistence.LosingDisk;
import readis.protocol.Request;
import readis.storage.Effects;

/// The log is switched on while the server runs: CONFIG SET appendonly yes.
class SwitchTest {

    private final LosingDisk machine = new LosingDisk();
    private final BreakingDisk disk = new BreakingDisk(machine, -1);
    private final LogHouse house = LogHouse.in(LogHouse.Surroundings.SLOW, disk, "appendonly", "no");

    private void assertAllIsLogged() {
        assertThat(LogHouse.on(machine.kill()).contents()).isEqualTo(house.contents()).isNotEmpty();
    }

    @Test
    void usage() {
        house.say("INCR a");
        house.set("appendonly", "yes");
        house.say("INCR a");
        house.endSnapshot();
        house.say("INCR a");
        assertAllIsLogged();
    }

    @Test
    void aSnapshotThatGoesOnIsCompletedFirst() {
        List<String> complete = new ArrayList<>();
        house.beginSnapshot(() -> complete.add("snapshot"));
        house.set("appendonly", "yes");
        house.say("INCR a");
        house.endSnapshot();
        assertThat(complete).containsExactly("snapshot");
        house.tick();
        house.say("INCR a");
        house.endSnapshot();
        assertAllIsLogged();
    }

    /// As EXEC does it, and CONFIG SET inside.
    @Test
    void inATransactionTheBaseWaitsForItsEnd() {
        Effects effects = house.conversation().keyspace().effects();
        effects.begin();
        house.conversation().ask("INCR a");
        effects.begin();
        house.set("appendonly", "yes");
        effects.end(0, Request.of("CONFIG"));
        house.conversation().ask("INCR a");
        effects.end(0, Request.of("EXEC"));
        house.tick();
        house.endSnapshot();
        assertAllIsLogged();
    }

    @Test
    void whereNothingCanBeWrittenItStaysOff() {
        disk.breakDown(true);
        assertThatThrownBy(() -> house.set("appendonly", "yes")).isInstanceOf(IllegalArgumentException.class)
                .hasMessage("Unable to turn on AOF. Check server logs.");
        assertThat(house.figure("aof_enabled")).isEqualTo("0");
    }

    @Test
    void aBaseThatFailsIsTriedAgain() {
        house.set("appendonly", "yes");
        disk.breakDown(true);
        house.say("INCR a");
        house.endSnapshot();
        disk.breakDown(false);
        house.tick();
        house.endSnapshot();
        assertThat(house.log().failure()).isEmpty();
        house.say("INCR a");
        assertAllIsLogged();
    }
}
