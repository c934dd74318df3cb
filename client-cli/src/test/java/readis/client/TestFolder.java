package readis.client;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// A temporary folder for a property, since jqwik has no `@TempDir`. It holds only files.
record TestFolder(Path path) implements AutoCloseable {

    TestFolder() throws IOException {
        this(Files.createTempDirectory("readis-cli"));
    }

    Path file(String name) {
        return path.resolve(name);
    }

    /// Writes one byte per character.
    Path write(String name, String bytes) throws IOException {
        return Files.writeString(file(name), bytes, StandardCharsets.ISO_8859_1);
    }

    String read(String name) throws IOException {
        return Files.readString(file(name), StandardCharsets.ISO_8859_1);
    }

    List<String> names() {
        return List.of(path.toFile().list());
    }

    @Override
    public void close() throws IOException {
        for (String name : names()) {
            Files.delete(file(name));
        }
        Files.delete(path);
    }
}
