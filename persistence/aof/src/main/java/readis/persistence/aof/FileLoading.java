package readis.persistence.aof;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.Optional;
import readis.persistence.Disk;
import readis.persistence.Notices;
import readis.persistence.UnrecoverableException;
import readis.persistence.aof.AppendOnlyLog.Surroundings;
import readis.persistence.rdb.CorruptRdbException;
import readis.persistence.rdb.RdbReader;
import readis.persistence.rdb.RdbVersion;
import readis.protocol.Request;
import readis.protocol.command.Session;

/// Reads one file of the log into memory, some commands at a time (Redis: `loadSingleAppendOnlyFile`).
///
/// Of a torn file everything is used up to the last command that is whole, or the last transaction: what stands between
/// MULTI and a missing EXEC has never happened. Behind that the file is cut, so that what is written next stands behind
/// something whole (law PER-23). Only the last file of a log may be torn: what another one lacks no crash has cut off.
///
/// Differs from Redis in: where the file is torn inside a command of a transaction, the whole transaction is cut off. Redis
/// leaves its MULTI, which then swallows all that is written behind it. And where a file is torn that is not the last, Redis
/// cuts it before it refuses, so that its next start goes through, with a hole in the middle of the log; here it is left as
/// it is.
final class FileLoading {

    private static final int COMMANDS_A_STEP = 128;
    private static final String ADVICE = "You can: 1) See what is torn, and cut it off: %s. 2) "
            + "Alternatively you can set the 'aof-load-truncated' configuration option to yes and restart the server.";

    private final LogFile file;
    private final LogDirectory directory;
    private final AofSettings settings;
    private final Notices notices;
    private final ReplayDoor door;
    private final boolean last;
    private final InputStream source;
    private Optional<RdbReader> compact = Optional.empty();
    private LogReader reader;
    private final Session session = Session.forReplay();
    private boolean inTransaction;
    private long whole;
    private boolean over;

    /// @param last whether it is the last of the log
    FileLoading(LogFile file, LogDirectory directory, AofSettings settings, Surroundings house, boolean last) {
        this.file = file;
        this.directory = directory;
        this.settings = settings;
        notices = house.notices();
        door = house.door();
        this.last = last;
        try {
            source = new BufferedInputStream(directory.disk().read(path()));
            if (RdbVersion.isAtStartOf(source)) {
                notices.notice("Reading RDB base file on AOF loading...");
                compact = Optional.of(house.compactReader().apply(source));
            }
        } catch (IOException failed) {
            throw hopeless("Fatal error: can't open the append log file %s for reading: %s".formatted(file.name(),
                    failed.getMessage()));
        }
        reader = new LogReader(new LogInput(source, 0));
    }

    private Path path() {
        return directory.file(file.name());
    }

    /// What a person types to look at the damage, and to mend it.
    private String repair() {
        return "./readis aof '%s' --fix".formatted(path().toString().replace("'", "'\\''"));
    }

    /// Truncating at offset 0 would discard a whole file that may only have an unknown format.
    private String remedy(long offset) {
        return offset == 0 ? "The file may have a format that Readis does not know"
                : "To see what stands there, and to cut it off: " + repair();
    }

    private UnrecoverableException hopeless(String reason) {
        notices.warning(reason);
        return new UnrecoverableException(reason);
    }

    boolean isOver() {
        return over;
    }

    /// How many bytes have been read.
    long offset() {
        return compact.map(RdbReader::position).orElse(reader.offset());
    }

    /// Reads a few commands more.
    ///
    /// @throws UnrecoverableException when the file cannot be used; why is in the server's log
    void step() {
        try {
            for (int i = 0; i < COMMANDS_A_STEP && !over; i++) {
                if (compact.isPresent()) {
                    readEntry(compact.get());
                } else {
                    take(reader.next());
                }
            }
        } catch (CorruptRdbException corrupt) {
            throw hopeless("Error reading the RDB base file %s, AOF loading aborted: %s".formatted(file.name(),
                    corrupt.getMessage()));
        } catch (IOException failed) {
            throw hopeless("Unrecoverable error reading the append only file %s: %s".formatted(file.name(),
                    failed.getMessage()));
        }
    }

    /// Behind an RDB commands may stand, as in the one file of an older Redis.
    private void readEntry(RdbReader base) throws IOException {
        if (!base.step()) {
            base.warnings().forEach(notices::warning);
            reader = new LogReader(new LogInput(base.rest(), base.position()));
            compact = Optional.empty();
            noteWhole();
        }
    }

    private void take(LogItem item) throws IOException {
        switch (item) {
            case LogItem.Command(Request request) -> run(request);
            case LogItem.Annotation _ -> noteWhole();
            case LogItem.End() -> end();
            case LogItem.Torn() -> cut();
            case LogItem.Corrupt(long offset, String reason) -> throw hopeless(("Bad file format reading the append only "
                    + "file %s at offset %s: %s. %s").formatted(file.name(), offset, reason, remedy(offset)));
        }
    }

    /// Runs `request` again. A command that nobody knows ends everything.
    private void run(Request request) {
        if (!door.replay(session, request)) {
            String key = request.size() > 1 ? ". Its first argument is " + LogWalk.typed(request.word(1)) : "";
            notices.warning(("If '%s' is a module's command, start with --loadmodule. To discard that module's data, add "
                    + "--enable-module-command local, and send MODULE UNLOAD with its name and then BGREWRITEAOF.")
                    .formatted(request.name()));
            String reason = "Unknown command '" + request.name() + "' reading the append only file " + file.name() + key;
            notices.warning(reason);
            throw UnrecoverableException.permanent(reason);
        }
        if (request.name().equalsIgnoreCase("multi")) {
            inTransaction = true;
        } else if (request.name().equalsIgnoreCase("exec")) {
            inTransaction = false;
        }
        noteWhole();
    }

    /// Up to here all is whole, unless a transaction has begun.
    private void noteWhole() {
        if (!inTransaction) {
            whole = reader.offset();
        }
    }

    /// No item is torn; but perhaps a transaction is.
    private void end() throws IOException {
        if (inTransaction) {
            notices.warning("Revert incomplete MULTI/EXEC transaction in AOF file " + file.name());
            cut();
        } else {
            finish();
        }
    }

    /// Cuts the file off behind what is whole, if the settings allow it and it is the last one, and is done with it.
    private void cut() throws IOException {
        if (!settings.loadsTorn().value()) {
            throw hopeless("Unexpected end of file reading the append only file %s. %s".formatted(file.name(),
                    ADVICE.formatted(repair())));
        }
        notices.warning("!!! Warning: short read while loading the AOF file %s!!!".formatted(file.name()));
        if (!last) {
            throw hopeless("Fatal error: the truncated file is not the last file");
        }
        notices.warning("!!! Truncating the AOF %s at offset %s !!!".formatted(file.name(), whole));
        try (Disk.Output output = directory.disk().append(path())) {
            output.truncate(whole);
            output.sync();
        } catch (IOException failed) {
            throw hopeless("Error truncating the AOF file %s: %s".formatted(file.name(), failed.getMessage()));
        }
        notices.warning("AOF %s loaded anyway because aof-load-truncated is enabled".formatted(file.name()));
        finish();
    }

    private void finish() throws IOException {
        source.close();
        over = true;
    }
}
