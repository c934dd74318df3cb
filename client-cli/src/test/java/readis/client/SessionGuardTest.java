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
    private static final List<Reply> QUEUED = List.of(Reply.simple("QUEUED"));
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

    @ParameterizedTest
    @ValueSource(strings = {"PUBLISH news hi", "info", "CONFIG GET databases", "CLUSTER KEYSLOT a", "NSCREATE shop",
        "MEMORY STATS"})
    void aCommandThatUsesNoDatabaseIsSentWithoutIt(String line) {
        loseTheDatabase();
        assertThat(type(line, "FLUSHDB")).containsExactly("SELECT 3", line);
    }

    @ParameterizedTest
    @ValueSource(strings = {"EVAL s 0", "FCALL f 0", "UNKNOWN", "MEMORY Usage k", "XRAY DEL k", "DEBUG POPULATE 1",
        "MULTI;PUBLISH news hi;DEL k;EXEC"})
    void aCommandThatMayUseTheDatabaseIsHeldBack(String lines) {
        loseTheDatabase();
        assertThat(type(lines.split(";", -1))).containsExactly("SELECT 3");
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
    @ValueSource(strings = {"UNWATCH", "RESET", "MULTI;DISCARD", "MULTI;EXEC"})
    void aWatchThatHasEndedIsNotMissed(String ending) {
        type(("WATCH k;" + ending).split(";", -1));
        loseTheConnection();
        assertThat(type("MULTI")).containsExactly("MULTI");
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
    void connectKeepsTheDatabaseUntilTheUserGivesItUp() {
        type("SELECT 3");
        nextReplies.putAll(Map.of("SELECT 3", REFUSED, "SELECT 0", REFUSED));
        assertThat(type("connect localhost 26379", "DBSIZE", "SELECT 0", "DBSIZE"))
                .containsExactly("SELECT 3", "SELECT 0", "DBSIZE");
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

    @Test
    void aSelectWhoseResultFollowsTheArrayOfExecIsRestored() {
        Reply confirmations = Reply.array(confirmation("a", 1), confirmation("b", 2));
        nextReplies.putAll(Map.of("SUBSCRIBE a b", QUEUED, "SELECT 2", QUEUED, "EXEC", List.of(confirmations, Reply.OK)));
        type("MULTI", "SUBSCRIBE a b", "SELECT 2", "EXEC");
        loseTheConnection();
        assertThat(type("FLUSHDB")).containsExactly("SELECT 2", "FLUSHDB");
    }

    private static Reply confirmation(String channel, int count) {
        return Reply.array(Reply.bulk("subscribe"), Reply.bulk(channel), new Reply.Int(count));
    }
}
