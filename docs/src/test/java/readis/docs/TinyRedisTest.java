package readis.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Each step of `redis-in-one-file.md` passes the stages of `readis check` that the page says, and fails the next.
@Tag("ci")
class TinyRedisTest {

    private static final String JAVA = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    private static final String FAST_START = "-XX:TieredStopAtLevel=1";

    @TempDir
    private static Path folder;

    @BeforeAll
    static void compile() {
        Examples.compileInto(folder);
    }

    @Test
    void theFinishedServerPassesTheBaseTrack() throws IOException, InterruptedException {
        assertThat(check("TinyRedis", "--track=base", "--timeout=60")).contains("9 passed, 0 failed");
    }

    @Test
    void itCopesWithSplitRequestsAndBinaryValues() throws IOException, InterruptedException {
        assertThat(check("TinyRedis", "--stage=net1,net3", "--timeout=60")).contains("2 passed, 0 failed");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Step1OneClient   | jm1,rg2,wy1 | zu2
            Step2ManyClients | wy1,zu2     | qq0
            Step3Requests    | zu2,qq0     | la7
            """)
    void aStepPassesItsStagesAndNotTheNext(String step, String passed, String next)
            throws IOException, InterruptedException {
        assertThat(check(step, "--stage=" + passed, "--timeout=60")).contains(" passed, 0 failed");
        assertThat(check(step, "--stage=" + next, "--timeout=1")).contains("0 passed, 1 failed");
    }

    private static String check(String program, String stages, String timeout) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(JAVA, FAST_START, "--enable-native-access=ALL-UNNAMED",
                "-cp", System.getProperty("java.class.path"), "readis.server.Main", "check", stages, timeout));
        command.addAll(List.of("--", JAVA, FAST_START, "-cp", folder.toString(), program));
        Path output = folder.resolve("output");
        new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true).redirectOutput(output.toFile())
                .start().waitFor();
        return Repository.read(output);
    }
}
