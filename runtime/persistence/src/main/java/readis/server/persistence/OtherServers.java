package readis.server.persistence;

import java.nio.file.Path;
import java.util.Optional;
import readis.persistence.aof.AppendOnlyLog;

/// What the records and fingerprints show about other servers in this folder, even those that have exited and hold no
/// claim. It has no state and writes nothing; [SnapshotClaim] and [StartChecks] act on its answers.
///
/// An AOF *continues* a snapshot if it has that snapshot's data and perhaps later writes. Replacing the snapshot would void
/// the record that says so, and a start could then pass over those writes.
record OtherServers(OrderStore store, AppendOnlyLog aof) {

    /// Whether another program has written `file` since this server loaded or saved it, or found it missing.
    boolean wasReplaced(Path file) {
        return file.equals(store.snapshot()) && store.hasSnapshotChanged();
    }

    /// Whether the AOF continues `file` and is another server's: that one holds it, or has changed the record in this run.
    boolean isPairedWithForeignAof(Path file) {
        Optional<OrderRecord> stored = store.recordOf(file).filter(OrderRecord::isContinuedByAof);
        return stored.isPresent()
                && (aof.isWrittenByAnother() || (file.equals(store.snapshot()) && !stored.equals(store.known())));
    }

    /// Whether an AOF with another `appendfilename` continues `file`. Its server would take a new `file` for a restore.
    boolean isPairedWithOtherAofName(Path file) {
        return store.recordsOfOtherAofs(file).anyMatch(stored -> stored.isContinuedByAof() && store.isAboutSnapshot(stored));
    }

    /// Whether the AOF continues the snapshot `other`, and this server's snapshot is neither continued nor a copy of it.
    boolean aofContinuesOnly(Path other) {
        return store.known().filter(OrderRecord::isContinuedByAof).isEmpty() && store.recordOf(other)
                .filter(stored -> stored.isContinuedByAof() && !store.isAboutSnapshot(stored)).isPresent();
    }
}
