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

/// Reads and writes the [records][OrderRecord] beside the AOF's manifest, such as `appendonly.aof.manifest.dump.rdb.order`.
/// A record names its snapshot by a *fingerprint*, a checksum of parts of the file. These invariants hold:
///
/// 1. **A record counts only while it matches both files.** So a torn or outdated one refuses nothing.
/// 2. **Each `dbfilename` has a record of its own,** so that a server with another snapshot erases nothing.
/// 3. **A server writes no record about an AOF that it has seen another server write.**
///
/// Owned by the command thread.
final class OrderStore {

    /// What the records prove at a start.
    ///
    /// @param isRestored whether the AOF is off, and there are records, but none about this snapshot: it has been put there
    record Found(Order order, boolean isRestored) {
        static final Found NOTHING = new Found(Order.NEITHER, false);
    }

    /// More than a record has, and enough for a snapshot's header, which contains the time of the save.
    private static final int SAMPLE_BYTES = 256;
    private static final String SUFFIX = ".order";
    /// The fingerprint of a snapshot that does not exist.
    private static final String NO_FILE = "none";

    private final Disk disk;
    private final AppendOnlyLog aof;
    private final Saves saves;
    private final Notices notices;
    /// The file that was last loaded or saved. CONFIG SET may have named another one since.
    private Path snapshot;
    /// That of `snapshot` when it was last loaded or saved, so that a file from elsewhere does not match the record. Empty
    /// if it could not be read.
    private Optional<String> fingerprint = Optional.empty();
    /// The record of `snapshot` as this server last read or wrote it. Any other is the work of another server.
    private Optional<OrderRecord> known = Optional.empty();
    /// The AOF as of the last record that this server wrote.
    private Optional<AofExtent> recorded = Optional.empty();
    /// Whether the AOF has been seen to belong to another server. It then says nothing about this server's snapshot.
    private boolean isForeign;

    OrderStore(Disk disk, AppendOnlyLog aof, Saves saves, Notices notices) {
        this.disk = disk;
        this.aof = aof;
        this.saves = saves;
        this.notices = notices;
        snapshot = saves.file();
    }

    /// Compares the records of the snapshot that `dbfilename` names with the files as they are now.
    Found check() {
        noteSnapshot();
        known = recordOf(snapshot);
        try {
            Optional<AofExtent> extent = ownAof();
            return extent.isPresent() && fingerprint.isPresent() ? compare(extent.get(), fingerprint.get()) : Found.NOTHING;
        } catch (IOException | UncheckedIOException _) {
            return Found.NOTHING; // If the start needs the file, loading reports the error.
        }
    }

    private Found compare(AofExtent extent, String current) {
        // Earlier versions kept one record, whose name has no `dbfilename`. After a downgrade, it is current.
        List<OrderRecord> records = Stream.concat(known.stream(), read(besideManifest(SUFFIX)).stream()).toList();
        Order order = records.stream().map(stored -> stored.orderOf(extent, current))
                .filter(found -> found != Order.NEITHER).findFirst().orElse(Order.NEITHER);
        return new Found(order, !aof.isWanted() && !current.equals(NO_FILE) && !records.isEmpty()
                && records.stream().noneMatch(this::isAboutSnapshot));
    }

    /// To be called when the snapshot is loaded or has been written.
    void noteSnapshot() {
        snapshot = saves.file();
        fingerprint = readFingerprint();
    }

    /// Records the order of this server's snapshot and its AOF, if it has one.
    void write(Order order) {
        write(order, false, false);
    }

    /// @param isSameLog whether the AOF continues the one of the last record, even if it has a new base
    /// @param hasLogged whether that AOF contains a change of this run
    void write(Order order, boolean isSameLog, boolean hasLogged) {
        try {
            Optional<AofExtent> extent = ownAof();
            if (extent.isPresent() && fingerprint.isPresent()) {
                if (isSameLog && recorded.isPresent() && recorded.get().base() != extent.get().base()) {
                    carryRecords(recorded.get(), extent.get(), hasLogged);
                }
                recorded = extent;
                known = Optional.of(store(recordFile(snapshot), order, extent.get(), fingerprint.get()));
            }
        } catch (IOException | UncheckedIOException failed) {
            warn(failed);
        }
    }

    /// After a rewrite, the records of other snapshots must name the new base to stay valid. The AOF's size no longer shows
    /// whether it has grown since such a record, so the new record must say it.
    private void carryRecords(AofExtent before, AofExtent after, boolean hasLogged) throws IOException {
        String names = Pattern.quote(aof.manifestFile().getFileName().toString()) + "(\\..*)?" + Pattern.quote(SUFFIX);
        for (Path file : filesBeside(aof.manifestFile(), names)) {
            Optional<OrderRecord> stored = file.equals(recordFile(snapshot)) ? Optional.empty() : read(file);
            if (stored.isPresent() && stored.get().isContinuedByAof() && stored.get().base() == before.base()) {
                String other = stored.get().snapshot();
                boolean isBehind = hasLogged || stored.get().orderOf(before, other) == Order.AOF_NEWER;
                store(file, isBehind ? Order.AOF_NEWER : Order.LOGGING, after, other);
            }
        }
    }

    void deleteRecordOf(Path snapshotFile) {
        Background.failureOf(() -> disk.delete(recordFile(snapshotFile))).ifPresent(this::warn);
    }

    Path snapshot() {
        return snapshot;
    }

    Optional<OrderRecord> known() {
        return known;
    }

    /// Whether `stored` has the fingerprint of the snapshot as this server last loaded or saved it.
    boolean isAboutSnapshot(OrderRecord stored) {
        return fingerprint.equals(Optional.of(stored.snapshot()));
    }

    /// Whether that snapshot now has another fingerprint. A deleted or unreadable file has none.
    boolean hasSnapshotChanged() {
        return fingerprint.isPresent()
                && readFingerprint().filter(now -> !now.equals(NO_FILE) && !now.equals(fingerprint.get())).isPresent();
    }

    /// The record that compares `snapshotFile` with the AOF that `appendfilename` names.
    Optional<OrderRecord> recordOf(Path snapshotFile) {
        return read(recordFile(snapshotFile));
    }

    /// The records that compare `snapshotFile` with AOFs of other names in the same `appenddirname`.
    Stream<OrderRecord> recordsOfOtherAofs(Path snapshotFile) {
        String names = ".*" + Pattern.quote(".manifest." + snapshotFile.getFileName() + SUFFIX);
        return filesBeside(aof.manifestFile(), names).stream().filter(other -> !other.equals(recordFile(snapshotFile)))
                .flatMap(other -> read(other).stream());
    }

    private void warn(Exception failed) {
        notices.warning("Can't record whether the snapshot or the AOF is newer: " + failed.getMessage());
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
