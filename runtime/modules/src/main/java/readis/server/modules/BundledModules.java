package readis.server.modules;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The jars in the `modules` folder next to the server's jar. They are loaded by name, so a configuration that names one
/// survives an upgrade.
///
/// @param folders the folders to search
record BundledModules(List<Path> folders) {

    private static final String SUFFIX = ".jar";

    /// The modules next to the class path entries. (A class loaded from the JVM's cache cannot report its jar.)
    static BundledModules ofThisServer() {
        return new BundledModules(Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(entry -> Path.of(entry).toAbsolutePath().normalize().resolveSibling("modules")).distinct().toList());
    }

    /// The jar of the module called `name`. A name that contains a dot or a slash is a path.
    Optional<Path> find(String name) {
        return name.matches("[\\w-]+")
                ? folders.stream().map(folder -> folder.resolve(name + SUFFIX)).filter(Files::isRegularFile).findFirst()
                : Optional.empty();
    }

    /// How a configuration refers to `jar`: by name if it is bundled, otherwise by path.
    String reference(Path jar) {
        return folders.contains(jar.getParent()) ? name(jar) : jar.toString();
    }

    private static String name(Path jar) {
        return jar.getFileName().toString().replace(SUFFIX, "");
    }

    List<String> names() {
        return folders.stream().filter(Files::isDirectory).flatMap(BundledModules::files).map(BundledModules::name)
                .sorted().toList();
    }

    private static Stream<Path> files(Path folder) {
        try (Stream<Path> files = Files.list(folder)) {
            return files.toList().stream();
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}
