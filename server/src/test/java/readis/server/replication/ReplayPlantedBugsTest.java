package readis.server.replication;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import readis.laws.PlantedBug;

/// The tests on complete servers catch bugs planted in the real source.
@Tag("ci")
class ReplayPlantedBugsTest {

    @Test
    void aSnapshotInsideAWriteHasAPosition() {
        PlantedBug.in("readis.replication.Replication").replace("return isMidWrite ?", "return false ?")
                .assertCaughtBy(ReplicaRestartTest.class, "theSnapshotThatFlushallSavesDoesNotClaimLaterWrites");
    }

    @Test
    void anAofBaseHasAPosition() {
        PlantedBug.in("DatasetLoader").replace("isAofBase = true;", "")
                .assertCaughtBy(ReplicaRestartTest.class, "thePositionInAnAofBaseIsIgnored");
    }

    @Test
    void aDiscardedSnapshotIsInstalled() {
        PlantedBug.in("SnapshotInFile").replace("isDiscarded = true;", "")
                .assertCaughtBy(DataSafetyTest.class, "aPromotionAtAnyMomentOfASyncKeepsLaterWrites");
    }

    @Test
    void keysExpireWhileTheirModuleDataIsLoaded() {
        PlantedBug.in("ServerModuleHost").replace("server.replication().module().replay(() ->", "(")
                .assertCaughtBy(DataSafetyTest.class.getName());
    }

    @Test
    void loadingHasEffects() {
        PlantedBug.in("Effects").replace("isMuted = true;", "")
                .assertCaughtBy(DataSafetyTest.class, "reloadingTheAofReachesNeitherTheAofNorReplicas");
    }

    @Test
    void aPauseHoldsAcks() {
        PlantedBug.in("TransactionGates").replace("ClientState.of(session).role() == ClientType.REPLICA", "false")
                .assertCaughtBy(DataSafetyTest.class, "aPausedMasterStillReadsAcks");
    }
}
