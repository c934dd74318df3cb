package readis.persistence;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import readis.laws.PlantedBug;
import readis.laws.Rejects;

/// Bugs in the real source, each caught by the property of its law.
@Tag("ci")
class DiskPlantedBugsTest {

    @Test
    @Rejects("PER-43")
    void theRenamePrecedesTheFsync() {
        PlantedBug.in(FileReplacement.class).replace("replacement.output().sync(); replacement.install();",
                        "replacement.install(); replacement.output().sync();")
                .assertCaughtBy(FileReplacementProperties.class, "aCrashLeavesTheOldOrTheNewFile");
    }

    @Test
    @Rejects("PER-43")
    void theDirectoryIsNotSynced() {
        PlantedBug.in(FileReplacement.class).replace("disk.syncDirectory(target.getParent());", "disk.size(target);")
                .assertCaughtBy(FileReplacementProperties.class, "aCrashLeavesTheOldOrTheNewFile");
    }

    @Test
    @Rejects("PER-30")
    void theTemporaryFileStaysAfterAFailure() {
        PlantedBug.in(FileReplacement.class).replace("if (!installed)", "if (installed)")
                .assertCaughtBy(FileReplacementProperties.class, "aFailureLeavesNoTemporaryFile");
    }
}
