package readis.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/// A test server's temporary folder, deleted when the server stops.
record TestFolder(Path path) {

    static TestFolder create() throws IOException {
        return new TestFolder(Files.createTempDirectory("readis-test-"));
    }

    /// Deletes the folder recursively.
    void delete() {
        try (Stream<Path> found = Files.walk(path)) {
            List<Path> deepestFirst = found.sorted(Comparator.reverseOrder()).toList();
            for (Path file : deepestFirst) {
                Files.delete(file);
            }
        } catch (IOException kept) {
            throw new UncheckedIOException("The files of a closed TestRedis are still in " + path, kept);
        }
    }
}
