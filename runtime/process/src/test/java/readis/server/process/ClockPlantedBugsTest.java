package readis.server.process;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import readis.laws.PlantedBug;
import readis.laws.Rejects;

/// Bugs in the real source, each caught by the property of its law.
@Tag("ci")
class ClockPlantedBugsTest {

    @Test
    @Rejects("SRV-3")
    void commandsReadTheWallClock() {
        PlantedBug.in(LoopClock.class).replace("return millis;", "return source.millis();")
                .assertCaughtBy(InstantProperties.class, "timeStandsStillWhileACommandRuns");
    }

    @Test
    @Rejects("SRV-3")
    void theClockIsNeverRefreshed() {
        PlantedBug.in(LoopClock.class).replace("if (!held &&", "if (held &&")
                .assertCaughtBy(InstantProperties.class, "timeStandsStillWhileACommandRuns");
    }
}
