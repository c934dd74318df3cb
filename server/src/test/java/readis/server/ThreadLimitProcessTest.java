package readis.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;
import static readis.build.Await.await;

import java.io.BufferedReader;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import readis.build.Processes;
import readis.protocol.Reply;
import readis.protocol.Request;

/// A process that has reached its thread limit. The limit does not apply to root.
@Tag("ci")
class ThreadLimitProcessTest {

    @TempDir
    private Path directory;

    @Test
    void whatIsStoredIsSavedWithoutANewThread() throws Exception {
        assumeThat(System.getProperty("user.name")).isNotEqualTo("root");
        Process server = start();
        try (BufferedReader output = server.inputReader();
                WireClient client = WireClient.to(ServeCommandTest.portIn(output))) {
            ProcessBuilder limit = new ProcessBuilder("prlimit", "--pid", String.valueOf(server.pid()), "--nproc=1:1");
            assertThat(Processes.run(limit).status()).isZero();
            client.call("SET a 1");
            assertThat(client.call("BGSAVE")).isEqualTo(Reply.simple("Background saving started"));
            await(() -> client.call("INFO persistence").toString().contains("rdb_bgsave_in_progress:0"));
            assertThat(client.call("INFO persistence").toString()).contains("rdb_last_bgsave_status:ok");
            client.call("SET b 2");
            client.send(Request.of("SHUTDOWN", "SAVE"));
            assertThat(client.untilClosed()).isEmpty();
            assertThat(server.waitFor(30, TimeUnit.SECONDS)).isTrue();
        } finally {
            server.destroyForcibly().waitFor();
        }
        Process again = start();
        try (BufferedReader output = again.inputReader();
                WireClient client = WireClient.to(ServeCommandTest.portIn(output))) {
            assertThat(client.call("DBSIZE")).isEqualTo(Reply.integer(2));
        } finally {
            again.destroyForcibly().waitFor();
        }
    }

    private Process start() throws Exception {
        return ServeCommandTest.startWithin("256m", "--port", "0", "--dir", directory.toString());
    }
}
