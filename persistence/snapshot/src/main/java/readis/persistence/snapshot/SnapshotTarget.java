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
    /// @param failed is told, perhaps later, why there is no use in going on
    void begin(Consumer<IOException> failed);

    /// Whether the next chunk may come. What is slower than the snapshot holds it up, so that nothing piles up in memory.
    boolean isReady();

    /// The next chunk, which belongs to the target from now on.
    void write(Sink chunk);

    /// That was the last chunk.
    ///
    /// @param done is told, perhaps later, that the target has all of it
    void complete(Runnable done);

    /// The snapshot counts from now on. One that was given up before never comes so far.
    void install() throws IOException;

    /// The end, whether the snapshot was [installed][#install()] or not.
    void close();
}
