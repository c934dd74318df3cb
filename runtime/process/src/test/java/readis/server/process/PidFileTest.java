package readis.server.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PidFileTest {

    @TempDir
    private Path folder;

    @Test
    void usage() {
        PidFile file = new PidFile(folder, "server.pid");

        file.write();
        assertThat(folder.resolve("server.pid")).content().isEqualTo(ProcessHandle.current().pid() + "\n");

        assertThat(logOf(file::remove)).containsExactly("Removing the pid file.");
        assertThat(folder).isEmptyDirectory();
        assertThat(logOf(file::remove)).as("the log of a second removal").isEmpty();
    }

    @Test
    void anEmptyNameMeansNoFile() {
        PidFile none = new PidFile(folder, "");

        assertThat(logOf(none::write)).isEmpty();
        assertThat(none.delete()).isFalse();
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void aFailureIsOnlyLogged() throws IOException {
        Files.createDirectories(folder.resolve("taken/content"));
        PidFile file = new PidFile(folder, "taken");

        assertThat(logOf(file::write)).singleElement().asString().startsWith("Failed to write");
        assertThat(logOf(file::remove)).singleElement().asString().startsWith("Failed to remove");
    }

    private static List<String> logOf(Runnable work) {
        List<String> log = new ArrayList<>();
        Log.capture((text, _) -> log.add(text), work);
        return log;
    }
}
