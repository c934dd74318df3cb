package readis.tls;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import readis.laws.PlantedBug;
import readis.laws.Rejects;

@Tag("ci")
class CipherPlantedBugsTest {

    @Test
    @Rejects("SRV-20")
    void aLaterRuleRestoresABannedSuite() {
        // Skips this test where the property would be skipped.
        OpenSsl.run(Path.of("."), "version");
        PlantedBug.in(CipherList.class).replace("!banned.contains(suite) && ", "")
                .assertCaughtBy(CipherListProperties.class, "aListSelectsWhatOpenSslSelects");
    }
}
