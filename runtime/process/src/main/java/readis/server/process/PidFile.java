package readis.server.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import readis.persistence.FileFailure;

/// The file that holds the id of the server's process for as long as it runs: `pidfile`.
public final class PidFile {

    private static final Log LOG = Log.of(PidFile.class);

    private final Optional<Path> file;

    /// @param folder where relative paths begin
    /// @param path where it is to be; empty for no file at all
    public PidFile(Path folder, String path) {
        file = Optional.of(path).filter(named -> !named.isEmpty()).map(named -> folder.resolve(named).toAbsolutePath());
    }

    /// Writes it. A server without it is better than none, so a failure is only logged.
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

    /// Removes it without a word: the reason of a failure stays the last line of the log. True when it was there.
    public boolean delete() {
        try {
            return file.isPresent() && Files.deleteIfExists(file.get());
        } catch (IOException failed) {
            LOG.warning("Failed to remove the PID file {}: {}", file.orElseThrow(), FileFailure.reason(failed));
            return false;
        }
    }
}
