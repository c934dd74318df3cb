package readis.report;

import readis.protocol.OperatingSystem;

/// The words of a command that the output shows, for the reader to copy into a shell.
public final class ShellWords {

    private ShellWords() {
    }

    /// Adds quotes only where the shell needs them.
    public static String quote(String word) {
        if (OperatingSystem.IS_WINDOWS) {
            return word.matches("[\\w./\\\\=:+-]+") ? word : "\"" + word.replace("\"", "\"\"") + "\"";
        }
        return word.matches("[\\w./=:,@+-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
    }
}
