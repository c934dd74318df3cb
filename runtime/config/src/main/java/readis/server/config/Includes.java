package readis.server.config;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/// Replaces each `include` line with the lines of the files that it names (Redis: `loadServerConfig`).
///
/// Redis changes its working directory at a `dir` line, so a relative `include` starts at the preceding `dir`. Unlike Redis,
/// a name that matches nothing there is also tried in the directory where the server was started: a skipped file may be the
/// one with the password.
final class Includes {

    private static final Path START_DIRECTORY = Path.of("");

    private final List<ConfigurationLine> expanded = new ArrayList<>();
    /// The real paths of the files being read, to detect cycles.
    private final Deque<Path> open = new ArrayDeque<>();
    private String directory = "";

    private Includes() {
    }

    /// Expands `lines` recursively. An `include` that fails becomes a line with a fault.
    static List<ConfigurationLine> expand(List<ConfigurationLine> lines) {
        Includes includes = new Includes();
        lines.forEach(includes::add);
        return List.copyOf(includes.expanded);
    }

    private void add(ConfigurationLine line) {
        if (line.sets("dir")) {
            directory = line.value();
        }
        if (!line.sets("include")) {
            expanded.add(line);
        } else if (line.value().isEmpty()) {
            refuse(line, "Bad directive or wrong number of arguments. It needs a file name.");
        } else {
            line.values().forEach(name -> include(line, name));
        }
    }

    private void include(ConfigurationLine line, String name) {
        try {
            for (Path file : files(name)) {
                include(line, file);
            }
        } catch (IOException unreadable) {
            refuse(line, ConfigurationText.unreadable(name, unreadable).getMessage());
        } catch (IllegalArgumentException | ConfigurationException unreadable) {
            refuse(line, unreadable.getMessage());
        }
    }

    private void include(ConfigurationLine line, Path file) throws IOException {
        List<ConfigurationLine> lines = ConfigurationLine.read(file);
        // A pipe, such as /dev/stdin, has no real path.
        Path identity = Files.isRegularFile(file) ? file.toRealPath() : file;
        if (open.contains(identity)) {
            refuse(line, "Circular include: the file includes itself, directly or through another file");
        } else {
            open.push(identity);
            lines.forEach(this::add);
            open.pop();
        }
    }

    private void refuse(ConfigurationLine line, String reason) {
        expanded.add(ConfigurationLine.unreadable(line.place(), line.text(), reason));
    }

    /// A pattern may match nothing; a plain name always yields a path, so that a missing file is reported.
    private List<Path> files(String name) throws IOException {
        if (!FilePattern.hasWildcard(name)) {
            Path file = Path.of(directory).resolve(name);
            return List.of(Files.notExists(file) && Files.exists(Path.of(name)) ? Path.of(name) : file);
        }
        List<Path> matches = FilePattern.matches(Path.of(directory), name);
        return matches.isEmpty() ? FilePattern.matches(START_DIRECTORY, name) : matches;
    }
}
