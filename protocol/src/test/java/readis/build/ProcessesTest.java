package readis.build;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("ci")
class ProcessesTest {

    private static final Duration SHORT = Duration.ofMillis(200);

    @Test
    void usage() throws IOException {
        assertThat(Processes.run(new ProcessBuilder("sh", "-c", "echo hi; exit 3")))
                .isEqualTo(new Processes.Exit(3, "hi\n"));
    }

    /// `cat` waits for its input.
    @Test
    void aProcessThatDoesNotExitFailsTheTest() {
        assertThatThrownBy(() -> Processes.run(SHORT, new ProcessBuilder("cat")))
                .hasMessage("timed out after 200 ms waiting until this process exits: cat");
    }

    @Test
    void theLimitEndsAReadAndAWait() throws IOException, InterruptedException {
        Process process = Processes.start(SHORT, new ProcessBuilder("cat"));
        assertThat(process.getInputStream()).isEmpty();
        assertThat(process.waitFor()).isNotZero();
    }
}
