package readis.server.persistence;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import readis.persistence.CarelessDisk;
import readis.persistence.Disk;
import readis.persistence.LosingDisk;

/// A folder in memory with claims, for servers that are told apart by a number.
final class SharedDisk {

    private final LosingDisk files = new LosingDisk();
    private final Map<Path, Integer> claims = new HashMap<>();
    private final Set<Path> everClaimed = new HashSet<>();
    /// The files in the order in which they were put in place or opened for appending. An index stands for a file's time.
    private final List<Path> written = new ArrayList<>();

    LosingDisk files() {
        return files;
    }

    /// Whether a real folder would have a lock file beside `file`.
    boolean hasLockFile(Path file) {
        return everClaimed.contains(file);
    }

    /// Gives `file` the latest time, as a copy does.
    void touch(Path file) {
        written.add(file);
    }

    /// Claims end with the process.
    void exited(int server) {
        claims.values().removeIf(holder -> holder == server);
    }

    /// @param installed gets each file that `server` has put in place
    Disk mount(int server, Consumer<Path> installed) {
        return new CarelessDisk(files) {
            @Override
            public Optional<Closeable> claim(Path file) {
                everClaimed.add(file);
                return claims.putIfAbsent(file, server) == null ? Optional.of(() -> claims.remove(file)) : Optional.empty();
            }

            @Override
            public boolean isClaimed(Path file) {
                return claims.containsKey(file);
            }

            @Override
            public boolean wasEverClaimed(Path file) {
                return hasLockFile(file);
            }

            @Override
            public long modifiedMillis(Path file) {
                return written.lastIndexOf(file);
            }

            @Override
            public Output append(Path file) throws IOException {
                touch(file);
                return super.append(file);
            }

            @Override
            public void rename(Path from, Path to) throws IOException {
                super.rename(from, to);
                touch(to);
                installed.accept(to);
            }

            @Override
            public void deleteAbandonedDrafts(Path directory) {
                // A draft may be that of another running server.
            }
        };
    }
}
