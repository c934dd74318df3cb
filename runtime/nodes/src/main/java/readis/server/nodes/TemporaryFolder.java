package readis.server.nodes;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import readis.persistence.FileTrees;

/// A folder that is deleted, with its content, on close.
public record TemporaryFolder(Path path) implements AutoCloseable {

    public static TemporaryFolder create() throws IOException {
        // A program that runs in it prints the real path. On macOS, the temporary folder is behind a link.
        return new TemporaryFolder(Files.createTempDirectory("readis").toRealPath());
    }

    @Override
    public void close() {
        FileTrees.cleanUp(path);
    }
}
