package readis.persistence;

import java.nio.file.Path;

/// The shell command with which a refused start advises the user to set a file aside.
public final class MoveCommand {

    private MoveCommand() {
    }

    /// An `mv` command that appends `now` to the name of `file`.
    ///
    /// @param now in Unix milliseconds; it makes the new name unique, so that nothing is overwritten
    public static String aside(Path file, long now) {
        return "mv %s %s".formatted(quoted(file.toString()), quoted(file + "." + now));
    }

    private static String quoted(String path) {
        return "'" + path.replace("'", "'\\''") + "'";
    }
}
