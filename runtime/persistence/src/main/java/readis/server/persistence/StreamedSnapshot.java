package readis.server.persistence;

import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.Consumer;
import readis.persistence.rdb.IncomingSnapshot;

/// The snapshot of its master for a replica that reads it while it comes, without its disk (`repl-diskless-load`). The old
/// data set stays until the new one is complete.
///
/// Owned by the command thread.
final class StreamedSnapshot implements ReceivedSnapshot {

    private final DatasetLoader loader;
    private final boolean isServing;
    private final IncomingSnapshot bytes;
    private final Runnable stopWriting;
    private final Consumer<Optional<String>> done;
    private boolean isBegun;

    /// @param isServing whether clients are served from the old data set meanwhile
    /// @param hold is told whether the master has to wait
    /// @param stopWriting ends what is being written of the old data set
    /// @param done is told when the data set is replaced, or why it cannot be
    StreamedSnapshot(DatasetLoader loader, boolean isServing, Consumer<Boolean> hold, Runnable stopWriting,
            Consumer<Optional<String>> done) {
        this.loader = loader;
        this.isServing = isServing;
        this.stopWriting = stopWriting;
        this.done = done;
        bytes = new IncomingSnapshot(hold);
    }

    /// The first bytes begin the loading: a master may need long before it sends any.
    @Override
    public void write(ByteBuffer piece) {
        bytes.write(piece);
        if (!isBegun) {
            isBegun = true;
            loader.receive(bytes, isServing, stopWriting, done);
        }
    }

    @Override
    public void complete() {
        bytes.complete();
    }

    @Override
    public void discard() {
        if (isBegun) {
            loader.abandon();
        }
    }
}
