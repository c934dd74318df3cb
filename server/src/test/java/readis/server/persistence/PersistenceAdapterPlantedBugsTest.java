package readis.server.persistence;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import readis.laws.PlantedBug;
import readis.laws.Rejects;

/// Bugs in the real source, each caught by the property of its law.
@Tag("ci")
class PersistenceAdapterPlantedBugsTest {

    @Test
    @Rejects("SRV-50")
    void execWritesDespiteAFailedDisk() {
        PlantedBug.in(WriteErrorGate.class)
                .replace("transactions.has(session, command, request, refusedFlag())", "command.has(refusedFlag())")
                .assertCaughtBy(WriteErrorProperties.class, "noWriteRunsWhileTheDiskFails");
    }

    @Test
    @Rejects("SRV-51")
    void twoEffectsAreNotWrapped() {
        PlantedBug.in("EffectEncoder").replace("count(group) > 1", "count(group) > 2")
                .assertCaughtBy(AofWritingProperties.class, "theAofHasEachBatchAsOneUnitInItsDatabase");
    }

    @Test
    @Rejects("SRV-51")
    void setReplOutlastsItsScript() {
        PlantedBug.in("readis.scripting.Stage").replace("effects.addressTo(Effects.Audience.ALL);", "")
                .assertCaughtBy(AofWritingProperties.class, "theAofHasEachBatchAsOneUnitInItsDatabase");
    }

    @Test
    @Rejects("SRV-51")
    void aReloadDoesNotLogExpiredKeys() {
        PlantedBug.in(DatasetLoader.class).replace("deletions::add", "deletions::remove")
                .assertCaughtBy(ReloadProperties.class, "aKeyThatExpiresInAReloadIsDeletedFromTheAof");
    }

    @Test
    @Rejects("SRV-52")
    void aReplicaSkipsExpiredKeys() {
        PlantedBug.in(DatasetLoader.class).replace("snapshot(saves, isReplica, false)", "snapshot(saves, false, false)")
                .assertCaughtBy(RestartProperties.class, "aStartLoadsTheAofIfItIsOnAndOtherwiseTheRdb");
    }

    @Test
    @Rejects("SRV-52")
    void aSaveIsNotRecordedAsNewer() {
        PlantedBug.in(ChangeCounts.class).replace("inSnapshot = changes + replacements;", "")
                .assertCaughtBy(FileOrderProperties.class, "aStartServesTheLastValueOrIsRefused");
    }

    @Test
    @Rejects("SRV-53")
    void errorsInATransactionAreMissed() {
        PlantedBug.in(PropagationErrors.class).replace("transaction.add(new Replayed(command, request));", "")
                .assertCaughtBy(ReplayErrorProperties.class, "aReplayedCommandThatFailsIsReported");
    }

    @Test
    @Rejects("SRV-54")
    void aCorruptSnapshotStaysPartlyLoaded() {
        PlantedBug.in(DatasetLoader.class).replace("undo.run();", "")
                .assertCaughtBy(FullSyncProperties.class, "theDataIsReplacedAsAWhole");
    }

    @Test
    @Rejects("SRV-56")
    void aReplicaDoesNotReturnToItsOwnFile() {
        PlantedBug.in(StartChecks.class).replace("own -> returnTo(own, isReplica)", "_ -> { }")
                .assertCaughtBy(SharedFolderProperties.class, "oneFolderServesEveryWriteOfAFolderEach");
    }

    @Test
    @Rejects("SRV-56")
    void aClaimTakesNoLock() {
        PlantedBug.in(SnapshotClaim.class).replace("claim.take(saves.file());", "")
                .assertCaughtBy(SharedFolderProperties.class, "oneFolderServesEveryWriteOfAFolderEach");
    }

    @Test
    @Rejects("SRV-57")
    void theRescueFileOfAnOwnFileIsMissed() {
        PlantedBug.in(RescueChoice.class).replace("snapshots.addAll(claim.earlierOwnNames());", "")
                .assertCaughtBy(RescueProperties.class, "noStartPassesOverARescueFile");
    }

    @Test
    @Rejects("SRV-57")
    void anExitReplacesARescueFile() {
        PlantedBug.in(RescueFile.class).replace("files.disk().exists(file)", "file.equals(snapshot)")
                .assertCaughtBy(RescueProperties.class, "noExitReplacesARescueFile");
    }

    @Test
    @Rejects("SRV-58")
    void aBackupCountsAsTheOwnFile() {
        PlantedBug.in(SnapshotClaim.class).replace("disk.exists(file) && !isUsersFile(file)", "disk.exists(file)")
                .assertCaughtBy(SharedFolderProperties.class, "noServerLoadsOrReplacesABackup");
    }

    @Test
    @Rejects("SRV-55")
    void aFailedSaveDoesNotPreventTheExit() {
        PlantedBug.in("Shutdown").replace("return persistence.save();", "return persistence.save() || true;")
                .assertCaughtBy("ShutdownProperties#theServerExitsOnlyAfterASaveOrByForce");
    }
}
