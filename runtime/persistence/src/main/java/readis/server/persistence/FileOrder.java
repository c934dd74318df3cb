package readis.server.persistence;

import java.nio.file.Path;
import readis.persistence.aof.AppendOnlyLog;
import readis.persistence.snapshot.Saves;
import readis.server.persistence.OrderRecord.Order;
import readis.server.persistence.OrderStore.Found;
import readis.storage.Effects;

/// Keeps track of whether the snapshot or the AOF has the newer data, so that a start can refuse to load the older one
/// (law SRV-52). Redis loads the one that `appendonly` names, and later overwrites the other.
///
/// | order | the files | a start is refused under |
/// |---|---|---|
/// | `AOF_NEWER` | The AOF has logged writes that the snapshot lacks. | `appendonly no` |
/// | `SNAPSHOT_NEWER` | The snapshot has writes that the AOF lacks. | `appendonly yes` |
/// | `LOGGING` | They had the same data, and the AOF was on. | `appendonly no`, if the AOF has grown since |
/// | `NEITHER` | They have the same data, or their order is unknown. | neither setting |
///
/// This class passes each event to [ChangeCounts], which decides the order, and has the [OrderStore] record the result: at
/// the start, after a save, a full sync or a rewrite, and when the AOF is closed.
///
/// Owned by the command thread.
final class FileOrder {

    private final OrderStore store;
    private final Effects effects;
    private final AppendOnlyLog aof;
    private final Saves saves;
    private Found atStart = Found.NOTHING;
    /// Until [#begin], nothing is known and nothing is logged.
    private ChangeCounts counts = new ChangeCounts(0, Order.NEITHER, false);

    FileOrder(OrderStore store, Effects effects, AppendOnlyLog aof, Saves saves) {
        this.store = store;
        this.effects = effects;
        this.aof = aof;
        this.saves = saves;
    }

    /// Reads the order from the disk. To be called before the files are loaded, and again if `dbfilename` then changes.
    Order check() {
        atStart = store.check();
        return atStart.order();
    }

    /// Whether [#check] has found the AOF newer.
    boolean wasAofNewer() {
        return atStart.order() == Order.AOF_NEWER;
    }

    /// Starts to follow both files. To be called when the data is loaded and the AOF is open.
    ///
    /// @param beforeLogging runs before the first record of an AOF that is turned on later; it may change `dbfilename`
    void begin(boolean isReplica, Runnable beforeLogging) {
        long changesAtStart = effects.changes();
        counts = new ChangeCounts(changesAtStart, atStart.order(), aof.isWanted());
        if (atStart.isRestored() && !isReplica) {
            // The old record stays until a save, so that a start after a crash sees the restore too.
            counts.dataReplaced();
        } else {
            store.write(counts.order());
        }
        aof.onComplete(changes -> {
            if (aof.isWanted() && !counts.isLogging()) {
                beforeLogging.run();
            }
            boolean isSameLog = counts.isLogging() && aof.isWanted();
            counts.aofCompleted(changes, aof.isInUse(), aof.isWanted());
            store.write(counts.order(), isSameLog, changes > changesAtStart);
        });
        saves.onSaved(this::snapshotSaved);
    }

    /// To be called after a full sync.
    ///
    /// @param isSaved whether the new data is in the snapshot already
    void dataReplaced(boolean isSaved) {
        counts.dataReplaced();
        if (isSaved) {
            snapshotSaved(effects.changes());
        }
    }

    /// To be called when the server leaves its snapshot to another one, whose start this AOF must not refuse.
    void leaveSnapshot() {
        Path left = store.snapshot();
        store.noteSnapshot();
        if (counts.isLogging()) {
            store.deleteRecordOf(left);
            store.write(counts.order());
        }
    }

    private void snapshotSaved(long changes) {
        counts.snapshotSaved(changes, effects.changes(), aof.isWanted());
        store.noteSnapshot();
        store.write(counts.order());
    }
}
