package readis.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import readis.client.CannedServer.Step;
import readis.client.RealRedis.Outcome;

/// The messages that explain a failure. [ExitStatusProperties] has the rules for the status.
class LostConnectionTest {

    private static final String LOST = "Error: Server closed the connection\n";

    @ParameterizedTest
    @ValueSource(strings = {"WATCH k", "MULTI"})
    void linesStopWhenTheirTransactionIsLost(String first) throws IOException {
        List<Step> steps = List.of(new Step(first.substring(0, 5), "+OK\r\n"), new Step("GET", ""));
        Outcome outcome = CannedServer.run(steps, first + "\nGET k\nCLEAR\n");
        assertThat(outcome.out()).isEqualTo("OK\n");
        assertThat(outcome.err()).startsWith(LOST + "Stopped: ");
        assertThat(outcome.status()).isOne();
    }

    @ParameterizedTest
    @ValueSource(strings = {"FLUSHDB", "UNKNOWN"})
    void oneCommandIsNotSentAfterAFailedSelect(String command) throws IOException {
        List<Step> steps = List.of(new Step("SELECT", "-ERR refused\r\n"), new Step(command, "+OK\r\n"));
        Outcome outcome = CannedServer.run(steps, "", "-n", "99", command);
        assertThat(outcome.out()).isEmpty();
        assertThat(outcome.err()).contains("Not sent: SELECT 99 has failed");
        assertThat(outcome.status()).isOne();
    }

    @Test
    void anUnfinishedScanFails() throws IOException {
        List<Step> steps = List.of(new Step("SCAN", "*2\r\n$1\r\n7\r\n*1\r\n$1\r\nk\r\n"));
        assertThat(CannedServer.run(steps, "", "--scan")).isEqualTo(new Outcome("k\n", LOST, 1));
    }

    @Test
    void anUnfinishedPipeFailsWithTheServersReason() throws IOException {
        Outcome outcome = CannedServer.run(List.of(new Step("*x", "+OK\r\n-ERR Protocol error\r\n")), "*x\r\n", "--pipe");
        assertThat(outcome.err())
                .isEqualTo("ERR Protocol error\nError after 2 replies from the server: Server closed the connection\n");
        assertThat(outcome.status()).isOne();
    }

    @Test
    void aPipeWithoutRepliesTimesOut() throws IOException {
        Outcome outcome = CannedServer.run(List.of(new Step("never", "")), "PING\n", "--pipe", "--pipe-timeout", "0.01");
        assertThat(outcome.out()).endsWith("Waiting for the last reply...\nerrors: 1, replies: 0\n");
        assertThat(outcome.err()).startsWith("No replies for");
        assertThat(outcome.status()).isOne();
    }
}
