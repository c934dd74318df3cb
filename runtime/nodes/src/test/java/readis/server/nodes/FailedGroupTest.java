package readis.server.nodes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static readis.build.Await.await;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import readis.persistence.UnrecoverableException;
import readis.server.config.NodeSettings;

/// The server is not on this module's class path, so each node exits at once. [RunningGroupTest] has nodes that stay.
@Timeout(30)
class FailedGroupTest {

    private final PrintStream originalOut = System.out;
    private final PrintStream originalErr = System.err;
    private final ByteArrayOutputStream output = new ByteArrayOutputStream();
    private final int one = FreePorts.next();
    private final int two = FreePorts.next();

    @TempDir
    private Path folder;

    @BeforeEach
    void captureOutput() {
        System.setOut(new PrintStream(output, true, StandardCharsets.UTF_8));
        System.setErr(System.out);
    }

    @AfterEach
    void restoreOutput() {
        System.setOut(originalOut);
        System.setErr(originalErr);
    }

    @Test
    void theBannerAndEachNodesLogAreShownAndTheLastRunsFileIsRestored() throws IOException, InterruptedException {
        Path lastRun = write(one, "generated.conf", "requirepass old\n");

        assertThat(serve("save: ''", "role: replica")).as("the exit status").isOne();

        assertThat(printed()).contains("Starting 2 servers.", one + "   master", two + "   replica of " + one,
                "Warning: 'requirepass' no longer applies", "Warning: master " + one + " persists nothing",
                "Warning: the nodes of this group persist differently", two + " | has exited with status 1")
                .containsPattern(one + " \\| .*readis\\.server\\.Main").doesNotContain("cluster");
        assertThat(lastRun).hasContent("requirepass old\n");
    }

    @Test
    void aClusterSaysWhichNodeItLacks() throws IOException, InterruptedException {
        serve("shard: a", "shard: b");

        await(() -> printed().contains("failed to form"));
        assertThat(printed()).containsPattern("failed to form a cluster: node (%s|%s) has exited".formatted(one, two));
        assertThat(folder.resolve(one + "/generated.conf")).content().contains("\ncluster-enabled yes\n");
    }

    @ParameterizedTest
    @CsvSource({"role: master, role: replica, overwrite the data", "shard: a, shard: b, must be empty to join"})
    void aStartThatWouldLoseKeysChangesNothing(String first, String second, String reason) throws IOException {
        write(two, "dump.rdb", "keys");

        assertThatThrownBy(() -> serve(first, second)).isInstanceOf(UnrecoverableException.class)
                .hasMessageContaining(reason);
        assertThat(folder.resolve(one + "/generated.conf")).doesNotExist();
    }

    @Test
    void aFolderThatCannotBeCreatedIsNamed() throws IOException {
        Files.createFile(folder.resolve(String.valueOf(one)));

        assertThatThrownBy(() -> serve("role: master", "role: replica")).hasMessageContaining("Cannot set up node " + one);
    }

    private Path write(int port, String name, String content) throws IOException {
        return Files.writeString(Files.createDirectories(folder.resolve(String.valueOf(port))).resolve(name), content);
    }

    private int serve(String first, String second) throws IOException, InterruptedException {
        Path yaml = Files.writeString(folder.resolve("nodes.yaml"), "dir: '%s'\nnodes: [{port: %s, %s}, {port: %s, %s}]"
                .formatted(folder.toString().replace("'", "''"), one, first, two, second));
        return NodeGroup.serve(yaml, NodeSettings.ofFile(yaml).orElseThrow());
    }

    private String printed() {
        return output.toString(StandardCharsets.UTF_8);
    }
}
