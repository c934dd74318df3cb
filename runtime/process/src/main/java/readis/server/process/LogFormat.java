package readis.server.process;

import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/// The values of `log-format`, with Valkey's names and fields:
///
///     legacy   7:M 01 Jan 2025 12:00:00.000 * Ready
///     logfmt   pid=7 role=primary timestamp="01 Jan 2025 12:00:00.000" level=notice message="Ready"
///     json     {"pid":7,"role":"primary","timestamp":"01 Jan 2025 12:00:00.000","level":"notice","message":"Ready"}
public enum LogFormat {
    LEGACY, LOGFMT, JSON;

    /// The server's role, with its letter in the legacy format.
    public enum Role {
        PRIMARY('M'), REPLICA('S'), SENTINEL('X');

        private final char letter;

        Role(char letter) {
            this.letter = letter;
        }
    }

    public static List<String> names() {
        return Stream.of(values()).map(LogFormat::lower).toList();
    }

    /// One entry, without a final line break. Only the legacy format can span several lines.
    String entry(long pid, Role role, String time, Log.Level level, String message) {
        return switch (this) {
            case LEGACY -> pid + ":" + role.letter + " " + time + " " + mark(level) + " " + message;
            case LOGFMT -> "pid=" + pid + " role=" + lower(role) + " timestamp=" + quoted(time) + " level=" + lower(level)
                    + " message=" + quoted(message);
            case JSON -> "{\"pid\":" + pid + ",\"role\":" + quoted(lower(role)) + ",\"timestamp\":" + quoted(time)
                    + ",\"level\":" + quoted(lower(level)) + ",\"message\":" + quoted(message) + "}";
        };
    }

    private static char mark(Log.Level level) {
        return switch (level) {
            case DEBUG -> '.';
            case VERBOSE -> '-';
            case NOTICE -> '*';
            case WARNING, NOTHING -> '#';
        };
    }

    private static String lower(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }

    private static String quoted(String text) {
        StringBuilder quoted = new StringBuilder("\"");
        for (int i = 0; i < text.length(); i++) {
            char letter = text.charAt(i);
            quoted.append(switch (letter) {
                case '"', '\\' -> "\\" + letter;
                case '\n' -> "\\n";
                default -> Character.isISOControl(letter) ? "\\u" + HexFormat.of().toHexDigits(letter) : letter;
            });
        }
        return quoted.append('"').toString();
    }
}
