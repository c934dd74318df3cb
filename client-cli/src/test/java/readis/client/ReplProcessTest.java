package readis.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import readis.build.Processes;

/// What the real program does to its terminal.
@Tag("ci")
class ReplProcessTest {

    /// SIGINT and SIGHUP are left out, because a build in the background or under nohup ignores them.
    @ParameterizedTest
    @CsvSource({"exit, false", "TERM, false", "TERM, true", "QUIT, false"})
    void theTerminalIsLeftAsItWasFound(String ending, boolean isBlocked) throws Exception {
        try (RecordingServer server = new RecordingServer(); ReplProcess repl = new ReplProcess()) {
            String found = repl.settings();
            Process process = repl.start(server.port(), "xterm", false);
            repl.awaitText(server.port() + "> ");
            assertThat(repl.settings()).isNotEqualTo(found);
            if (isBlocked) {
                repl.type("BLPOP\r");
                repl.await("BLPOP arrives", () -> !server.received().isEmpty());
            }
            if (ending.equals("exit")) {
                repl.type("exit\r");
            } else {
                String kill = "kill -" + ending + " " + process.pid();
                assertThat(Processes.run(new ProcessBuilder("sh", "-c", kill)).status()).isZero();
            }
            repl.await("the REPL ends", () -> !process.isAlive());
            assertThat(repl.settings()).isEqualTo(found);
            // The terminal echoes this after all that the REPL wrote.
            repl.type("the end");
            repl.awaitText("the end");
            String screen = repl.screen();
            assertThat(screen.lastIndexOf(KeyReader.BRACKETED_PASTE_OFF))
                    .isGreaterThan(screen.lastIndexOf(KeyReader.BRACKETED_PASTE_ON));
            assertThat(screen).doesNotContain("\033=", "\033[?1h", "Exception");
        }
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "reads /proc")
    void aPipeGetsAPlainPrompt() throws IOException {
        try (RecordingServer server = new RecordingServer(); ReplProcess repl = new ReplProcess()) {
            repl.start(server.port(), "xterm", true);
            repl.awaitText(server.port() + "> ");
            repl.type("SELECT 3\r");
            repl.awaitText(server.port() + "[3]> ");
            assertThat(repl.screen()).doesNotContain("\033");
        }
    }
}
