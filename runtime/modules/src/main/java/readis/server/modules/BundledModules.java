package readis.server.modules;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The modules that come with Readis, which are loaded by their names: `loadmodule tagging`.
///
/// They are jars in the folder `modules` beside the server's own jar, wherever that has been installed. So a configuration
/// that names one outlives an upgrade.
///
/// @param folders where they are looked for
record BundledModules(List<Path> folders) {

    private static final String SUFFIX = ".jar";

    /// Those beside what Java runs. (A class that comes from a cache of the JVM cannot tell its jar.)
    static BundledModules ofThisServer() {
        return new BundledModules(Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(entry -> Path.of(entry).toAbsolutePath().normalize().resolveSibling("modules")).distinct().toList());
    }

    /// The jar of the module called `name`. What has a dot or a slash in it is a path.
    Optional<Path> find(String name) {
        return name.matches("[\\w-]+")
                ? folders.stream().map(folder -> folder.resolve(name + SUFFIX)).filter(Files::isRegularFile).findFirst()
                : Optional.empty();
    }

    /// What to write for `jar`, so that it is found again: its name, or the path where it is none of these.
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
