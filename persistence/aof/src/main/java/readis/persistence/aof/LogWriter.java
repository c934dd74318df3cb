package readis.persistence.aof;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import readis.persistence.Background;
import readis.persistence.Disk;
import readis.persistence.Notices;
import readis.persistence.UnrecoverableException;
import readis.protocol.WireBuffer;

/// Writes the log's end to its file, and syncs it when `appendfsync` says (Redis: `flushAppendOnlyFile`).
///
/// - `always`: what is flushed is synced before [#flush] returns. The server flushes before it sends replies, so no client
///   ever hears of something that a crash could undo (law PER-20). One sync serves all who wait for their replies.
/// - `everysec`: once a second, in the background. While that goes on, writing could block, so it waits, but not for more
///   than two seconds: then the promise of about a second counts more.
/// - `no`: when the system likes.
///
/// A write that fails leaves the file as it was before and the bytes here, and is tried again; until then
/// [#failure()] has a reason. Under `always` there is nothing to try: replies are promised, so the server ends.
///
/// Differs from Redis in: a sync that has failed is tried again after a second. Redis waits for the next write, which it
/// refuses.
///
/// Owned by the command thread.
final class LogWriter {

    private static final long SECOND_MS = 1000;
    private static final long PATIENCE_MS = 2000;
    private static final long SILENCE_MS = 30_000;
    /// Up to this size the chunks are joined for one system call, so that a killed process rarely leaves half a command.
    private static final int LARGEST_SINGLE_WRITE = 1 << 20;

    private final AofSettings settings;
    private final InstantSource clock;
    private final Background background;
    private final Notices notices;
    private final BooleanSupplier snapshotRuns;
    private final WireBuffer buffer = new WireBuffer();
    private Optional<Disk.Output> file = Optional.empty();
    private long written;
    private long synced;
    private long lastSync;
    private boolean syncing;
    private boolean postponed;
    private long postponedSince;
    private long delayedSyncs;
    private Optional<String> writeFailure = Optional.empty();
    private Optional<String> syncFailure = Optional.empty();
    private long lastComplaint = -SILENCE_MS;
    private LongSupplier place = () -> 0;
    private long safePlace;
    private int unsafe;
    private int epoch;

    /// @param snapshotRuns whether a snapshot is being written
    LogWriter(AofSettings settings, InstantSource clock, Background background, Notices notices,
            BooleanSupplier snapshotRuns) {
        this.settings = settings;
        this.clock = clock;
        this.background = background;
        this.notices = notices;
        this.snapshotRuns = snapshotRuns;
    }

    /// What is to be written next.
    WireBuffer buffer() {
        return buffer;
    }

    /// How many bytes the current file has.
    long written() {
        return written;
    }

    /// From now on `counter` says how far the data set has come.
    void countBy(LongSupplier counter) {
        place = counter;
    }

    /// How far the data set had come when all of it was safe on the disk.
    long safePlace() {
        return safePlace;
    }

    boolean isSyncing() {
        return syncing;
    }

    /// How often a sync took so long that writing did not wait for it any more.
    long delayedSyncs() {
        return delayedSyncs;
    }

    /// Begins to count anew.
    void resetFigures() {
        delayedSyncs = 0;
    }

    /// Why nothing more may be promised, if so.
    Optional<String> failure() {
        return writeFailure.or(() -> syncFailure);
    }

    boolean hasWriteFailure() {
        return writeFailure.isPresent();
    }

    /// Whether the buffer waits for a sync that takes long.
    boolean isPostponed() {
        return postponed;
    }

    /// Syncs the current file on this thread, whatever `appendfsync` says.
    void syncNow() throws IOException {
        Optional<IOException> failure = Background.failureOf(file.orElseThrow()::sync);
        if (failure.isPresent()) {
            noteSync(failure.filter(_ -> settings.syncsEverySecond()));
            throw failure.get();
        }
    }

    /// From now on writes to `next`, which has `size` bytes that are safe. The file before is synced and closed; only under
    /// `everysec` has somebody counted on that sync.
    void writeTo(Disk.Output next, long size) {
        file.ifPresentOrElse(this::finish, () -> safePlace = place.getAsLong());
        file = Optional.of(next);
        written = size;
        synced = size;
        lastSync = clock.millis();
    }

    private void finish(Disk.Output old) {
        Consumer<Optional<IOException>> noteSafe = noteSafe();
        background.run(() -> {
            try (old) {
                old.sync();
            }
        }, failure -> {
            noteSafe.accept(failure);
            noteSync(failure.filter(_ -> settings.syncsEverySecond()));
        });
    }

    /// A sync begins: what is written by now is safe when it has succeeded, unless the data set is another one by then.
    private Consumer<Optional<IOException>> noteSafe() {
        long reached = place.getAsLong();
        int begun = epoch;
        unsafe++;
        return failure -> {
            if (begun == epoch) {
                unsafe--;
                safePlace = failure.isEmpty() ? Math.max(safePlace, reached) : safePlace;
            }
        };
    }

    /// Old troubles are over: there is a new beginning.
    void forgetFailures() {
        if (hasWriteFailure()) {
            notices.warning("AOF reopen, just ignore the last error.");
        }
        writeFailure = Optional.empty();
        syncFailure = Optional.empty();
    }

    /// Writes and syncs all that there is, and closes the file, after a sync that goes on in the background.
    void close() {
        if (file.isEmpty()) {
            return;
        }
        flush(true);
        Disk.Output last = file.get();
        Background.failureOf(last::sync).ifPresent(
                failed -> notices.warning("Fail to fsync the AOF file: " + failed.getMessage()));
        background.run(last::close, _ -> { });
        file = Optional.empty();
        buffer.clear();
        written = 0;
        synced = 0;
        postponed = false;
        unsafe = 0;
        epoch++;
    }

