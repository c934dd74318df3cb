package readis.server.sentinel;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import readis.laws.PlantedBug;

/// Bugs in the real source, each caught by a property.
@Tag("ci")
class SentinelAdapterPlantedBugsTest {

    @Test
    void aSentinelServesConfig() {
        PlantedBug.in(ServerSentinel.class).replace("\"command\", \"hello\",", "\"command\", \"config\", \"hello\",")
                .assertCaughtBy(SentinelCommandsProperties.class, "aSentinelAddsItsOwnCommandsToThePermittedOnes");
    }
}
