package readis.server.persistence;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import readis.persistence.Background;
import readis.persistence.Disk;
import readis.persistence.Notices;
import readis.persistence.aof.AofExtent;
import readis.persistence.aof.AppendOnlyLog;
import readis.persistence.snapshot.Saves;
import readis.server.persistence.OrderRecord.Order;
import readis.storage.Effects;

/// Keeps track of whether the snapshot or the AOF has the newer data, so that a start can refuse to load the older one.
/// Redis loads the one that `appendonly` names, and later overwrites the other.
///
/// The file that contains more of this run's [changes][Effects#changes] is the newer one:
///
/// | order | the files | a start is refused under |
/// |---|---|---|
/// | `AOF_NEWER` | The AOF has logged writes that the snapshot lacks. | `appendonly no` |
/// | `SNAPSHOT_NEWER` | The snapshot has writes that the AOF lacks. | `appendonly yes` |
/// | `LOGGING` | They had the same data, and the AOF was on. | `appendonly no`, if the AOF has grown since |
/// | `NEITHER` | They have the same data, or their order is unknown. | neither setting |
///
/// The order is stored as an [OrderRecord] beside the AOF's manifest: at the start, after a save, a full sync or a rewrite,
/// and when the AOF is closed. These invariants hold:
///
/// 1. **A record counts only while it matches both files.** So a torn or outdated one refuses nothing.
/// 2. **Each `dbfilename` has a record of its own,** so that a server with another snapshot erases nothing.
/// 3. **Only logging makes the AOF newer.** A rewrite while the AOF is off only lets it catch up with the snapshot.
/// 4. **Data that replaces the data set counts as a change:** a full sync, or a restored backup that a master has loaded. So
///    the snapshot is newer once it has been saved with that data, and not before.
/// 5. **A server writes no record about an AOF that it has seen another server write.**
///
/// Owned by the command thread.
final class FileOrder {

    /// More than a record has, and enough for a snapshot's header, which contains the time of the save.
    private static final int SAMPLE_BYTES = 256;
    private static final String SUFFIX = ".order";
    /// The fingerprint of a snapshot that does not exist.
    private static final String NO_FILE = "none";

    /// Holds the snapshot and the records.
    private final Disk disk;
    /// Counts the changes of this run.
    private final Effects effects;
    /// Reports how far the AOF reaches.
    private final AppendOnlyLog aof;
    /// Names the snapshot, and reports each save.
    private final Saves saves;
    /// Gets a warning if a record cannot be written.
    private final Notices notices;
    /// What the record proved before this run.
    private Order atStart = Order.NEITHER;
    /// Whether the record was about another snapshot than the one that this run found.
    private boolean isRestored;
    /// How many changes the snapshot contains. A file that lacked earlier writes at the start has one less.
    private long changesInSnapshot;
    /// How many changes the AOF contained when it was last rewritten or closed, or at the last save while it was on.
    private long changesInAof;
    /// Like `changesInAof`, but a rewrite while the AOF is off does not count.
    private long changesLogged;
    /// The count when loading ended, which tells whether this run has logged anything.
    private long changesAtStart;
    /// Whether the AOF is on. It stays true while a full sync interrupts the AOF, and is false until the first base exists.
    private boolean isLogging;
    /// Whether the AOF has been seen to belong to another server. It then says nothing about this server's snapshot.
    private boolean isForeign;
    /// That of `snapshot` when it was last loaded or saved, so that a file from elsewhere does not match the record. Empty
    /// if it could not be read.
    private Optional<String> fingerprint = Optional.empty();
    /// The file that was last loaded or saved. CONFIG SET may have named another one since.
    private Path snapshot;
    /// The AOF as of the last record.
    private Optional<AofExtent> recorded = Optional.empty();
    /// The record of `snapshot` as this server last read or wrote it. Any other is the work of another server.
    private Optional<OrderRecord> known = Optional.empty();

    FileOrder(Disk disk, Effects effects, AppendOnlyLog aof, Saves saves, Notices notices) {
        this.disk = disk;
        this.effects = effects;
        this.aof = aof;
        this.saves = saves;
        this.notices = notices;
        snapshot = saves.file();
    }