    /// Writes what there is, unless it had better wait.
    ///
    /// @param atOnce whether it must not wait
    /// @throws UnrecoverableException when under `always` something cannot be written or synced
    void flush(boolean atOnce) {
        if (file.isEmpty()) {
            return;
        }
        if (!buffer.isEmpty()) {
            if (!atOnce && mustWait() || !write(file.get())) {
                return;
            }
        } else if (!isSyncDue()) {
            noteNothingUnsafe();
            return;
        }
        if (!(settings.restingOnRewrite().value() && snapshotRuns.getAsBoolean())) {
            sync(file.get());
        }
    }

    /// What happens need not concern the file: a PING to replicas, for instance.
    private void noteNothingUnsafe() {
        if (synced == written && unsafe == 0 && syncFailure.isEmpty()) {
            safePlace = place.getAsLong();
        }
    }

    private boolean mustWait() {
        if (!settings.syncsEverySecond() || !syncing) {
            return false;
        }
        if (!postponed) {
            postponed = true;
            postponedSince = clock.millis();
        } else if (clock.millis() - postponedSince >= PATIENCE_MS) {
            delayedSyncs++;
            notices.notice("Asynchronous AOF fsync is taking too long (disk is busy?). Writing the AOF buffer without "
                    + "waiting for fsync to complete, this may slow down the server.");
            return false;
        }
        return true;
    }

    /// Writes the whole buffer; false when that failed, and will be tried again.
    private boolean write(Disk.Output output) {
        postponed = false;
        long size = buffer.length();
        List<ByteBuffer> chunks = size <= LARGEST_SINGLE_WRITE ? List.of(buffer.waiting()) : buffer.first(size);
        try {
            for (ByteBuffer chunk : chunks) {
                output.writeAll(chunk);
            }
        } catch (IOException failed) {
            recover(output, size - remaining(chunks), size, failed.getMessage());
            return false;
        } catch (OutOfMemoryError error) {
            takeBack(output, size - remaining(chunks), false);
            throw error;
        }
        if (hasWriteFailure()) {
            notices.warning("AOF write error looks solved. The server can write again.");
            writeFailure = Optional.empty();
        }
        buffer.skip(size);
        written += size;
        return true;
    }

    private static long remaining(List<ByteBuffer> chunks) {
        long remaining = 0;
        for (ByteBuffer chunk : chunks) {
            remaining += chunk.remaining();
        }
        return remaining;
    }

    /// What was written of a group that was not written whole is taken back.
    private void recover(Disk.Output output, long done, long size, String reason) {
        boolean tells = clock.millis() - lastComplaint >= SILENCE_MS;
        if (tells) {
            lastComplaint = clock.millis();
            notices.warning(done == 0 ? "Error writing to the AOF file: " + reason
                    : "Short write while writing to the AOF file: (nwritten=%s, expected=%s)".formatted(done, size));
        }
        takeBack(output, done, tells);
        if (settings.syncsAlways()) {
            throw hopeless("Can't recover from AOF write error when the AOF fsync policy is 'always'. Exiting...");
        }
        writeFailure = Optional.of(reason);
    }

    /// Cuts off the `done` bytes that were written; if they stay, they need not be written once more.
    private void takeBack(Disk.Output output, long done, boolean tells) {
        if (done == 0) {
            return;
        }
        try {
            output.truncate(written);
        } catch (IOException failed) {
            buffer.skip(done);
            written += done;
            if (tells) {
                notices.warning("Could not remove short write from the append-only file. The server may refuse to load "
                        + "the AOF the next time it starts. ftruncate: " + failed.getMessage());
            }
        }
    }

    private UnrecoverableException hopeless(String reason) {
        notices.warning(reason);
        return new UnrecoverableException(reason);
    }

    /// Whether something was written that nobody has asked to be synced, or the last sync has failed: until one succeeds
    /// nobody may write, so none would come of itself.
    private boolean isSyncDue() {
        boolean unsynced = synced != written;
        return settings.syncsAlways() && unsynced
                || settings.syncsEverySecond() && (unsynced || syncFailure.isPresent()) && isSecondOver() && !syncing;
    }

    void shiftLastSync(long millis) {
        lastSync += millis;
    }

    private boolean isSecondOver() {
        return clock.millis() - lastSync >= SECOND_MS;
    }

    private void sync(Disk.Output output) {
        if (settings.syncsAlways()) {
            try {
                output.sync();
            } catch (IOException failed) {
                throw hopeless("Can't persist AOF for fsync error when the AOF fsync policy is 'always': "
                        + failed.getMessage() + ". Exiting...");
            }
            synced = written;
            noteNothingUnsafe();
            lastSync = clock.millis();
        } else if (settings.syncsEverySecond() && isSecondOver()) {
            if (!syncing) {
                syncInBackground(output);
            }
            lastSync = clock.millis();
        }
    }

    private void syncInBackground(Disk.Output output) {
        syncing = true;
        synced = written;
        Consumer<Optional<IOException>> noteSafe = noteSafe();
        background.run(output::sync, failure -> {
            syncing = false;
            noteSafe.accept(failure);
            noteSync(failure);
        });
    }

    private void noteSync(Optional<IOException> failure) {
        if (failure.isPresent() && syncFailure.isEmpty()) {
            notices.warning("Fail to fsync the AOF file: " + failure.get().getMessage());
        }
        syncFailure = failure.map(IOException::getMessage);
    }
}
