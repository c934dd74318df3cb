package readis.server.persistence;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import readis.persistence.Background;
import readis.persistence.Disk;
import readis.persistence.FileReplacement;

/// The file into which a replica writes the snapshot of its master. It takes the place of the replica's own when it is
/// complete.
///
/// Owned by the command thread.
final class SnapshotInFile implements ReceivedSnapshot {

    private final Background background;
    private final Runnable stopWriting;
    private final Consumer<Optional<IOException>> done;
    private Optional<FileReplacement> replacement = Optional.empty();
    private Optional<IOException> failure = Optional.empty();
    private boolean isDiscarded;

    /// @param stopWriting is called just before the file takes its name: it ends a snapshot that would take the same
    /// @param done is told when the file has its name and is safe on the disk, or why that has failed
    SnapshotInFile(Disk disk, Background background, Path file, Runnable stopWriting,
            Consumer<Optional<IOException>> done) {
        this.background = background;
        this.stopWriting = stopWriting;
        this.done = done;
        attempt(() -> replacement = Optional.of(new FileReplacement(disk, file)));
    }

    /// The first failure is told when all has come.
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

    /// Deletes the file unless it is in its place.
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
