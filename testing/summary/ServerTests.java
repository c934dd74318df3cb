import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Collectors;

/// Selects the tests that a module of `runtime` has in `server`, because they need a whole server.
final class ServerTests {

    private static final String LIST = "runtime/server-tests.properties";

    private ServerTests() {
    }

    /// Adds `server` to the `tested` modules if it has tests of theirs, and limits it to those tests.
    static void addTo(Set<Path> tested, MavenBuild build) {
        Path root = build.modules().get(0);
        Path server = root.resolve("server");
        if (tested.contains(server) || !build.modules().contains(server) || build.options().containsKey("test")) {
            return;
        }
        Properties list = read(root.resolve(LIST));
        String selection = list.stringPropertyNames().stream().filter(module -> tested.contains(root.resolve(module)))
                .map(list::getProperty).collect(Collectors.joining(","));
        if (!selection.isEmpty()) {
            tested.add(server);
            // Unlike -Dtest, this applies to one module, and the profile still excludes its tags, which may leave no test.
            build.properties(server).setProperty("test", selection);
            build.properties(server).setProperty("failIfNoTests", "false");
            build.properties(server).setProperty("surefire.failIfNoSpecifiedTests", "false");
        }
    }

    private static Properties read(Path file) {
        try (Reader reader = Files.newBufferedReader(file)) {
            Properties list = new Properties();
            list.load(reader);
            return list;
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}
