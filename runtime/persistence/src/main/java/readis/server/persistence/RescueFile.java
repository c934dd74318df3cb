package readis.server.persistence;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import readis.persistence.snapshot.Saves;
import readis.server.process.Log;

/// The snapshot that a master writes when a write has exhausted the heap halfway: `DBFILENAME.rescue`.
///
/// It has the acknowledged changes that would otherwise be lost. But it may also hold half a command, so it never replaces
/// the snapshot, and no start loads it unless the operator chooses it.
///
/// A restart loop must not fill the disk, so further exits write `.rescue.2` and then keep replacing `.rescue.3`. The first
/// file has the writes from before the first exit, and the third the latest.
///
/// Owned by the command thread.
public final class RescueFile {

    private static final Log LOG = Log.of(RescueFile.class);
    private static final Pattern NAME = Pattern.compile("(.+)\\.rescue(\\.\\d+)?");
    private static final int MAX_FILES = 3;

    private final ReplicationFiles files;

    public RescueFile(ReplicationFiles files) {
        this.files = files;
    }

    /// Writes one, if the server has save points, and changes that neither its snapshot nor an AOF has.
    public void writeIfNeeded() {
        Saves saves = files.saves();
        boolean hasAof = files.aof().isWanted() && !files.aof().isWritingFirst();
        if (!saves.hasPoints() || !saves.hasFileName() || saves.changes() == 0 || hasAof) {
            return;
        }
        try {
            files.snapshots().cancel(); // frees the old values that a background save holds
            Path file = nextName(saves.file());
            files.snapshots().writeNow(files.persistence().snapshot(false), file);
            describe(file, saves.file().getFileName().toString());
        } catch (IOException | RuntimeException failed) {
            LOG.warning("Could not write a rescue file: {}", failed.getMessage());
        }
    }

    private Path nextName(Path snapshot) {
        Path file = snapshot.resolveSibling(snapshot.getFileName() + ".rescue");
        for (int number = 2; number <= MAX_FILES && files.disk().exists(file); number++) {
            file = snapshot.resolveSibling(snapshot.getFileName() + ".rescue." + number);
        }
        return file;
    }

    /// Logs the rescue files in the server's folder, except one that it uses as its snapshot.
    public void report() {
        Path snapshot = files.saves().file();
        try {
            for (String name : files.disk().list(snapshot.getParent())) {
                Matcher rescue = NAME.matcher(name);
                if (rescue.matches() && !name.equals(snapshot.getFileName().toString())) {
                    describe(snapshot.resolveSibling(name), rescue.group(1));
                }
            }
        } catch (IOException | UncheckedIOException failed) {
            LOG.verbose("Looking for rescue files: {}", failed.getMessage());
        }
    }

    private static void describe(Path file, String snapshot) {
        LOG.warning("The rescue file {} has the data of a server that ran out of memory, perhaps with half of its last "
                + "command. To go back to that data, stop the server and rename the file to {}. Otherwise delete it.",
                file, snapshot);
    }
}
