package readis.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import readis.protocol.Reply;
import readis.protocol.Request;

/// Changes to the `dir` folder while the server runs.
class DataFolderTest {

    @TempDir
    private Path parent;
    private Path folder;

    @BeforeEach
    void makeFolder() throws IOException {
        folder = Files.createDirectory(parent.resolve("data"));
    }

    private TestServer start() {
        return TestServer.startOnSystemClock("--dir", folder.toString(), "--save", "", "--enable-protected-configs", "yes");
    }

    /// The server resolves the folder by name and does not recreate it, because the data is in the old one.
    @Test
    void aFolderThatWasRenamedIsMissedUntilItIsBack() throws IOException {
        try (TestServer server = start(); WireClient client = server.connect()) {
            client.call("SET a 1");
            Path renamed = Files.move(folder, parent.resolve("renamed"));
            assertThat(client.call("SAVE")).isEqualTo(Reply.error("ERR"));
            assertThat(client.call("CONFIG SET appendonly yes").toString()).contains("Unable to turn on AOF");
            assertThat(parent).isDirectoryNotContaining("glob:**/data");
            Files.move(renamed, folder);
            assertThat(client.call("SAVE")).isEqualTo(Reply.OK);
            assertThat(client.call("CONFIG SET appendonly yes")).isEqualTo(Reply.OK);
        }
    }

    /// Redis would resolve the second against the first, and look for `src/target`.
    @Test
    void eachRelativeDirIsResolvedAgainstTheStartDirectory() throws IOException {
        try (TestServer server = TestServer.start("--dir", "src", "--dir", "target", "--save", "");
                WireClient client = server.connect()) {
            assertThat(client.call("CONFIG GET dir").toString()).contains(Path.of("target").toRealPath().toString());
        }
    }

    @Test
    void withoutAFileNameTheServerStartsAndSavesNothing() {
        try (TestServer server = TestServer.start("--dir", folder.toString(), "--dbfilename", "", "--save", "\"\"");
                WireClient client = server.connect()) {
            assertThat(client.call("SAVE")).isEqualTo(Reply.error("ERR"));
            assertThat(parent.toFile().list()).containsExactly("data");
            assertThat(folder).isEmptyDirectory();
        }
    }

    @Test
    void aNameThatNoFileCanHaveIsRefusedWhenItIsSet() {
        try (TestServer server = start(); WireClient client = server.connect()) {
            assertThat(client.call(Request.of("CONFIG", "SET", "dbfilename", "a\0b"))).isEqualTo(Reply.error(
                    "ERR CONFIG SET failed (possibly related to argument 'dbfilename') - dbfilename must be a valid "
                            + "file name on this system"));
            assertThat(client.call("SAVE")).isEqualTo(Reply.OK);
            assertThat(folder.resolve("dump.rdb")).exists();
        }
    }
}
