package readis.persistence.snapshot;

import java.io.IOException;
import java.util.function.Consumer;
import readis.persistence.Sink;

/// Where a snapshot goes, chunk by chunk, while it is being written: a file, or the replicas that wait for it.
///
/// All methods are called on the command thread.
public interface SnapshotTarget {

    /// The first chunk will come soon.
    ///
    /// @param failed is called, possibly later, with the reason if the target fails
    void begin(Consumer<IOException> failed);

    /// Whether the target can accept another chunk. This backpressure keeps memory bounded with a slow target.
    boolean isReady();

    /// Takes ownership of the next chunk.
    void write(Sink chunk);

    /// Called after the last chunk.
    ///
    /// @param done is called, possibly later, when the target has all chunks
    void complete(Runnable done);

    /// Commits the snapshot. Never called for an aborted one.
    void install() throws IOException;

    /// Releases the target, whether or not the snapshot was [installed][#install()].
    void close();
}
