package readis.server.process;

import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/// The server's log, with Redis's levels. There is one log per process.
///
/// `loglevel` can change at run time, but slf4j-simple reads its level only once. So this class filters, and the underlying
/// logger writes all that it gets.
public final class Log {

    /// Severity, most verbose first.
    public enum Level {
        DEBUG, VERBOSE, NOTICE, WARNING, NOTHING;

        /// The names in Redis's spelling.
        public static List<String> names() {
            return Stream.of(values()).map(level -> level.name().toLowerCase(Locale.ROOT)).toList();
        }
    }

    private static volatile Level min = Level.NOTICE;
    private static final ThreadLocal<LogWriter> CAPTURE = new ThreadLocal<>();

    private final LogWriter beneath;

    private Log(LogWriter beneath) {
        this.beneath = beneath;
    }

    /// Returns the log for the class `writer`.
    public static Log of(Class<?> writer) {
        LogWriter output = LogWriter.named(writer);
        return new Log((level, text, values) -> Objects.requireNonNullElse(CAPTURE.get(), output)
                .write(level, text, Stream.of(values).map(Log::onOneLine).toArray()));
    }

    /// A value may hold a client's text, which must not begin a line that looks like an entry.
    private static Object onOneLine(Object value) {
        return value instanceof Throwable ? value : String.valueOf(value).replaceAll("\\R", " ");
    }

    /// Runs `work`, passing what this thread logs meanwhile to `sink`: the text with its `{}`, and the values.
    public static void capture(BiConsumer<String, Object[]> sink, Runnable work) {
        CAPTURE.set((_, text, values) -> sink.accept(text, values));
        try {
            work.run();
        } finally {
            CAPTURE.remove();
        }
    }

    /// Sets the minimum level.
    public static void writeFrom(String level) {
        min = Level.valueOf(level.toUpperCase(Locale.ROOT));
    }

    static boolean writes(Level level) {
        return level.compareTo(min) >= 0;
    }

    /// Logs `text`, replacing each `{}` with the next value.
    public void verbose(String text, Object... values) {
        if (writes(Level.VERBOSE)) {
            beneath.write(Level.VERBOSE, text, values);
        }
    }

    /// See [#verbose].
    public void notice(String text, Object... values) {
        if (writes(Level.NOTICE)) {
            beneath.write(Level.NOTICE, text, values);
        }
    }

    /// See [#verbose]. An exception after the values is logged with its stack trace.
    public void warning(String text, Object... values) {
        if (writes(Level.WARNING)) {
            beneath.write(Level.WARNING, text, values);
        }
    }

    /// Logs `text` at `level`.
    public void write(Level level, String text) {
        switch (level) {
            case WARNING -> warning("{}", text);
            case NOTICE -> notice("{}", text);
            case VERBOSE -> verbose("{}", text);
            default -> debug(text);
        }
    }

    private void debug(String text) {
        if (writes(Level.DEBUG)) {
            beneath.write(Level.DEBUG, "{}", text);
        }
    }
}
