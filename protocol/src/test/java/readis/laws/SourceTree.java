package readis.laws;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// Finds the project's source files by class name. Exercises are left out, because their starters repeat those names.
final class SourceTree {

    private static final List<Path> MODULES = modules(root()).toList();
    private static final List<Path> FILES = MODULES.stream().map(module -> module.resolve("src"))
            .flatMap(SourceTree::files).toList();

    private SourceTree() {
    }

    /// The file of a top-level class, given by its full name or by any unambiguous suffix of it; or a Lua file.
    static Path file(String type) {
        String path = type.endsWith(".lua") ? type : type.replace('.', '/') + ".java";
        List<Path> found = FILES.stream().filter(file -> file.endsWith(path)).toList();
        assertThat(found).as("source files of %s%n%s", type, PlantedBug.ADAPT).hasSize(1);
        return found.getFirst();
    }

    static String fullName(String type) {
        String dotted = file(type).toString().replace(File.separatorChar, '.');
        return dotted.replaceFirst(".*\\.src\\.\\w+\\.java\\.(.*)\\.java", "$1");
    }

    /// The folders with the compiled tests of all modules.
    static List<Path> testClasses() {
        return MODULES.stream().map(module -> module.resolve("target/test-classes")).toList();
    }

    static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    static Path root() {
        return Stream.iterate(Path.of("").toAbsolutePath(), folder -> folder != null, Path::getParent)
                .filter(folder -> Files.exists(folder.resolve("protocol/pom.xml"))).findFirst()
                .orElseThrow(() -> new IllegalStateException("planted bugs need the sources: run them inside the project"));
    }

    private static Stream<Path> modules(Path folder) {
        Stream<Path> nested = children(folder).stream()
                .filter(child -> !child.getFileName().toString().matches("src|target|exercises|\\..*"))
                .flatMap(SourceTree::modules);
        return Files.exists(folder.resolve("pom.xml")) ? Stream.concat(Stream.of(folder), nested) : nested;
    }

    private static Stream<Path> files(Path path) {
        return Files.isRegularFile(path) ? Stream.of(path) : children(path).stream().flatMap(SourceTree::files);
    }

    private static List<Path> children(Path folder) {
        File[] children = folder.toFile().listFiles();
        return children == null ? List.of() : Stream.of(children).map(File::toPath).toList();
    }
}
