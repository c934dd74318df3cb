package readis.server.cluster;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import readis.persistence.CarelessDisk;
import readis.persistence.Disk;

/// One process's view of a disk with file locks. As in POSIX, a lock stays with the file that a rename replaces, and a
/// process loses its lock by reading the file. As on Windows, the rename can instead be refused.
final class LockingDisk extends CarelessDisk {

    record Lock(LockingDisk process, Object descriptor) {
    }

    /// Of this process's locks, including those on replaced files.
    int openDescriptors;
    private final Map<Path, Lock> locks;
    private final boolean isWindows;

    /// @param locks shared by all processes
    LockingDisk(Disk files, Map<Path, Lock> locks, boolean isWindows) {
        super(files);
        this.locks = locks;
        this.isWindows = isWindows;
    }

    @Override
    public Optional<Closeable> tryLock(Path file) throws IOException {
        super.read(file).close(); // fails if there is no such file
        if (locks.containsKey(file)) {
            return Optional.empty();
        }
        Lock lock = new Lock(this, new Object());
        openDescriptors++;
        locks.put(file, lock);
        return Optional.of(() -> {
            openDescriptors--;
            locks.remove(file, lock);
        });
    }

    @Override
    public InputStream read(Path file) throws IOException {
        locks.entrySet().removeIf(lock -> lock.getKey().equals(file) && lock.getValue().process() == this);
        return super.read(file);
    }

    @Override
    public boolean replacesOpenFiles() {
        return !isWindows;
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        if (isWindows && locks.containsKey(to)) {
            throw new IOException("The file is in use");
        }
        super.rename(from, to);
        locks.remove(to);
    }
}
