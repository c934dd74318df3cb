package readis.server.persistence;

import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.Consumer;
import readis.persistence.rdb.IncomingSnapshot;

/// Parses the master's snapshot as it arrives (`repl-diskless-load`). The old data set stays until the new one is complete.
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
    /// @param hold stops or resumes reading from the master
    /// @param stopWriting runs just before the old data set is replaced
    /// @param done receives the result: empty, or the reason for the failure
    StreamedSnapshot(DatasetLoader loader, boolean isServing, Consumer<Boolean> hold, Runnable stopWriting,
            Consumer<Optional<String>> done) {
        this.loader = loader;
        this.isServing = isServing;
        this.stopWriting = stopWriting;
        this.done = done;
        bytes = new IncomingSnapshot(hold);
    }

    /// Loading starts with the first bytes, because the master may take long to send any.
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
