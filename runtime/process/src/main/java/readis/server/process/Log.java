package readis.server.process;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/// The server's log, in Redis's levels; `loglevel` says from which level on it is written, and may change at any time.
///
/// SLF4J leaves the level to the logger beneath, and that one reads it only once. So the logger beneath writes all that it
/// gets, and the level is asked here. There is one log for the process.
public final class Log {

    /// How much something matters, chattiest first.
    public enum Level {
        DEBUG, VERBOSE, NOTICE, WARNING, NOTHING;

        /// The names in Redis's spelling.
        public static List<String> names() {
            return Stream.of(values()).map(level -> level.name().toLowerCase(Locale.ROOT)).toList();
        }
    }

    private static volatile Level least = Level.NOTICE;

    private final LogWriter beneath;

    private Log(LogWriter beneath) {
        this.beneath = beneath;
    }

    /// The log as `writer` writes to it.
    public static Log of(Class<?> writer) {
        return new Log(LogWriter.named(writer));
    }

    /// From now on what matters less than the level of this name is not written.
    public static void writeFrom(String level) {
        least = Level.valueOf(level.toUpperCase(Locale.ROOT));
    }

    static boolean writes(Level level) {
        return level.compareTo(least) >= 0;
    }

    /// Writes `text` with `values` in the place of each `{}`.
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

    /// See [#verbose]. An exception behind the values is written with its whole story.
    public void warning(String text, Object... values) {
        if (writes(Level.WARNING)) {
            beneath.write(Level.WARNING, text, values);
        }
    }

    /// Writes `text` as something that matters so much.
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
