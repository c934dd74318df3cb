package readis.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import readis.kit.Task;
import readis.protocol.Reply;

/// The whole server, with real sockets and real time.
@Task(5)
class BusyServerTest {

    private static final int COMMANDS = 10;

    private final TestServer server = TestServer.start(
            "--enable-debug-command", "yes", "--latency-monitor-threshold", "100");
    private final WireClient client = server.connect();

    @AfterEach
    void stop() {
        client.close();
        server.close();
    }

    /// On a busy machine a single command may be slow and so not count towards the burst. The test then retries.
    @Test
    void aClientThatSendsManyCommandsAtOnceKeepsTheOthersWaiting() {
        for (int i = 0; i < 20 && !events().contains("command-burst"); i++) {
            if (i == 1) {
                System.out.println("retrying: the test saw no burst, which a busy machine can cause");
            }
            send("");
        }
        assertThat(client.call("LATENCY DOCTOR").toString())
                .contains("command-burst: 1 latency spikes", "Most of the last burst was 'debug'");
    }

    @Test
    void aTransactionIsACommand() {
        send("MULTI\r\n");
        client.call("EXEC");
        assertThat(events()).contains("command").doesNotContain("command-burst");
    }

    @Test
    void commandsWorkWhileTheMonitorIsOff() {
        client.call("CONFIG SET latency-monitor-threshold 0");
        assertThat(client.call("SET k v")).as("a command for which only ended() is called").isEqualTo(Reply.OK);
    }

    private List<String> events() {
        return ((Reply.Array) client.call("LATENCY LATEST")).items().stream()
                .map(event -> ((Reply.Bulk) ((Reply.Array) event).items().getFirst()).value().toString()).toList();
    }

    /// Pipelines `first` and then commands of 30 ms each, and reads their replies.
    private void send(String first) {
        client.send(first + "DEBUG SLEEP 0.03\r\n".repeat(COMMANDS));
        for (int i = 0; i < COMMANDS + (first.isEmpty() ? 0 : 1); i++) {
            client.reply();
        }
    }
}
