package readis.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.OutputStream;
import java.io.PrintStream;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import readis.laws.Law;
import readis.protocol.Reply;

/// What the REPL sends after a loss. `ReplReconnectProperties` in `docs` tries random losses on a real server.
class SessionGuardTest {

    private static final List<Reply> NO_REPLY = List.of();
    private static final List<Reply> REFUSED = List.of(Reply.error("ERR refused"));
    private static final List<Reply> MOVED = List.of(Reply.error("MOVED 1 127.0.0.1:7001"));

    /// Each is used once. All other requests get OK.
    private final Map<String, List<Reply>> nextReplies = new HashMap<>();
    private final ScriptedServer server = new ScriptedServer(
            request -> nextReplies.containsKey(request) ? nextReplies.remove(request) : List.of(Reply.OK));
    private final PrintStream ignored = new PrintStream(OutputStream.nullOutputStream());
    private final ReplSession session =
            new ReplSession(Target.DEFAULT, server, true, ReplyFormatter.TERMINAL, new Screen(ignored, ignored), () -> 0);

    /// Types the lines, and returns what the server received meanwhile.
    private List<String> type(String... lines) {
        server.heard().clear();
        List.of(lines).forEach(session::run);
        return server.heard();
    }

    private void loseTheConnection() {
        nextReplies.put("PING", NO_REPLY);
        type("PING");
    }

    @ParameterizedTest
    @ValueSource(strings = {"AUTH pw", "HELLO 2 AUTH ann pw"})
    @Law("CLI-8")
    void aRefusedSelectIsRepeatedAfterALogin(String login) {
        loseTheDatabase();
        assertThat(type("FLUSHDB", "SCRIPT KILL")).containsExactly("SELECT 3", "SCRIPT KILL");
        assertThat(type(login, "FLUSHDB")).containsExactly(login, "SELECT 3", "FLUSHDB");
    }

    private void loseTheDatabase() {
        type("SELECT 3");
        loseTheConnection();
        nextReplies.put("SELECT 3", REFUSED);
    }

    @Test
    @Law("CLI-8")
    void nothingRunsAsTheDefaultUserAfterAFailedLogin() {
        type("AUTH ann old");
        loseTheConnection();
        nextReplies.put("AUTH ann old", REFUSED);
        assertThat(type("DEL a", "MONITOR", "AUTH ann new", "DEL b"))
                .containsExactly("AUTH ann old", "AUTH ann new", "DEL b");
    }

    @Test
    @Law("CLI-8")
    void aTransactionIsNotSentWithoutItsWatch() {
        type("WATCH k");
        loseTheConnection();
        assertThat(type("GET k", "MULTI", "SET k 1", "EXEC", "GET j")).containsExactly("GET k", "GET j");
    }

    @Test
    void everyKeyThatARedirectionHasUnwatchedMustBeWatchedAgain() {
        nextReplies.put("WATCH b", MOVED);
        assertThat(type("WATCH a", "WATCH b", "MULTI")).doesNotContain("MULTI");
        assertThat(type("WATCH a", "MULTI")).containsExactly("WATCH a", "MULTI");
    }

    @ParameterizedTest
    @ValueSource(strings = {"MULTI", "SELECT 3", "AUTH ann pw"})
    void aRequestWithoutAReplyStillCountsAsAskedFor(String request) {
        type("SELECT 1");
        nextReplies.put(request, NO_REPLY);
        assertThat(type(request, "FLUSHDB", "FLUSHDB")).doesNotContain("FLUSHDB");
        assertThat(type(request, "FLUSHDB")).containsExactly(request, "FLUSHDB");
    }

    @Test
    void aNamespaceIsRestoredByItsName() {
        nextReplies.put("NSUSE shop", List.of(new Reply.Int(1)));
        type("NSUSE shop");
        loseTheConnection();
        nextReplies.put("NSUSE shop", List.of(new Reply.Int(2)));
        assertThat(type("FLUSHDB")).endsWith("NSUSE shop", "FLUSHDB");
        assertThat(session.nextPrompt()).endsWith("[2]> ");
    }

    @Test
    void aRedirectedExecEndsItsTransaction() {
        nextReplies.put("EXEC", MOVED);
        assertThat(type("MULTI", "EXEC")).containsExactly("MULTI", "EXEC");
        assertThat(session.nextPrompt()).isEqualTo("127.0.0.1:6379> ");
    }
}
