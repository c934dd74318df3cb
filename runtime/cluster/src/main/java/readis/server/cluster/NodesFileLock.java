package readis.server.cluster;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;

/// Keeps `nodes.conf` for one server alone: two that took themselves for the same node would lose data.
///
/// The system takes the lock away when the process ends, however it ends, and as soon as the process closes the file once:
/// so it is read before it is locked. The file is replaced whenever it is written, and
/// then the new one is locked.
final class NodesFileLock {

    private Optional<FileChannel> held = Optional.empty();

    /// Locks `file`, which is there. False when another process has it.
    boolean take(Path file) throws IOException {
        FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE);
        if (!isFree(channel)) {
            channel.close();
            return false;
        }
        release();
        held = Optional.of(channel);
        return true;
    }

    private static boolean isFree(FileChannel channel) throws IOException {
        try {
            FileLock lock = channel.tryLock();
            return lock != null;
        } catch (OverlappingFileLockException elsewhereInThisProcess) {
            return false;
        }
    }

    void release() throws IOException {
        if (held.isPresent()) {
            held.get().close();
            held = Optional.empty();
        }
    }
}
