package readis.server;

import static org.assertj.core.api.Assertions.assertThat;
import static readis.build.Await.await;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import readis.build.Processes;
import readis.protocol.Reply;

/// A real process whose real file cannot grow: the system allows it files of 128 kilobytes, and later larger ones again.
/// A full disk does the same, with other words.
@Tag("ci")
class FullDiskProcessTest {

    private static final String LIMITED = "ulimit -S -f 256 && exec \"$@\"";
    private static final int LENGTH = 1000;
    private static final String WORD = "x".repeat(LENGTH);

    @TempDir
    private Path directory;

    @Test
    @Timeout(120)
    void writesAreRefusedUntilThereIsRoomAndNothingIsLost() throws Exception {
        Process process = Processes.start(new ProcessBuilder(limited()).redirectErrorStream(true));
        try (BufferedReader output = process.inputReader();
                WireClient client = WireClient.to(ServeCommandTest.portIn(output))) {
            long accepted = appendUntilRefused(client);
            assertThat(accepted).isGreaterThan(100 * LENGTH);
            assertThat(client.call("STRLEN journal")).isEqualTo(Reply.integer(accepted));
            assertThat(client.call("INFO persistence").toString()).contains("aof_last_write_status:err");

            makeRoom(process);
            long more = appendUntilAccepted(client);
            assertThat(more).isEqualTo(accepted + LENGTH);
            assertThat(client.call("INFO persistence").toString()).contains("aof_last_write_status:ok");
            // Under everysec, a write stays in the buffer while a background fsync runs.
            await(() -> client.call("INFO persistence").toString().contains("aof_buffer_length:0"));
            process.destroyForcibly().waitFor();
            assertThat(lengthAfterRestart()).isEqualTo(more);
        } finally {
            process.destroyForcibly().waitFor();
        }
    }

    private List<String> limited() {
        List<String> words = new ArrayList<>(List.of("sh", "-c", LIMITED, "sh"));
        words.addAll(ServeCommandTest.command("256m", arguments()));
        return words;
    }

    private List<String> arguments() {
        return List.of("--port", "0", "--dir", directory.toString(), "--appendonly", "yes", "--save", "");
    }

    /// How long the string became before the server said no.
    private static long appendUntilRefused(WireClient client) {
        long length = 0;
        while (true) {
            Reply reply = client.call("APPEND journal " + WORD);
            if (reply instanceof Reply.Error) {
                assertThat(reply).isEqualTo(Reply.error("MISCONF Errors writing to the AOF file: File too large"));
                return length;
            }
            length = ((Reply.Int) reply).value();
        }
    }

    private static long appendUntilAccepted(WireClient client) {
        await(() -> client.call("APPEND journal " + WORD) instanceof Reply.Int);
        Reply reply = client.call("STRLEN journal");
        return ((Reply.Int) reply).value();
    }

    private static void makeRoom(Process process) throws IOException, InterruptedException {
        ProcessBuilder limit = new ProcessBuilder("prlimit", "--pid", String.valueOf(process.pid()), "--fsize=unlimited");
        assertThat(Processes.run(limit).status()).isZero();
    }

    private long lengthAfterRestart() throws IOException {
        Process process = Processes.start(new ProcessBuilder(ServeCommandTest.command("256m", arguments()))
                .redirectErrorStream(true));
        try (BufferedReader output = process.inputReader();
                WireClient client = WireClient.to(ServeCommandTest.portIn(output))) {
            return ((Reply.Int) client.call("STRLEN journal")).value();
        } finally {
            process.destroyForcibly();
        }
    }
}
