package readis.server.persistence;

import java.io.IOException;
import java.nio.file.Path;
import readis.persistence.snapshot.Saves;
import readis.server.process.Log;

/// The snapshot that a master writes when a write has exhausted the heap halfway: `DBFILENAME.rescue`.
///
/// It has the acknowledged changes that would otherwise be lost. But it may also hold half a command, so it never replaces
/// the snapshot, and [RescueChoice] refuses a start until the operator has chosen. No offset of the replication stream
/// describes that data. So like every snapshot after an `OutOfMemoryError`, it has no replication ID.
///
/// Owned by the command thread.
public final class RescueFile {

    static final String SUFFIX = ".rescue";

    private static final Log LOG = Log.of(RescueFile.class);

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
            Path file = freeName(saves.file());
            files.snapshots().writeNow(files.persistence().snapshot(false), file);
            LOG.warning("The rescue file {} has the data, perhaps with half of the last command. The next start says "
                    + "how to use it.", file);
        } catch (IOException | RuntimeException failed) {
            LOG.warning("Could not write a rescue file: {}", failed.getMessage());
        }
    }

    /// A running server can meet an earlier rescue file, as after a CONFIG SET of `dbfilename`. The suffix is then repeated.
    private Path freeName(Path snapshot) {
        Path file = snapshot;
        do {
            file = file.resolveSibling(file.getFileName() + SUFFIX);
        } while (files.disk().exists(file));
        return file;
    }
}
