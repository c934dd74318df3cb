package readis.server;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import readis.laws.PlantedBug;
import readis.laws.Rejects;
import readis.server.process.LoopClock;

@Tag("ci")
class PortsPlantedBugsTest {

    @Test
    @Rejects("SRV-18")
    void aRandomNumberThatBypassesThePort() {
        PlantedBug.in(Server.class).replace("SplittableRandom(environment.random().nextLong())", "SplittableRandom()")
                .assertCaughtBy(OneThreadProperties.class, "twoServersReplicate");
    }

    @Test
    @Rejects("SRV-18")
    void aClockThatBypassesThePort() {
        PlantedBug.in(LoopClock.class).replace("source.nanoTime()", "source.nanoTime() + System.nanoTime()")
                .assertCaughtBy(OneThreadProperties.class, "sentinelsReplaceAMaster");
    }
}
