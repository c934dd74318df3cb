package readis.server.persistence;

import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import java.util.function.Consumer;
import readis.persistence.Background;
import readis.persistence.Disk;
import readis.persistence.FunctionLibraries;
import readis.persistence.Persistence;
import readis.persistence.Sink;
import readis.persistence.SnapshotFormat;
import readis.persistence.aof.AppendOnlyLog;
import readis.persistence.snapshot.ForklessSnapshots;
import readis.persistence.snapshot.Saves;
import readis.persistence.snapshot.SnapshotTarget;
import readis.replication.TransferSettings;
import readis.storage.Effects;

/// What replication does with files and snapshots: a master writes its data set for replicas, and a replica replaces its
/// own by it.
///
/// Owned by the command thread.
///
/// @param loader reads the master's snapshot
public record ReplicationFiles(Disk disk, Background background, Persistence persistence, Effects effects, Saves saves,
        AppendOnlyLog aof, ForklessSnapshots snapshots, DatasetLoader loader) {

    /// Whether a snapshot can begin now: it must show a moment between two commands.
    public boolean canSnapshot() {
        return !snapshots.isRunning() && !effects.isInside() && !loader.isLoading();
    }

    /// Why no snapshot can be written, if `rdb-save-version` cannot represent the data.
    public Optional<String> snapshotObstacle() {
        try {
            persistence.snapshot(false);
            return Optional.empty();
        } catch (UnsupportedOperationException tooOld) {
            return Optional.of(tooOld.getMessage());
        }
    }

    /// Begins a snapshot that goes to replicas, and into no file.
    public void beginDirect(SnapshotTarget target) {
        snapshots.begin(persistence.snapshot(false), target, _ -> { });
    }

    /// Writes a snapshot without any key.
    public void writeEmpty(SnapshotTarget target, boolean hasFunctions) {
        SnapshotFormat format = hasFunctions ? persistence.snapshot(false)
                : persistence.snapshot(false, FunctionLibraries.NONE);
        Sink sink = new Sink();
        format.begin(sink);
        format.end(sink);
        target.write(sink);
        target.complete(() -> { });
    }

    /// No replica is left that wants the snapshot. A file is completed all the same when the server saves by itself.
    public void cancel(boolean isDirect) {
        if (isDirect) {
            snapshots.cancel();
        } else if (!saves.hasPoints()) {
            saves.cancel();
        }
    }

    /// Begins to save as BGSAVE does. False when that is impossible; otherwise `done` is told what has come of it.
    public boolean save(Consumer<Optional<IOException>> done) {
        return saves.begin(done);
    }

    /// How many bytes the saved snapshot has.
    public long savedSize() throws IOException {
        return disk.size(saves.file());
    }

    /// The bytes of the saved snapshot.
    public InputStream readSaved() throws IOException {
        return disk.read(saves.file());
    }

    /// Deletes the saved snapshot when this server keeps no files for itself.
    public void deleteUnlessPersistent() {
        if (!saves.hasPoints() && !aof.isWanted()) {
            background.run(() -> disk.delete(saves.file()), _ -> { });
        }
    }

    /// A place for the snapshot that the master is about to send.
    ///
    /// @param settings say whether it may be read while it comes, without the disk
    /// @param isSameHistory whether the data set at hand is an earlier state of the master's: then clients may be served
    ///     from it meanwhile
    /// @param hold is told whether the master has to wait
    /// @param discarding runs just before the old data set is deleted; until then the snapshot can be discarded instead
    /// @param done is told when the snapshot is the data set, or why it cannot be
    public ReceivedSnapshot receive(TransferSettings settings, boolean isSameHistory, Consumer<Boolean> hold,
            Runnable discarding, Consumer<Optional<String>> done) {
        Runnable beforeInstall = () -> {
            discarding.run();
            stopWriting();
        };
        if (settings.isDiskless(loader.isEmpty())) {
            return new StreamedSnapshot(loader, settings.servesMeanwhile() && isSameHistory, hold, beforeInstall, done);
        }
        return new SnapshotInFile(disk, background, saves.file(), beforeInstall, failure -> load(failure, done));
    }

    /// @deprecated use the overload that reports when the old data set is deleted
    @Deprecated
    public ReceivedSnapshot receive(TransferSettings settings, boolean isSameHistory, Consumer<Boolean> hold,
            Consumer<Optional<String>> done) {
        return receive(settings, isSameHistory, hold, () -> { }, done);
    }

    /// From now on the data set is another one: what is being written of the old one is of no use. The AOF begins anew when
    /// there is a new data set, or when this server becomes a master.
    private void stopWriting() {
        saves.cancel();
        snapshots.cancel();
        aof.close();
    }

    private void load(Optional<IOException> failure, Consumer<Optional<String>> done) {
        if (failure.isPresent()) {
            done.accept(failure.map(failed ->
                    "Failed trying to store the MASTER synchronization DB: " + failed.getMessage()));
            return;
        }
        loader.replace(saves.file(), problem -> {
            if (problem.isEmpty()) {
                saves.isSaved();
            }
            done.accept(problem);
        });
    }
}
