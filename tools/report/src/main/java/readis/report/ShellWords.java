package readis.report;

import readis.protocol.OperatingSystem;

/// The words of a command that the output shows, for the reader to copy into a shell.
public final class ShellWords {

    private ShellWords() {
    }

    /// Adds quotes only where the shell needs them.
    public static String quote(String word) {
        if (OperatingSystem.IS_WINDOWS) {
            return quoteForWindows(word);
        }
        return word.matches("[\\w./=:,@+-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
    }

    /// PowerShell splits `-Dfile.encoding=UTF-8` at the dot and `-XX:+UseSerialGC` at the colon, unless they are quoted.
    static String quoteForWindows(String word) {
        boolean isPlain = word.matches("[\\w./\\\\=:+-]+") && !word.matches("-.*[.:].*");
        if (isPlain) {
            return word;
        }
        // A program reads a backslash before a quote as an escape, and two there as one backslash.
        String escaped = word.replaceAll("(\\\\+)(?=\"|\\z)", "$1$1");
        return "\"" + escaped.replace("\"", "\"\"") + "\"";
    }
}
