package readis.testing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import readis.persistence.FileTrees;

/// A test server's temporary folder, deleted when the server stops.
record TestFolder(Path path) {

    static TestFolder create() throws IOException {
        return new TestFolder(Files.createTempDirectory("readis-test-"));
    }

    /// Deletes the folder recursively.
    void delete() {
        FileTrees.cleanUp(path);
    }
}
