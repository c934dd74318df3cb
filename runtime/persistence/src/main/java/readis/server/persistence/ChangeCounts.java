package readis.server.persistence;

import readis.server.persistence.OrderRecord.Order;

/// Decides whether the snapshot or the AOF is newer, by counting the changes that each contains. It needs no disk.
///
/// Both files hold a prefix of one sequence of changes, so the one with the higher count has all that the other has. The
/// arguments are values of [readis.storage.Effects#changes], which never decreases. These invariants hold:
///
/// 1. **Only logging makes the AOF newer.** A rewrite while the AOF is off only lets it catch up with the snapshot.
/// 2. **A new data set counts as a change.** So the snapshot is newer once it has been saved with that data, and not before.
///
/// Owned by the command thread.
final class ChangeCounts {

    /// The count of a file that lacks an unknown number of changes from an earlier run. It is below every other count.
    private static final long LACKS_EARLIER_CHANGES = Long.MIN_VALUE;

    /// How often the data set has been replaced. `Effects` does not count that, so it is added to each new count.
    private long replacements;
    private long inSnapshot;
    /// The AOF's count when it was last rewritten or closed, or at the last save while it was on.
    private long inAof;
    /// Like `inAof`, but a rewrite while the AOF is off does not count.
    private long logged;
    /// Whether the AOF is on. It stays true while a full sync interrupts the AOF, and is false until the first base exists.
    private boolean isLogging;

    /// @param changes the count when loading ended
    /// @param found the order in which the last run left the files
    ChangeCounts(long changes, Order found, boolean isLogging) {
        inSnapshot = found == Order.AOF_NEWER ? LACKS_EARLIER_CHANGES : changes;
        inAof = found == Order.SNAPSHOT_NEWER ? LACKS_EARLIER_CHANGES : changes;
        logged = inAof;
        this.isLogging = isLogging;
    }

    /// A full sync or a restored backup has brought data that neither file has.
    void dataReplaced() {
        replacements++;
    }

    /// The AOF has been rewritten or closed, and contains `changes`.
    ///
    /// @param isInUse false for a rewrite while the AOF is off
    /// @param isWanted the setting `appendonly`
    void aofCompleted(long changes, boolean isInUse, boolean isWanted) {
        inAof = changes + replacements;
        if (isInUse) {
            logged = inAof;
        }
        isLogging = isWanted;
    }

    /// A snapshot with `changes` has been saved. An AOF that is on has also logged those that came during the save.
    void snapshotSaved(long changes, long changesNow, boolean isAofWanted) {
        inSnapshot = changes + replacements;
        isLogging &= isAofWanted;
        if (isLogging) {
            inAof = changesNow + replacements;
            logged = inAof;
        }
    }

    boolean isLogging() {
        return isLogging;
    }

    Order order() {
        if (logged > inSnapshot) {
            return Order.AOF_NEWER;
        }
        if (inSnapshot > inAof) {
            return Order.SNAPSHOT_NEWER;
        }
        return isLogging ? Order.LOGGING : Order.NEITHER;
    }
}
