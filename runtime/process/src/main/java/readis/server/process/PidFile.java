package readis.server.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import readis.persistence.FileFailure;

/// The `pidfile`, which holds the process ID while the server runs.
public final class PidFile {

    private static final Log LOG = Log.of(PidFile.class);

    private final Optional<Path> file;

    /// @param folder the base of a relative path
    /// @param path empty for no file
    public PidFile(Path folder, String path) {
        file = Optional.of(path).filter(named -> !named.isEmpty()).map(named -> folder.resolve(named).toAbsolutePath());
    }

    /// Writes the file. A failure is logged and does not stop the server.
    public void write() {
        try {
            if (file.isPresent()) {
                Files.writeString(file.get(), ProcessHandle.current().pid() + "\n");
            }
        } catch (IOException failed) {
            LOG.warning("Failed to write the PID file {}: {}", file.orElseThrow(), FileFailure.reason(failed));
        }
    }

    public void remove() {
        if (delete()) {
            LOG.notice("Removing the pid file.");
        }
    }

    /// Removes the file silently, so that a fatal error stays the last log line. Returns whether it existed.
    public boolean delete() {
        try {
            return file.isPresent() && Files.deleteIfExists(file.get());
        } catch (IOException failed) {
            LOG.warning("Failed to remove the PID file {}: {}", file.orElseThrow(), FileFailure.reason(failed));
            return false;
        }
    }
}
