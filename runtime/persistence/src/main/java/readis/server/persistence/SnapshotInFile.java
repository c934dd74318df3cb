package readis.server.persistence;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import readis.persistence.Background;
import readis.persistence.Disk;
import readis.persistence.FileReplacement;

/// Stores the master's snapshot in a temporary file, then fsyncs it and renames it over the replica's RDB file.
///
/// Owned by the command thread.
final class SnapshotInFile implements ReceivedSnapshot {

    private final Background background;
    private final Runnable stopWriting;
    private final Consumer<Optional<IOException>> done;
    private Optional<FileReplacement> replacement = Optional.empty();
    private Optional<IOException> failure = Optional.empty();
    private boolean isDiscarded;

    /// @param stopWriting runs just before the rename, to cancel a save that would overwrite the file
    /// @param done receives the result once the file is durable; not called after [#discard]
    SnapshotInFile(Disk disk, Background background, Path file, Runnable stopWriting,
            Consumer<Optional<IOException>> done) {
        this.background = background;
        this.stopWriting = stopWriting;
        this.done = done;
        attempt(() -> replacement = Optional.of(new FileReplacement(disk, file)));
    }

    /// Keeps the first failure, which [#complete] reports.
    private void attempt(Background.Work work) {
        failure = failure.or(() -> Background.failureOf(work));
    }

    @Override
    public void write(ByteBuffer bytes) {
        attempt(() -> replacement.orElseThrow().output().writeAll(bytes));
    }

    @Override
    public void complete() {
        if (failure.isPresent()) {
            discard();
            done.accept(failure);
            return;
        }
        background.run(() -> replacement.orElseThrow().output().sync(), unsynced -> {
            if (isDiscarded) {
                return;
            }
            Optional<IOException> problem = unsynced.or(this::install);
            discard();
            done.accept(problem);
        });
    }

    private Optional<IOException> install() {
        stopWriting.run();
        return Background.failureOf(replacement.orElseThrow()::install);
    }

    /// Deletes the temporary file unless it has been renamed.
    @Override
    public void discard() {
        isDiscarded = true;
        background.run(() -> {
            if (replacement.isPresent()) {
                replacement.get().close();
            }
        }, _ -> { });
    }
}
