package readis.server.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import readis.build.RedisPrograms;
import readis.server.nodes.LocalServer;

/// Runs the trial with a redis-server on both sides.
class WideTrialOracleTest {

    private static final String LIST = """
            [list] 10 100
            each = RPUSH k <i>
            size = LLEN k
            """;

    private final ByteArrayOutputStream progress = new ByteArrayOutputStream();

    @TempDir
    private Path folder;

    @Test
    void usage() throws IOException {
        assertThat(run("RESTORE copy 0 <dump> REPLACE")).contains("| list | 100 | `RESTORE copy 0 <dump> REPLACE` |")
                .containsPattern("2 cases: geometric mean [\\d.]+, worst [\\d.]+, largest growth [\\d.]+");
    }

    @Test
    void aCommandThatTheOtherServerLacksIsSkipped() throws IOException {
        assertThat(run("LLEN k\nLLEN k ; NEWER k")).contains("2 cases").doesNotContain("NEWER");
        assertThat(progress.toString()).containsSubsequence("list 10: LLEN k ; NEWER k", "skipped: ");
    }

    @Test
    void aCaseMustNotChangeTheSize() {
        assertThatThrownBy(() -> run("LPOP k")).hasMessageContaining("'LPOP k' must leave the size of its data unchanged");
    }

    @Test
    void anErrorReplyStopsTheTrial() {
        assertThatThrownBy(() -> run("GET k")).hasMessageContaining("WRONGTYPE");
    }

    private String run(String cases) throws IOException {
        assumeTrue(Files.exists(Path.of("/proc/self/schedstat")), "needs Linux's CPU times");
        try (LocalServer first = start("first"); LocalServer second = start("second")) {
            return new WideTrial(Dataset.parse(LIST + cases), 1, new PrintStream(progress)).run(first, second);
        }
    }

    private LocalServer start(String name) throws IOException {
        return LocalServer.start(name, List.of(RedisPrograms.path("redis-server")),
                Files.createDirectory(folder.resolve(name)), List.of("--save", ""));
    }
}
