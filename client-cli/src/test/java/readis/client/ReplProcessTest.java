package readis.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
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
            Process process = repl.start(server.port(), "xterm");
            repl.awaitText(server.port() + "> ");
            assertThat(repl.settings()).isNotEqualTo(found);
            if (isBlocked) {
                repl.type("BLPOP\r");
                repl.await("BLPOP arrives", () -> !server.received().isEmpty());
            }
            if (ending.equals("exit")) {
                repl.type("exit\r");
            } else {
                signal(process, ending);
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
            Process process = repl.startPiped(server.port());
            repl.type("SELECT 3\r");
            assertThat(readThrough(server.port() + "[3]> ", process, repl)).doesNotContain("\033");
        }
    }

    /// As in `readis cli | head`. The next write is a prompt, or a reply.
    @ParameterizedTest
    @CsvSource({"false, PING", "true, PING", "true, ''"})
    @EnabledOnOs(value = OS.LINUX, disabledReason = "reads /proc")
    void aClosedPipeEndsTheReplQuietly(boolean readsFirstPrompt, String line) throws IOException {
        try (RecordingServer server = new RecordingServer(); ReplProcess repl = new ReplProcess()) {
            Process process = repl.startPiped(server.port());
            if (readsFirstPrompt) {
                readThrough(server.port() + "> ", process, repl);
            }
            process.getInputStream().close();
            repl.type(line + "\r");
            repl.await("the REPL ends", () -> !process.isAlive());
            repl.type("the end");
            repl.awaitText("the end");
            assertThat(repl.screen()).as("only the terminal's echo").isEqualTo(line + "\r\nthe end");
            assertThat(process.exitValue()).isEqualTo(141);
        }
    }

    /// As in `readis cli | less`. Ctrl-C takes the same way out of the JVM as SIGTERM.
    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "reads /proc")
    void aSignalEndsASubscriberWhosePipeIsFull() throws Exception {
        String moreThanAPipeHolds = "x".repeat(2_000_000);
        try (RecordingServer server = new RecordingServer(); ReplProcess repl = new ReplProcess()) {
            Process process = repl.startPiped(server.port());
            repl.type("SUBSCRIBE a\r");
            readThrough("(subscribed mode)> ", process, repl);
            server.send("*3\r\n$7\r\nmessage\r\n$1\r\na\r\n$2000000\r\n" + moreThanAPipeHolds + "\r\n");
            readThrough("xxx", process, repl);

            signal(process, "TERM");

            repl.await("the REPL ends", () -> !process.isAlive());
        }
    }

    /// Reads the client's piped output up to the end of `text`, and returns it.
    private static String readThrough(String text, Process process, ReplProcess repl) {
        InputStream pipe = process.getInputStream();
        StringBuilder output = new StringBuilder();
        repl.await(text + " is in the pipe", () -> {
            while (output.indexOf(text) < 0 && pipe.available() > 0) {
                output.append((char) pipe.read());
            }
            return output.indexOf(text) >= 0;
        });
        return output.toString();
    }

    private static void signal(Process process, String name) throws IOException, InterruptedException {
        String kill = "kill -" + name + " " + process.pid();
        assertThat(Processes.run(new ProcessBuilder("sh", "-c", kill)).status()).isZero();
    }
}
