package readis.scripting;

import readis.protocol.Bytes;

/// The texts of errors on their way between Lua's tables and replies. They are C strings in Redis: a zero byte ends them.
final class ErrorText {

    /// The lookbehind tries each run of newlines once. Trying it from every position would take quadratic time.
    private static final String TRAILING_NEWLINES = "(?<![\r\n])[\r\n]+$";

    private ErrorText() {
    }

    /// What stands before the first zero byte.
    static Bytes untilZero(Bytes text) {
        int zero = text.toLatin1().indexOf(0);
        return zero < 0 ? text : text.slice(0, zero);
    }

    /// An error as a reply has it: without the line ends at its end.
    static Bytes line(Bytes text) {
        return Bytes.ofLatin1(oneLine(untilZero(text).toLatin1().replaceFirst(TRAILING_NEWLINES, "")));
    }

    /// `text` with blanks for line ends. A line end in the middle would begin another reply, of the script's choice.
    static String oneLine(String text) {
        return text.replace('\r', ' ').replace('\n', ' ');
    }

    /// An error that a command, or a script by `redis.error_reply`, has given, as the field `err` holds it:
    /// one word alone is no code, but a message without one.
    static Bytes coded(Bytes text) {
        String line = untilZero(text).toLatin1();
        int blank = line.indexOf(' ');
        String code = blank < 0 ? "ERR" : line.substring(0, blank);
        return Bytes.ofLatin1(code + " " + line.substring(blank + 1).replaceAll("^[\r\n]+|" + TRAILING_NEWLINES, ""));
    }
}
