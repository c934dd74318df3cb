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
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Formats log lines as Redis does: `pid:role date level text` (Redis: `serverLogRaw`).
///
/// The underlying logger sends a level and a text. Lines without a level, such as a stack trace, pass unchanged. The file is
/// reopened for every line, so that logrotate can move it.
///
/// To keep start-up fast, this avoids the APIs that load locale and time zone data: number formats, month names and
/// [java.time.ZoneId].
public final class LogOutput extends OutputStream {

    private static final Map<String, Character> LEVELS =
            Map.of("TRACE", '.', "DEBUG", '-', "INFO", '*', "WARN", '#', "ERROR", '#');
    private static final DateTimeFormatter DATE = new DateTimeFormatterBuilder().appendPattern("dd ")
            .appendText(ChronoField.MONTH_OF_YEAR, months()).appendPattern(" yyyy HH:mm:ss.SSS").toFormatter(Locale.ROOT);
    private static final char MASTER = 'M';

    private final Optional<Path> file;
    private final OutputStream console;
    private final long process = ProcessHandle.current().pid();
    private final ByteArrayOutputStream line = new ByteArrayOutputStream();

    /// @param file where the log goes; empty for `console`
    public LogOutput(Optional<Path> file, OutputStream console) {
        this.file = file;
        this.console = console;
    }

    @Override
    public synchronized void write(int value) throws IOException {
        line.write(value);
        if (value == '\n') {
            finishLine();
        }
    }

    private void finishLine() throws IOException {
        byte[] written = formatted(line.toString(StandardCharsets.UTF_8)).getBytes(StandardCharsets.UTF_8);
        line.reset();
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
        Character level = blank < 0 ? null : LEVELS.get(text.substring(0, blank));
        return level == null ? text
                : process + ":" + MASTER + " " + DATE.format(now()) + " " + level + " " + text.substring(blank + 1);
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
