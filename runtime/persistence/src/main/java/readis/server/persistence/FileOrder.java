package readis.server.persistence;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32;
import readis.persistence.Disk;
import readis.persistence.MoveCommand;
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
/// A rewrite while the AOF is off logs nothing: it lets the AOF catch up with the snapshot, but never makes it newer.
///
/// The order is stored as an [OrderRecord] beside the AOF's manifest: at the start, after a save or a rewrite, and when the
/// AOF is closed. Each `dbfilename` has a record of its own, so that a server with another snapshot erases nothing.
///
/// Owned by the command thread.
final class FileOrder {

    /// More than a record has, and enough for a snapshot's header, which contains the time of the save.
    private static final int SAMPLE_BYTES = 256;
    private static final String SUFFIX = ".order";

    private final Disk disk;
    private final Effects effects;
    private final AppendOnlyLog aof;
    private final Saves saves;
    private final InstantSource clock;
    private final Notices notices;
    private Order atStart = Order.NEITHER;
    private long changesInSnapshot;
    private long changesInAof;
    /// Like `changesInAof`, but a rewrite while the AOF is off does not count.
    private long changesLogged;
    private long changesAtStart;
    /// Whether the AOF is on. It stays true while a full sync interrupts the AOF, and is false until the first base exists.
    private boolean isLogging;
    /// Whether the AOF has been seen to belong to another server. It then says nothing about this server's snapshot.
    private boolean isForeign;
    /// Kept until the next save, so that a file from elsewhere, such as a master's snapshot, does not match the record.
    private Optional<String> fingerprint = Optional.empty();
    /// The file that was last loaded or saved. CONFIG SET may have named another one since.
    private Path snapshot;
    /// The AOF as of the last record.
    private Optional<AofExtent> recorded = Optional.empty();

    FileOrder(Disk disk, Effects effects, AppendOnlyLog aof, Saves saves, InstantSource clock, Notices notices) {
        this.disk = disk;
        this.effects = effects;
        this.aof = aof;
        this.saves = saves;
        this.clock = clock;
        this.notices = notices;
        snapshot = saves.file();
    }

    /// Reads the record. Returns why the server must not start, if `appendonly` names the older file.
    Optional<String> check() {
        snapshot = saves.file();
        try {
            Optional<AofExtent> extent = ownAof();
            // Earlier versions kept one record, whose name has no `dbfilename`. After a downgrade, it is the current one.
            for (Path file : List.of(recordFile(snapshot), besideManifest(SUFFIX))) {
                if (atStart == Order.NEITHER && extent.isPresent() && disk.exists(file)) {
                    String current = readFingerprint();
                    atStart = read(file).map(stored -> stored.orderOf(extent.get(), current)).orElse(Order.NEITHER);
                }
            }
            return refusal();
        } catch (IOException | UncheckedIOException unreadable) {
            // That is no evidence. If the start needs the file, loading reports the error.
            return Optional.empty();
        }
    }

    /// The first advice keeps the newer data, and ends with the setting that the user has asked for.
    private Optional<String> refusal() {
        Path aofFolder = aof.manifestFile().getParent();
        String moveAof = MoveCommand.aside(aofFolder, clock.millis());
        if (aof.isWanted() && atStart == Order.SNAPSHOT_NEWER) {
            return Optional.of("""
                    Can't start with appendonly yes: %s has writes that are not in %s.
                    To keep them, move the older AOF away and start again: %s
                    To continue without those writes, move them away and start again: %s"""
                    .formatted(snapshot, aofFolder, moveAof, MoveCommand.aside(snapshot, clock.millis())));
        }
        if (!aof.isWanted() && atStart == Order.AOF_NEWER) {
            return Optional.of("""
                    Can't start with appendonly no: %s has writes that are not in %s.
                    To keep them, start once with --appendonly yes, and send SAVE and then CONFIG SET appendonly no.
                    To continue without those writes, move them away and start again: %s"""
                    .formatted(aofFolder, snapshot, moveAof));
        }
        return Optional.empty();
    }

