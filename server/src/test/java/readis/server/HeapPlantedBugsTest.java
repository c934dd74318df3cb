package readis.server;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import readis.laws.PlantedBug;
import readis.laws.Rejects;
import readis.server.heap.HeapLimit;

/// Bugs in the real source, each caught by the property of its law.
@Tag("ci")
class HeapPlantedBugsTest {

    @ParameterizedTest
    @ValueSource(strings = {"expire", "xreadgroup"})
    @Rejects("SRV-84")
    void aGrowingCommandIsForgotten(String name) {
        PlantedBug.in(HeapLimit.class).replace("\"" + name + "\",", "")
                .assertCaughtBy(HeapCeilingProperties.class, "noCommandAddsData");
    }
}
