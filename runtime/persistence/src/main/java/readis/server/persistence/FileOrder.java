package readis.server.persistence;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Optional;
import java.util.zip.CRC32;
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
/// The file that contains more of this run's [changes][Effects#changes] is the newer one. The result is stored as an
/// [OrderRecord] beside the AOF's manifest: at the start, after a save or a rewrite, and when the AOF is closed.
///
/// Owned by the command thread.
final class FileOrder {

    /// More than a record has, and enough for a snapshot's header, which contains the time of the save.
    private static final int SAMPLE_BYTES = 256;

    private final Disk disk;
    private final Effects effects;
    private final AppendOnlyLog aof;
    private final Saves saves;
    private final InstantSource clock;
    private final Notices notices;
    private Order atStart = Order.NEITHER;
    private long changesInSnapshot;
    private long changesInAof;
    /// Whether the AOF is on. It stays true while a full sync interrupts the AOF, and is false until the first base exists.
    private boolean isLogging;
    /// Whether the AOF has been seen to belong to another server. It then says nothing about this server's snapshot.
    private boolean isForeign;
    /// Kept until the next save, so that a file from elsewhere, such as a master's snapshot, does not match the record.
    private Optional<String> fingerprint = Optional.empty();

    FileOrder(Disk disk, Effects effects, AppendOnlyLog aof, Saves saves, InstantSource clock, Notices notices) {
        this.disk = disk;
        this.effects = effects;
        this.aof = aof;
        this.saves = saves;
        this.clock = clock;
        this.notices = notices;
    }

    /// Reads the record. Returns why the server must not start, if `appendonly` names the older file.
    Optional<String> check() {
        try {
            Optional<AofExtent> extent = ownAof();
            if (extent.isEmpty() || !disk.exists(recordFile(extent.get()))) {
                return Optional.empty();
            }
            String snapshot = readFingerprint();
            atStart = read(recordFile(extent.get())).map(stored -> stored.orderOf(extent.get(), snapshot))
                    .orElse(Order.NEITHER);
            return refusal(extent.get().manifest().getParent());
        } catch (IOException | UncheckedIOException unreadable) {
            // That is no evidence. If the start needs the file, loading reports the error.
            return Optional.empty();
        }
    }

    private Optional<String> refusal(Path aofFolder) {
        if (atStart != (aof.isWanted() ? Order.SNAPSHOT_NEWER : Order.AOF_NEWER)) {
            return Optional.empty();
        }
        Path newer = aof.isWanted() ? saves.file() : aofFolder;
        Path older = aof.isWanted() ? aofFolder : saves.file();
        return Optional.of("""
                Can't start with appendonly %s: %s has writes that are not in %s.
                To continue with the newer data, start with: --appendonly %s
                To continue without those writes, move them away and start again: mv %s %s""".formatted(
                aof.isWanted() ? "yes" : "no", newer, older, aof.isWanted() ? "no" : "yes", quoted(newer.toString()),
                quoted(newer + "." + clock.millis())));
    }

    private static String quoted(String path) {
        return "'" + path.replace("'", "'\\''") + "'";
    }

    /// Starts to follow both files. To be called when the data is loaded and the AOF is open.
    void begin() {
        changesInSnapshot = effects.changes() - (atStart == Order.AOF_NEWER ? 1 : 0);
        aofContains(effects.changes() - (atStart == Order.SNAPSHOT_NEWER ? 1 : 0));
        aof.onComplete(this::aofContains);
        saves.onSaved(this::snapshotContains);
    }

    private void aofContains(long changes) {
        changesInAof = changes;
        isLogging = aof.isWanted();
        write();
    }

    private void snapshotContains(long changes) {
        changesInSnapshot = changes;
        fingerprint = Optional.empty();
        isLogging &= aof.isWanted();
        if (isLogging) {
            changesInAof = effects.changes();
        }
        write();
    }

    private Order order() {
        if (changesInAof == changesInSnapshot) {
            return isLogging ? Order.LOGGING : Order.NEITHER;
        }
        return changesInAof > changesInSnapshot ? Order.AOF_NEWER : Order.SNAPSHOT_NEWER;
    }

    /// There is no fsync, which would stall clients: a record that is torn or outdated only fails to match the files.
    private void write() {
        try {
            Optional<AofExtent> extent = ownAof();
            if (extent.isPresent()) {
                fingerprint = Optional.of(fingerprint.isPresent() ? fingerprint.get() : readFingerprint());
                String text = new OrderRecord(order(), extent.get().base(), extent.get().bytes(), fingerprint.get()).text();
                try (Disk.Output output = disk.create(recordFile(extent.get()))) {
                    output.writeAll(ByteBuffer.wrap(text.getBytes(StandardCharsets.US_ASCII)));
                }
            }
        } catch (IOException | UncheckedIOException failed) {
            notices.warning("Can't record whether the snapshot or the AOF is newer: " + failed.getMessage());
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

    private static Path recordFile(AofExtent extent) {
        return extent.manifest().resolveSibling(extent.manifest().getFileName() + ".order");
    }

    /// A checksum of the snapshot's header and of its end, which contains the checksum of the whole file.
    private String readFingerprint() throws IOException {
        if (!saves.hasFileName() || !disk.exists(saves.file())) {
            return "none";
        }
        CRC32 checksum = new CRC32();
        try (InputStream input = disk.read(saves.file())) {
            checksum.update(input.readNBytes(SAMPLE_BYTES));
            input.skipNBytes(Math.max(0, disk.size(saves.file()) - 2 * SAMPLE_BYTES));
            checksum.update(input.readNBytes(SAMPLE_BYTES));
        }
        return Long.toHexString(checksum.getValue());
    }
}
