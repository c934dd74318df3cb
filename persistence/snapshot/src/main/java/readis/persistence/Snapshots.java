package readis.persistence;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;

/// Writes snapshots of the keyspace: of all that there is at the moment of [#begin], whatever is changed while it is being
/// written. One at a time.
public interface Snapshots {

    /// Whether one is being written.
    boolean isRunning();

    /// Whether it goes to replicas, and into no file.
    default boolean isTransfer() {
        return false;
    }

    /// Writes one that takes the place of `file` when it is complete and synced. Then, or when it has failed, `done` hears
    /// so on the command thread, perhaps before this returns.
    void begin(SnapshotFormat format, Path file, Consumer<Optional<IOException>> done);

    /// The same, but returns when the file is in its place; nobody is served meanwhile.
    void writeNow(SnapshotFormat format, Path file) throws IOException;

    /// Ends the one that is being written: nobody wants it any more, and nobody hears of it.
    void cancel();
}