    /// Reads the record, before the files are loaded.
    Order check() {
        noteSnapshot();
        atStart = Order.NEITHER;
        isRestored = false;
        known = read(recordFile(snapshot));
        try {
            Optional<AofExtent> extent = ownAof();
            if (extent.isPresent() && fingerprint.isPresent()) {
                // Earlier versions kept one record, whose name has no `dbfilename`. After a downgrade, it is current.
                List<OrderRecord> records = Stream.concat(known.stream(), read(besideManifest(SUFFIX)).stream()).toList();
                String current = fingerprint.get();
                atStart = records.stream().map(stored -> stored.orderOf(extent.get(), current))
                        .filter(found -> found != Order.NEITHER).findFirst().orElse(Order.NEITHER);
                isRestored = !aof.isWanted() && !current.equals(NO_FILE) && !records.isEmpty()
                        && records.stream().noneMatch(stored -> stored.snapshot().equals(current));
            }
        } catch (IOException | UncheckedIOException _) {
            // That is no evidence. If the start needs the file, loading reports the error.
        }
        return atStart;
    }

    /// To be called when the snapshot is loaded or has been written.
    void noteSnapshot() {
        snapshot = saves.file();
        fingerprint = readFingerprint();
    }

    /// Whether `file` is no longer the snapshot that this server loaded or saved.
    boolean wasReplacedByAnother(Path file) {
        return file.equals(snapshot) && fingerprint.isPresent()
                && readFingerprint().filter(now -> !now.equals(NO_FILE) && !now.equals(fingerprint.get())).isPresent();
    }

    /// Whether another server logs to the AOF, or has done so during this run, and `file` is its snapshot. Replacing `file`
    /// would void its record.
    boolean isPairedWithForeignAof(Path file) {
        Optional<OrderRecord> stored = read(recordFile(file)).filter(OrderRecord::isContinuedByAof);
        return stored.isPresent() && (aof.isWrittenByAnother() || file.equals(snapshot) && !stored.equals(known));
    }

    /// Whether an AOF with another `appendfilename` continues `file`. Its server would take a new `file` for a restore.
    boolean isPairedWithOtherAofName(Path file) {
        String names = ".*" + Pattern.quote(".manifest." + file.getFileName() + SUFFIX);
        return filesBeside(aof.manifestFile(), names).stream().filter(other -> !other.equals(recordFile(file)))
                .flatMap(other -> read(other).stream())
                .anyMatch(stored -> stored.isContinuedByAof() && fingerprint.equals(Optional.of(stored.snapshot())));
    }

    /// Whether the AOF continues the snapshot `other`, and this server's snapshot is neither continued nor a copy of it.
    boolean aofContinuesOnly(Path other) {
        return known.filter(OrderRecord::isContinuedByAof).isEmpty() && read(recordFile(other))
                .filter(stored -> stored.isContinuedByAof() && !fingerprint.equals(Optional.of(stored.snapshot())))
                .isPresent();
    }

    /// Whether [#check] has found the AOF newer.
    boolean wasAofNewer() {
        return atStart == Order.AOF_NEWER;
    }

    /// Starts to follow both files. To be called when the data is loaded and the AOF is open.
    ///
    /// @param beforeLogging runs before the first record of an AOF that is turned on later; it may change `dbfilename`
    void begin(boolean isReplica, Runnable beforeLogging) {
        changesAtStart = effects.changes();
        changesInSnapshot = changesAtStart - (atStart == Order.AOF_NEWER ? 1 : 0);
        changesLogged = changesAtStart - (atStart == Order.SNAPSHOT_NEWER ? 1 : 0);
        changesInAof = changesLogged;
        if (isRestored && !isReplica) {
            // The old record stays until a save, so that a start after a crash sees the restore too.
            dataReplaced(false);
        } else {
            aofContains(changesLogged);
        }
        aof.onComplete(changes -> {
            if (aof.isWanted() && !isLogging) {
                beforeLogging.run();
            }
            aofContains(changes);
        });
        saves.onSaved(this::snapshotContains);
    }

    /// [Effects] does not count a new data set, so each file is taken to lack one more change.
    ///
    /// @param isSaved whether the new data is in the snapshot already
    void dataReplaced(boolean isSaved) {
        changesInSnapshot--;
        changesInAof--;
        changesLogged--;
        if (isSaved) {
            snapshotContains(effects.changes());
        }
    }

    /// To be called when the server leaves its snapshot to another one, whose start this AOF must not refuse.
    void leaveSnapshot() {
        Path left = snapshot;
        noteSnapshot();
        if (isLogging) {
            Background.failureOf(() -> disk.delete(recordFile(left))).ifPresent(this::warn);
            write(false);
        }
    }

    private void warn(Exception failed) {
        notices.warning("Can't record whether the snapshot or the AOF is newer: " + failed.getMessage());
    }

    private void aofContains(long changes) {
        changesInAof = changes;
        if (aof.isInUse()) {
            changesLogged = changes;
        }
        boolean wasLogging = isLogging;
        isLogging = aof.isWanted();
        write(wasLogging && isLogging);
    }

