package readis.server.cluster;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import readis.persistence.Disk;

/// Keeps `nodes.conf` for one server alone: two that took themselves for the same node would lose data.
///
/// The system takes the lock away when the process ends, however it ends, and as soon as the process closes the file once:
/// so it is read before it is locked. The file is replaced whenever it is written, and
/// then the new one is locked.
final class NodesFileLock {

    private final Disk disk;
    private Optional<Closeable> held = Optional.empty();

    NodesFileLock(Disk disk) {
        this.disk = disk;
    }

    /// Locks `file`, which must exist. Returns false if another server holds the lock.
    boolean take(Path file) throws IOException {
        Optional<Closeable> taken = disk.tryLock(file);
        if (taken.isPresent()) {
            release();
            held = taken;
        }
        return taken.isPresent();
    }

    void release() throws IOException {
        if (held.isPresent()) {
            held.get().close();
            held = Optional.empty();
        }
    }
}
