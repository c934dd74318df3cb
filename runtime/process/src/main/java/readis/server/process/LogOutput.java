package readis.server.process;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.Month;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.temporal.ChronoField;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TimeZone;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Writes log entries in the current [LogFormat] (Redis: `serverLogRaw`).
///
/// The underlying logger sends a level, a text and perhaps a stack trace, and then flushes. The file is reopened for every
/// entry, so that logrotate can move it.
///
/// To keep start-up fast, this avoids the APIs that load locale and time zone data: number formats, month names and
/// [java.time.ZoneId].
public final class LogOutput extends OutputStream {

    private static final Map<String, Log.Level> LEVELS = Map.of("TRACE", Log.Level.DEBUG, "DEBUG", Log.Level.VERBOSE,
            "INFO", Log.Level.NOTICE, "WARN", Log.Level.WARNING, "ERROR", Log.Level.WARNING);
    private static final DateTimeFormatter DATE = new DateTimeFormatterBuilder().appendPattern("dd ")
            .appendText(ChronoField.MONTH_OF_YEAR, months()).appendPattern(" yyyy HH:mm:ss.SSS").toFormatter(Locale.ROOT);
    private static volatile LogFormat format = LogFormat.LEGACY;
    private static volatile Supplier<LogFormat.Role> role = () -> LogFormat.Role.PRIMARY;

    private final Optional<Path> file;
    private final OutputStream console;
    private final long process = ProcessHandle.current().pid();
    private final ByteArrayOutputStream entry = new ByteArrayOutputStream();

    /// @param file where the log goes; empty for `console`
    public LogOutput(Optional<Path> file, OutputStream console) {
        this.file = file;
        this.console = console;
    }

    /// Sets the format for the whole process.
    public static void useFormat(String name) {
        format = LogFormat.valueOf(name.toUpperCase(Locale.ROOT));
    }

    /// Sets the source of the role in each entry. It is called by the thread that logs.
    public static void useRole(Supplier<LogFormat.Role> source) {
        role = source;
    }

    @Override
    public synchronized void write(int value) {
        entry.write(value);
    }

    @Override
    public synchronized void flush() throws IOException {
        if (entry.size() == 0) {
            return;
        }
        byte[] written = formatted(entry.toString(StandardCharsets.UTF_8)).getBytes(StandardCharsets.UTF_8);
        entry.reset();
        if (file.isEmpty()) {
            console.write(written);
            console.flush();
            return;
        }
        try (OutputStream output = Files.newOutputStream(file.get(), StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
            output.write(written);
        }
    }

    private String formatted(String text) {
        int blank = text.indexOf(' ');
        Optional<Log.Level> level = Optional.ofNullable(LEVELS.get(text.substring(0, Math.max(0, blank))));
        if (level.isEmpty() && format == LogFormat.LEGACY) {
            return text;
        }
        String message = text.substring(level.isPresent() ? blank + 1 : 0).stripTrailing();
        return format.entry(process, role.get(), DATE.format(now()), level.orElse(Log.Level.NOTICE), message) + "\n";
    }

    private static LocalDateTime now() {
        Instant now = Instant.now();
        int offset = TimeZone.getDefault().getOffset(now.toEpochMilli());
        return LocalDateTime.ofInstant(now, ZoneOffset.ofTotalSeconds((int) TimeUnit.MILLISECONDS.toSeconds(offset)));
    }

    /// `Jan`, `Feb` and so on, by their numbers.
    private static Map<Long, String> months() {
        return Stream.of(Month.values()).collect(Collectors.toMap(month -> (long) month.getValue(),
                month -> month.name().charAt(0) + month.name().substring(1, 3).toLowerCase(Locale.ROOT)));
    }
}
