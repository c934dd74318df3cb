package readis.persistence;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import readis.protocol.OperatingSystem;

/// The shell commands with which a refused start advises the user to move or copy files. On Windows they call
/// PowerShell, so that the same line works there and in `cmd.exe`.
public final class MoveCommand {

    private MoveCommand() {
    }

    /// One line of `mv` commands that append `now` to the name of each file.
    ///
    /// @param now in Unix milliseconds; it makes the new names unique, so that nothing is overwritten
    public static String aside(List<Path> files, long now) {
        return line(files.stream().map(file -> command("mv", file, file + "." + now)).collect(Collectors.joining("; ")));
    }

    /// One line that keeps a copy of `source`, sets `replaced` [aside][#aside], and renames `source` to `target`. It stops
    /// at the first failure, so a full disk or a second run leaves the files in place.
    public static String install(Path source, Path target, List<Path> replaced, long now) {
        List<String> commands = new ArrayList<>();
        commands.add(command("cp", source, source + "." + now));
        replaced.forEach(file -> commands.add(command("mv", file, file + "." + now)));
        commands.add(command("mv", source, target.toString()));
        return line(String.join(OperatingSystem.IS_WINDOWS ? " -ErrorAction Stop; " : " && ", commands));
    }

    public static String copy(Path from, Path to) {
        return line(command("cp", from, to.toString()));
    }

    private static String command(String name, Path from, String to) {
        String form = OperatingSystem.IS_WINDOWS ? "%s -LiteralPath %s -Destination %s" : "%s %s %s";
        return form.formatted(name, quoted(from.toString()), quoted(to));
    }

    private static String line(String commands) {
        return OperatingSystem.IS_WINDOWS ? "powershell -NoProfile -Command \"" + commands + "\"" : commands;
    }

    private static String quoted(String path) {
        return OperatingSystem.IS_WINDOWS ? quotedForPowerShell(path) : "'" + path.replace("'", "'\\''") + "'";
    }

    /// PowerShell also ends a string at a typographic apostrophe, U+2018 to U+201B. Each kind is escaped by doubling it.
    static String quotedForPowerShell(String path) {
        return "'" + path.replaceAll("['\u2018-\u201B]", "$0$0") + "'";
    }
}
