package readis.persistence;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/// A server's [claim][Disk#claim] to be the only one that writes a file. Without it, two servers in one folder would
/// overwrite each other's data.
///
/// Owned by the command thread.
public final class FileClaim {

    private record Held(Path file, Closeable lock) {
    }

    private final Disk disk;
    private Optional<Held> held = Optional.empty();

    public FileClaim(Disk disk) {
        this.disk = disk;
    }

    /// Claims `file` instead of the previous one.
    ///
    /// @throws IOException if another server has claimed it; the previous claim then stays
    public void take(Path file) throws IOException {
        if (!holds(file)) {
            Closeable lock = disk.claim(file).orElseThrow(() -> new IOException(
                    "another server writes %s. Restart this one in a folder of its own".formatted(file)));
            release();
            held = Optional.of(new Held(file, lock));
        }
    }

    /// Whether another server has claimed `file`.
    public boolean isTakenByAnother(Path file) {
        return !holds(file) && disk.isClaimed(file);
    }

    public void release() {
        held.map(Held::lock).ifPresent(FileClaim::unlock);
        held = Optional.empty();
    }

    public boolean holds(Path file) {
        return held.map(Held::file).equals(Optional.of(file));
    }

    private static void unlock(Closeable lock) {
        try {
            lock.close();
        } catch (IOException _) {
            // The lock file is empty, so nothing is lost, and the lock ends with the process at the latest.
        }
    }
}
