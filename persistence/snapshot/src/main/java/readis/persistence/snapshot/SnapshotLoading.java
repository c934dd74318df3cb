package readis.persistence.snapshot;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Locale;
import java.util.function.Function;
import readis.persistence.Background;
import readis.persistence.Disk;
import readis.persistence.Loading;
import readis.persistence.Notices;
import readis.persistence.UnrecoverableException;
import readis.persistence.rdb.MissingBytesException;
import readis.persistence.rdb.RdbReader;

/// Reads a saved snapshot into memory, in steps between which others may be served (Redis: `rdbLoad`).
public final class SnapshotLoading {

    /// How many entries are read at once when nothing asks for fewer.
    public static final int ENTRIES_A_STEP = 128;
    private static final long SILENCE_MS = 5000;

    /// What loading needs of the house around it.
    ///
    /// @param reader reads a stream of bytes into the keyspace
    public record Surroundings(Disk disk, InstantSource clock, Notices notices, Loading loading,
            Function<InputStream, RdbReader> reader) {
    }

    private final Surroundings house;
    private final InputStream source;
    private final RdbReader reader;
    private final long total;
    private final long start;
    private long lastWord;

    /// @throws UnrecoverableException when the file cannot be opened
    public SnapshotLoading(Surroundings house, Path file) {
        this(house, size(house, file), opened(house, file));
    }

    /// Reads so many bytes of a snapshot from anywhere.
    public SnapshotLoading(Surroundings house, long size, InputStream bytes) {
        this.house = house;
        start = house.clock().millis();
        lastWord = start;
        total = size;
        source = bytes;
        reader = house.reader().apply(source);
        house.loading().begin(total, false);
    }

    private static InputStream opened(Surroundings house, Path file) {
        try {
            return house.disk().read(file);
        } catch (IOException failed) {
            throw unreadable(house, file, failed);
        }
    }

    private static long size(Surroundings house, Path file) {
        try {
            return house.disk().size(file);
        } catch (IOException failed) {
            throw unreadable(house, file, failed);
        }
    }

    private static UnrecoverableException unreadable(Surroundings house, Path file, IOException failed) {
        return hopeless(house,
                "Fatal error: can't open the RDB file %s for reading: %s".formatted(file, failed.getMessage()));
    }

    private static UnrecoverableException hopeless(Surroundings house, String reason) {
        house.notices().warning(reason);
        return new UnrecoverableException(reason);
    }

    /// What has been read so far.
    public RdbReader reader() {
        return reader;
    }

    /// Reads on for a little while; true when all is done.
    public boolean step() {
        return step(ENTRIES_A_STEP);
    }

    /// Reads so many entries, if they are there; true when all is done.
    ///
    /// @throws UnrecoverableException when the file cannot be used; why is in the server's log
    public boolean step(int entries) {
        try {
            boolean goesOn = true;
            for (int i = 0; i < entries && goesOn; i++) {
                goesOn = reader.step();
            }
            house.loading().progress(reader.position());
            tellProgress();
            if (!goesOn) {
                finish();
            }
            return !goesOn;
        } catch (MissingBytesException early) {
            house.loading().progress(reader.position());
            return false;
        } catch (IOException broken) {
            house.loading().end();
            Background.failureOf(source::close).ifPresent(broken::addSuppressed);
            throw hopeless(house, "Fatal error loading the DB: %s".formatted(broken.getMessage()));
        }
    }

    private void tellProgress() {
        if (house.clock().millis() - lastWord >= SILENCE_MS) {
            lastWord = house.clock().millis();
            house.notices().notice("Loading the RDB: %s%s bytes"
                    .formatted(reader.position(), isDiskless() ? "" : " of " + total));
        }
    }

    private void finish() throws IOException {
        source.close();
        house.loading().end();
        reader.warnings().forEach(house.notices()::warning);
        house.notices().notice("Done loading RDB, keys loaded: %s, keys expired: %s."
                .formatted(reader.loaded(), reader.dead()));
        house.notices().notice(String.format(Locale.ROOT, "DB loaded from %s: %.3f seconds",
                isDiskless() ? "the master's socket" : "disk", (house.clock().millis() - start) / 1000.0));
    }

    /// A diskless load starts without a size.
    private boolean isDiskless() {
        return total == 0;
    }
}
