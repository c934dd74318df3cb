package readis.report;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import readis.persistence.FileTrees;

/// Tells a full disk from a student's mistake, after a compiler or a test has failed. Their messages cannot: those depend on
/// the toolchain and its language.
public final class FreeSpace {

    /// Not just one block, because a program that fails deletes its unfinished files.
    private static final int PROBE_BYTES = 4 << 20;

    private FreeSpace() {
    }

    /// Writes a file, because the file system's figures know neither quotas nor inodes.
    public static void require(Path folder) throws NotGraded {
        try {
            Path probe = Files.createTempFile(folder, "readis-space", "");
            try {
                OutputFiles.write(probe, new byte[PROBE_BYTES]);
            } finally {
                FileTrees.cleanUp(probe);
            }
        } catch (IOException failed) {
            throw new NotGraded(NotGraded.Cause.MACHINE, "the grader cannot write " + OutputFiles.message(failed));
        }
    }

    public static void requireInTemporaryFolder() throws NotGraded {
        require(Path.of(System.getProperty("java.io.tmpdir")));
    }
}
