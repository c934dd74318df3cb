package readis.persistence;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/// Implements [claims][Disk#claim] by locking an empty `FILE.lock`, because a save replaces the file itself. Only the lock
/// keeps a server out. The lock file is never deleted, so it shows that a server [has used][Disk#wasEverClaimed] the name.
///
/// An exclusive lock needs permission to write. So a server that finds another user's lock file takes a shared lock on it,
/// which keeps that user's servers out, and the exclusive one on `FILE.lock.lock`.
final class LockFiles {

    /// Windows enforces locks against readers too, so we lock a byte that no file reaches.
    static final long FAR_BYTE = Long.MAX_VALUE - 1;

    private static final long PROBE_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    /// The files that servers in this process have claimed, or are asking about. Their lock files must not be opened
    /// again: on POSIX, closing any descriptor of a file releases the process's lock on it.
    private static final Set<Path> CLAIMED = ConcurrentHashMap.newKeySet();

    private LockFiles() {
    }

    /// Tries twice, because another server may only have been [asking][#isClaimed], which takes a lock for a moment.
    static Optional<Closeable> claim(Path file) {
        return tryToClaim(file).or(() -> {
            LockSupport.parkNanos(PROBE_NANOS);
            return tryToClaim(file);
        });
    }

    private static Optional<Closeable> tryToClaim(Path file) {
        if (!CLAIMED.add(file)) {
            return Optional.empty();
        }
        List<FileChannel> held = new ArrayList<>();
        if (!lockAll(file, held)) {
            release(file, held);
            return Optional.empty();
        }
        return Optional.of(() -> release(file, held));
    }

    /// Creates no file, so a server that never saves leaves nothing behind.
    static boolean isClaimed(Path file) {
        if (!Files.exists(lockFileOf(file))) {
            return CLAIMED.contains(file);
        }
        if (!CLAIMED.add(file)) {
            return true;
        }
        List<FileChannel> held = new ArrayList<>();
        boolean isFree = true;
        for (Path next = lockFileOf(file); isFree && Files.exists(next); next = lockFileOf(next)) {
            isFree = lock(next, true, held);
        }
        release(file, held);
        return !isFree;
    }

    private static boolean lockAll(Path file, List<FileChannel> held) {
        Path lockFile = lockFileOf(file);
        boolean isForeign = Files.exists(lockFile) && !Files.isWritable(lockFile);
        boolean continues = isForeign || Files.exists(lockFileOf(lockFile));
        return lock(lockFile, isForeign, held) && (!continues || lockAll(lockFile, held));
    }

    /// Returns false if another process has a conflicting lock. Adds the open file to `held` in either case.
    private static boolean lock(Path lockFile, boolean isShared, List<FileChannel> held) {
        try {
            held.add(isShared ? FileChannel.open(lockFile, READ) : FileChannel.open(lockFile, CREATE, WRITE));
            return held.getLast().tryLock(FAR_BYTE, 1, isShared) != null;
        } catch (OverlappingFileLockException heldInThisProcess) {
            return false;
        } catch (IOException unlocked) {
            // The folder is read-only, or its file system has no locks: then only this protection is missing.
            return true;
        }
    }

    static Path lockFileOf(Path file) {
        return file.resolveSibling(file.getFileName() + ".lock");
    }

    private static void release(Path file, List<FileChannel> held) {
        for (FileChannel channel : held) {
            try {
                channel.close();
            } catch (IOException _) {
                // The lock file is empty, so nothing is lost, and the lock ends with the process at the latest.
            }
        }
        CLAIMED.remove(file);
    }
}
