package readis.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import readis.server.TestServer;
import readis.server.WireClient;

/// What the book promises of the REPL, on a screen of 80 columns.
class ReplScreenTest {

    private static final String SUBSCRIBED = "127.0.0.1:6379(subscribed mode)>";

    private final TestServer server = TestServer.start();
    private final WireClient other = server.connect();
    private final ReplUser user = ReplUser.at(server.port(), 80);

    @AfterEach
    void leave() {
        try (server; other) {
            user.close();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"HELLO 2", "HELLO 3"})
    void aMessageAppearsAboveTheLineThatIsBeingTyped(String hello) {
        user.call(hello);
        user.call("SUBSCRIBE a b");
        user.press("UNSUB");
        awaitEnding(SUBSCRIBED + " UNSUB");
        other.call("PUBLISH a hi");
        awaitEnding("1) \"message\"", "2) \"a\"", "3) \"hi\"", SUBSCRIBED + " UNSUB");
        user.endLine("SCRIBE\r");
        awaitEnding("3) (integer) 0", "127.0.0.1:6379>");
    }

    @Test
    void aSubscriberLearnsAtOnceThatItsConnectionIsLost() {
        user.call("SUBSCRIBE a");
        other.call("CLIENT KILL TYPE pubsub");
        assertThat(user.read(1)).contains("Subscribe again");
        assertThat(user.call("PING")).isEqualTo("Connection lost and opened again.\nPONG");
        assertThat(user.awaitPrompt()).isEqualTo("127.0.0.1:6379>");
    }

    @Test
    void aMonitorSeesOnlyWhatWasTyped() {
        other.call("MONITOR");
        for (String key : List.of("a", "b")) {
            user.call("help get");
            user.call("");
            user.call("GET " + key);
            assertThat(other.reply().toString()).contains("\"GET\" \"" + key + "\"");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"SET ", "set greeting ", "SET greeting \"hello, reader\" ", "XRAY SET ", "xray set k v "})
    void theHintForSetShowsEx(String typed) {
        user.press(typed);
        user.awaitScreen("EX", screen -> String.join("\n", screen).matches(".*" + typed + ".*\\[EX seconds.*"));
    }

    @Test
    void xrayIsInTheHelpAndItsCommandIsCompleted() {
        assertThat(user.call("help")).contains("XRAY SET greeting hello");
        user.call("XRAY objec\tenc\tk");
        assertThat(user.screen()).contains("127.0.0.1:6379> XRAY OBJECT ENCODING k");
    }

    private void awaitEnding(String... lines) {
        String ending = String.join("\n", lines);
        user.awaitScreen(ending, screen -> String.join("\n", screen).endsWith(ending));
    }
}