    private void snapshotContains(long changes) {
        changesInSnapshot = changes;
        noteSnapshot();
        isLogging &= aof.isWanted();
        if (isLogging) {
            changesInAof = effects.changes();
            changesLogged = changesInAof;
        }
        write(false);
    }

    private Order order() {
        if (changesLogged > changesInSnapshot) {
            return Order.AOF_NEWER;
        }
        if (changesInSnapshot > changesInAof) {
            return Order.SNAPSHOT_NEWER;
        }
        return isLogging ? Order.LOGGING : Order.NEITHER;
    }

    /// @param isSameLog whether the AOF continues the one of the last record, even if it has a new base
    private void write(boolean isSameLog) {
        try {
            Optional<AofExtent> extent = ownAof();
            if (extent.isPresent() && fingerprint.isPresent()) {
                if (isSameLog && recorded.isPresent() && recorded.get().base() != extent.get().base()) {
                    carryRecords(recorded.get(), extent.get());
                }
                recorded = extent;
                known = Optional.of(store(recordFile(snapshot), order(), extent.get(), fingerprint.get()));
            }
        } catch (IOException | UncheckedIOException failed) {
            warn(failed);
        }
    }

    /// After a rewrite, the records of other snapshots must name the new base to stay valid.
    private void carryRecords(AofExtent before, AofExtent after) throws IOException {
        String names = Pattern.quote(aof.manifestFile().getFileName().toString()) + "(\\..*)?" + Pattern.quote(SUFFIX);
        for (Path file : filesBeside(aof.manifestFile(), names)) {
            Optional<OrderRecord> stored = file.equals(recordFile(snapshot)) ? Optional.empty() : read(file);
            if (stored.isPresent() && stored.get().isContinuedByAof() && stored.get().base() == before.base()) {
                String other = stored.get().snapshot();
                boolean isBehind = changesLogged > changesAtStart || stored.get().orderOf(before, other) == Order.AOF_NEWER;
                store(file, isBehind ? Order.AOF_NEWER : Order.LOGGING, after, other);
            }
        }
    }

    /// There is no fsync, which would stall clients: a record that is torn or outdated only fails to match the files.
    private OrderRecord store(Path file, Order order, AofExtent extent, String snapshotFingerprint) throws IOException {
        OrderRecord stored = new OrderRecord(order, extent.base(), extent.bytes(), snapshotFingerprint);
        try (Disk.Output output = disk.create(file)) {
            output.writeAll(ByteBuffer.wrap(stored.text().getBytes(StandardCharsets.US_ASCII)));
        }
        return stored;
    }

    private Optional<OrderRecord> read(Path file) {
        try (InputStream input = disk.exists(file) ? disk.read(file) : InputStream.nullInputStream()) {
            return OrderRecord.parse(new String(input.readNBytes(SAMPLE_BYTES), StandardCharsets.US_ASCII));
        } catch (IOException | UncheckedIOException unreadable) {
            return Optional.empty();
        }
    }

    /// The files in the folder of `file` whose names match the regular expression; none if the folder cannot be listed.
    List<Path> filesBeside(Path file, String names) {
        try {
            return disk.list(file.getParent()).stream().filter(name -> name.matches(names)).map(file::resolveSibling)
                    .toList();
        } catch (IOException | UncheckedIOException unlisted) {
            return List.of();
        }
    }

    private Optional<AofExtent> ownAof() throws IOException {
        isForeign = !aof.isWanted() && (isForeign || aof.isWrittenByAnother());
        return isForeign ? Optional.empty() : aof.extent();
    }

    private Path recordFile(Path snapshotFile) {
        return besideManifest("." + snapshotFile.getFileName() + SUFFIX);
    }

    private Path besideManifest(String suffix) {
        return aof.manifestFile().resolveSibling(aof.manifestFile().getFileName() + suffix);
    }

    /// A checksum of the snapshot's header and of its end, which contains the checksum of the whole file.
    private Optional<String> readFingerprint() {
        try {
            if (!saves.hasFileName() || !disk.exists(snapshot)) {
                return Optional.of(NO_FILE);
            }
            CRC32 checksum = new CRC32();
            try (InputStream input = disk.read(snapshot)) {
                checksum.update(input.readNBytes(SAMPLE_BYTES));
                input.skipNBytes(Math.max(0, disk.size(snapshot) - 2 * SAMPLE_BYTES));
                checksum.update(input.readNBytes(SAMPLE_BYTES));
            }
            return Optional.of(Long.toHexString(checksum.getValue()));
        } catch (IOException | UncheckedIOException unreadable) {
            return Optional.empty();
        }
    }
}
