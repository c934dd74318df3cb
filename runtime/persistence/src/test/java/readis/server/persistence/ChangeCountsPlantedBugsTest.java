package readis.server.persistence;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import readis.laws.PlantedBug;
import readis.laws.Rejects;

/// Bugs in the real source, each caught by the property of its law.
@Tag("ci")
class ChangeCountsPlantedBugsTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Long.MIN_VALUE            | 0
            replacements++;           | ''
            if (isInUse)              | if (true)
            changesNow + replacements | changes + replacements
            """)
    @Rejects("SRV-52")
    void aChangeIsMiscounted(String code, String bug) {
        PlantedBug.in(ChangeCounts.class).replace(code, bug)
                .assertCaughtBy(ChangeCountsMachineProperties.class, "aFileIsNewerIfItHasAChangeThatTheOtherLacks");
    }
}
