package readis.tagging;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import readis.laws.PlantedBug;
import readis.laws.Rejects;

/// Bugs in the real code that the properties must catch.
@Tag("ci")
class TaggingMutantsTest {

    @Test
    @Rejects("TAG-5")
    void theFirstAcknowledgementIsEnough() {
        PlantedBug.in("tagging.Confirmations")
                .replace("if (!round.isComplete())", "if (false)")
                .assertCaughtBy(ClusterInvalidationProperties.class, "successMeansThatEveryMasterHasFinished");
    }

    @Test
    @Rejects("TAG-5")
    void aTimeoutCountsAsSuccess() {
        PlantedBug.in("tagging.Confirmations")
                .replace("pending.round().timeOut();", "")
                .assertCaughtBy(ClusterInvalidationProperties.class, "successMeansThatEveryMasterHasFinished");
    }

    @Test
    @Rejects("TAG-5")
    void aMigratingKeyEscapes() {
        PlantedBug.in("tagging.Tagging")
                .replace("forwarded.noteExport();", "")
                .assertCaughtBy(ClusterInvalidationProperties.class, "successMeansThatEveryMasterHasFinished");
    }

    @Test
    @Rejects("TAG-6")
    void aPauseIsIgnored() {
        PlantedBug.in("ForwardedRequests")
                .replace("&& !server.isPaused()", "")
                .assertCaughtBy(ClusterInvalidationProperties.class, "aPausedMasterKeepsItsKeys");
    }
}
