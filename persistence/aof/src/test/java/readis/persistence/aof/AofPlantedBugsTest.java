package readis.persistence.aof;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import readis.laws.PlantedBug;
import readis.laws.Rejects;

/// Bugs in the real source, each caught by the property of its law.
@Tag("ci")
class AofPlantedBugsTest {

    @Test
    @Rejects("PER-20")
    void alwaysOnlyFlushes() {
        PlantedBug.in(LogWriter.class).replace("try { output.sync(); }", "try { output.writeAll(ByteBuffer.allocate(0)); }")
                .assertCaughtBy(CrashPointProperties.class, "alwaysLosesNoAcknowledgedWrite");
    }

    @Test
    @Rejects("PER-21")
    void theManifestNamesTheNextIncrementBeforeTheLastIsDurable() {
        PlantedBug.in(AppendOnlyLog.class).replace("writer.syncNow();", "")
                .assertCaughtBy(CrashPointProperties.class, "aRewriteLosesNothing");
    }

    @Test
    @Rejects("PER-22")
    void aRewriteDropsTheDeadline() {
        PlantedBug.in(ValueRequests.class).replace("add(PEXPIREAT, key, Bytes.of(deadline));", "")
                .assertCaughtBy(RecoveryProperties.class, "readingTheLogGivesTheKeyspace");
    }

    @Test
    @Rejects("PER-23")
    void aTornTransactionKeepsItsMulti() {
        PlantedBug.in(FileLoading.class).replace("inTransaction = true;", "")
                .assertCaughtBy(TornTailProperties.class, "truncationAtEveryByteKeepsTheCompleteUnits");
    }

    @Test
    @Rejects("PER-24")
    void corruptionIsTreatedAsATornTail() {
        PlantedBug.in(LogReader.class).replace("new LogItem.Corrupt(lineStart, corrupt.getMessage())", "new LogItem.Torn()")
                .assertCaughtBy(RecoveryProperties.class, "nonsenseIsRefusedWhereItStands");
    }

    @Test
    @Rejects("PER-25")
    void aNameWithASpaceIsNotQuoted() {
        PlantedBug.in(LogFile.class).replace("letter <= ' '", "letter < ' '")
                .assertCaughtBy(ManifestProperties.class, "whatIsWrittenIsRead");
    }

    @Test
    @Rejects("PER-26")
    void aShortWriteThatStaysIsWrittenAgain() {
        PlantedBug.in(LogWriter.class).replace("buffer.skip(done);", "")
                .assertCaughtBy(CrashPointProperties.class, "aFailedWriteIsRetried");
    }

    @Test
    @Rejects("PER-27")
    void aFlushWaitsThreeSeconds() {
        PlantedBug.in(LogWriter.class).replace("PATIENCE_MS = 2000", "PATIENCE_MS = 3000")
                .assertCaughtBy(EverySecondProperties.class, "nobodyWaitsTooLong");
    }

    @Test
    @Rejects("PER-28")
    void keysExpireDuringAReplay() {
        PlantedBug.in(LogLoading.class).replace("loading.begin(total, true)", "loading.begin(total, false)")
                .assertCaughtBy(LoadingProperties.class, "nobodyDiesWhileALogIsRead");
    }

    @Test
    @Rejects("PER-29")
    void aRewriteReusesTheFilesOfAnAbandonedManifest() {
        PlantedBug.in(AppendOnlyLog.class).replace("files.restoreManifest();", "")
                .assertCaughtBy(CrashPointProperties.class, "turningTheAofOnLosesNothing");
    }

    @Test
    @Rejects("PER-30")
    void filesThatNoManifestNamesStay() {
        PlantedBug.in(LogFiles.class).replace("added.forEach(this::delete);", "")
                .assertCaughtBy(LeftoverProperties.class, "onlyTheLogIsThere");
    }

    @Test
    @Rejects("PER-31")
    void aFailedFsyncCounts() {
        PlantedBug.in(LogWriter.class).replace("failure.isEmpty() ? Math.max(safePlace, reached) : safePlace", "reached")
                .assertCaughtBy(CrashPointProperties.class, "anOffsetIsReportedOnlyAfterItsFsync");
    }

    @Test
    @Rejects("PER-31")
    void anFsyncCountsWhenItBegins() {
        PlantedBug.in(LogWriter.class).replace("unsafe++;", "unsafe++; safePlace = reached;")
                .assertCaughtBy(CrashPointProperties.class, "anOffsetIsReportedOnlyAfterItsFsync");
    }
}
