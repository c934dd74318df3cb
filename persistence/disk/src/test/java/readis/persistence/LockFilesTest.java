package readis.persistence;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A second spelling of the path stands for a second process: only the locks can tell that it is the same file.
class LockFilesTest {

    @TempDir
    private Path folder;

    @Test
    void askingCreatesNoFile() {
        assertThat(LockFiles.isClaimed(folder.resolve("dump.rdb"))).isFalse();
        assertThat(folder).isEmptyDirectory();
    }

    /// Root may write the file all the same, so it takes the usual lock.
    @Test
    void aLockFileThatCannotBeWrittenStillAdmitsExactlyOneServer() throws IOException {
        assertThat(Files.createFile(folder.resolve("dump.rdb.lock")).toFile().setReadOnly()).isTrue();

        try (Closeable _ = LockFiles.claim(folder.resolve("dump.rdb")).orElseThrow()) {
            assertThat(LockFiles.isClaimed(folder.resolve("./dump.rdb"))).isTrue();
            assertThat(LockFiles.claim(folder.resolve("./dump.rdb"))).isEmpty();
        }
        assertThat(LockFiles.isClaimed(folder.resolve("./dump.rdb"))).isFalse();
    }

    @Test
    void aClaimOnTheSecondLockFileCounts() throws IOException {
        Files.createFile(folder.resolve("dump.rdb.lock"));

        try (Closeable _ = LockFiles.claim(folder.resolve("./dump.rdb.lock")).orElseThrow()) {
            assertThat(LockFiles.isClaimed(folder.resolve("dump.rdb"))).isTrue();
            assertThat(LockFiles.claim(folder.resolve("dump.rdb"))).isEmpty();
        }
    }

    /// Windows would otherwise refuse to copy the file.
    @Test
    void aClaimLeavesTheBytesOfTheLockFileUnlocked() throws IOException {
        try (Closeable _ = LockFiles.claim(folder.resolve("dump.rdb")).orElseThrow();
                FileChannel reader = FileChannel.open(folder.resolve("dump.rdb.lock"), StandardOpenOption.READ)) {
            assertThat(reader.tryLock(0, Integer.MAX_VALUE, true)).isNotNull();
        }
    }
}
