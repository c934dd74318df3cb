package readis.server.admin;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// A static file of the console, read from the jar. No other file is reachable.
///
/// @param type its content type
record ConsoleFile(String type, byte[] content) {

    private static final String SCRIPT = "text/javascript; charset=utf-8";

    private static final Set<String> SCRIPTS = Set.of("api.js", "charts.js", "clients.js", "command.js", "console.js",
            "dom.js", "keys.js", "overview.js", "topology.js", "value.js", "xray.js");

    /// The types of the other files, by name.
    private static final Map<String, String> TYPES = Map.of(
            "index.html", "text/html; charset=utf-8",
            "console.css", "text/css; charset=utf-8",
            "icon.svg", "image/svg+xml");

    /// The file at this path of the admin pages.
    static Optional<ConsoleFile> at(String path) {
        String name = path.equals("/") ? "index.html" : path.substring(1);
        return Optional.ofNullable(SCRIPTS.contains(name) ? SCRIPT : TYPES.get(name))
                .map(type -> new ConsoleFile(type, read(name)));
    }

    private static byte[] read(String name) {
        try (InputStream file = ConsoleFile.class.getResourceAsStream("console/" + name)) {
            return file.readAllBytes();
        } catch (IOException broken) {
            throw new UncheckedIOException(broken);
        }
    }
}