    /// Whether another running server logs to the AOF, and `file` is its snapshot. Replacing `file` would void its record.
    boolean isPairedWithForeignAof(Path file) {
        try {
            return aof.isWrittenByAnother() && read(recordFile(file)).filter(OrderRecord::isContinuedByAof).isPresent();
        } catch (IOException noRecord) {
            return false;
        }
    }

    /// Starts to follow both files. To be called when the data is loaded and the AOF is open.
    void begin() {
        snapshot = saves.file();
        changesAtStart = effects.changes();
        changesInSnapshot = changesAtStart - (atStart == Order.AOF_NEWER ? 1 : 0);
        changesLogged = changesAtStart - (atStart == Order.SNAPSHOT_NEWER ? 1 : 0);
        aofContains(changesLogged);
        aof.onComplete(this::aofContains);
        saves.onSaved(this::snapshotContains);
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
        snapshot = saves.file();
        fingerprint = Optional.empty();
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
            if (extent.isPresent()) {
                if (isSameLog && recorded.isPresent() && recorded.get().base() != extent.get().base()) {
                    carryRecords(recorded.get(), extent.get());
                }
                recorded = extent;
                fingerprint = Optional.of(fingerprint.isPresent() ? fingerprint.get() : readFingerprint());
                store(recordFile(snapshot), order(), extent.get(), fingerprint.get());
            }
        } catch (IOException | UncheckedIOException failed) {
            notices.warning("Can't record whether the snapshot or the AOF is newer: " + failed.getMessage());
        }
    }

    /// After a rewrite, the records of other snapshots must name the new base to stay valid.
    private void carryRecords(AofExtent before, AofExtent after) throws IOException {
        for (String name : disk.list(aof.manifestFile().getParent())) {
            Path file = aof.manifestFile().resolveSibling(name);
            boolean isRecord = name.startsWith(aof.manifestFile().getFileName() + ".") && name.endsWith(SUFFIX);
            Optional<OrderRecord> stored = isRecord && !file.equals(recordFile(snapshot)) ? read(file) : Optional.empty();
            if (stored.isPresent() && stored.get().isContinuedByAof() && stored.get().base() == before.base()) {
                String other = stored.get().snapshot();
                boolean isBehind = changesLogged > changesAtStart || stored.get().orderOf(before, other) == Order.AOF_NEWER;
                store(file, isBehind ? Order.AOF_NEWER : Order.LOGGING, after, other);
            }
        }
    }

    /// There is no fsync, which would stall clients: a record that is torn or outdated only fails to match the files.
    private void store(Path file, Order order, AofExtent extent, String snapshotFingerprint) throws IOException {
        String text = new OrderRecord(order, extent.base(), extent.bytes(), snapshotFingerprint).text();
        try (Disk.Output output = disk.create(file)) {
            output.writeAll(ByteBuffer.wrap(text.getBytes(StandardCharsets.US_ASCII)));
        }
    }

    private Optional<OrderRecord> read(Path file) throws IOException {
        try (InputStream input = disk.read(file)) {
            return OrderRecord.parse(new String(input.readNBytes(SAMPLE_BYTES), StandardCharsets.US_ASCII));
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
    private String readFingerprint() throws IOException {
        if (!saves.hasFileName() || !disk.exists(snapshot)) {
            return "none";
        }
        CRC32 checksum = new CRC32();
        try (InputStream input = disk.read(snapshot)) {
            checksum.update(input.readNBytes(SAMPLE_BYTES));
            input.skipNBytes(Math.max(0, disk.size(snapshot) - 2 * SAMPLE_BYTES));
            checksum.update(input.readNBytes(SAMPLE_BYTES));
        }
        return Long.toHexString(checksum.getValue());
    }
}
