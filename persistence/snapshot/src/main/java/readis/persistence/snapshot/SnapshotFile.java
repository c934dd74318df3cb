package readis.persistence.snapshot;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import readis.persistence.Background;
import readis.persistence.Disk;
import readis.persistence.FileReplacement;
import readis.persistence.Sink;

/// A file into which a snapshot is written, by a thread in the background.
///
/// Owned by the command thread, except for the work that it hands to the background thread.
final class SnapshotFile implements SnapshotTarget {

    private static final int MAX_BYTES_IN_FLIGHT = 8 << 20;
    /// Keeps each fsync short, because an fsync of the AOF may have to wait for it.
    private static final int MAX_UNSYNCED = 4 << 20;

    private final Disk disk;
    private final Background background;
    private final Path file;
    private Consumer<IOException> failed = _ -> { };
    private Optional<FileReplacement> replacement = Optional.empty();
    private long unsynced;
    private long underway;

    SnapshotFile(Disk disk, Background background, Path file) {
        this.disk = disk;
        this.background = background;
        this.file = file;
    }

    @Override
    public void begin(Consumer<IOException> whenFailed) {
        failed = whenFailed;
        background.run(() -> replacement = Optional.of(new FileReplacement(disk, file)),
                failure -> failure.ifPresent(failed));
    }

    /// Chunks may be queued before the command thread learns that the file could not be created.
    private Disk.Output output() throws IOException {
        return replacement.orElseThrow(() -> new IOException("the file could not be created")).output();
    }

    @Override
    public boolean isReady() {
        return underway < MAX_BYTES_IN_FLIGHT;
    }

    @Override
    public void write(Sink chunk) {
        ByteBuffer bytes = chunk.buffer();
        underway += bytes.limit();
        background.run(() -> write(bytes), failure -> {
            underway -= bytes.limit();
            failure.ifPresent(failed);
        });
    }

    private void write(ByteBuffer chunk) throws IOException {
        unsynced += chunk.remaining();
        output().writeAll(chunk);
        if (unsynced >= MAX_UNSYNCED) {
            output().sync();
            unsynced = 0;
        }
    }

    @Override
    public void complete(Runnable done) {
        background.run(() -> output().sync(), failure -> failure.ifPresentOrElse(failed, done));
    }

    @Override
    public void install() throws IOException {
        replacement.orElseThrow().install();
    }

    /// Deletes the file unless it was installed.
    @Override
    public void close() {
        background.run(() -> {
            if (replacement.isPresent()) {
                replacement.get().close();
            }
        }, _ -> { });
    }
}
