package readis.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import readis.protocol.Reply;

/// The REPL on a connection that is very busy, or lost.
class ReplSessionTest {

    private static final int BACKLOG = 1000;
    private static final Reply MESSAGE = Reply.array(Reply.bulk("message"), Reply.bulk("a"), Reply.bulk("x"));

    @Test
    void aCommandIsSentWithoutWaitingForAPauseInTheMessages() {
        ScriptedServer server = new ScriptedServer(ReplSessionTest::answerWithBacklog);
        List<String> lastRequestAtEachMessage = new ArrayList<>();
        ReplyFormatter recording = reply -> {
            if (reply.equals(MESSAGE)) {
                lastRequestAtEachMessage.add(server.heard().getLast());
            }
            return ReplyFormatter.TERMINAL.format(reply);
        };
        try (ReplSession session = session(server, recording)) {
            session.run("SUBSCRIBE a");
            session.run("UNSUBSCRIBE");
            assertThat(session.isSubscribed()).isFalse();
        }
        assertThat(lastRequestAtEachMessage).hasSize(BACKLOG).last().isEqualTo("UNSUBSCRIBE");
    }

    @Test
    void aFailedRoleQueryLeavesReconnectingToTheNextCommand() {
        ScriptedServer server = new ScriptedServer(request -> request.startsWith("INFO") ? List.of() : List.of(Reply.OK));
        try (ReplSession session = session(server, ReplyFormatter.TERMINAL)) {
            session.connect();
            assertThat(session.nextPrompt()).isEqualTo("127.0.0.1:6379> ");
            session.run("PING");
        }
        assertThat(server.heard()).containsExactly("COMMAND DOCS", "INFO replication", "PING");
    }

    @Test
    void aMistypedConnectKeepsTheHints() {
        ScriptedServer server = new ScriptedServer(_ -> List.of(SampleDocs.reply()));
        try (ReplSession session = session(address -> {
            if (!address.equals(Target.DEFAULT.address())) {
                throw new IOException("Connection refused");
            }
            return server.open(address);
        }, ReplyFormatter.TERMINAL)) {
            session.connect();
            session.nextPrompt();
            assertThat(type(session, "connect localhost 7000")).isEqualTo(Prompt.NOT_CONNECTED);
            assertThat(session.hints().hint("DEL ")).isEqualTo("key [key ...]");
        }
    }

    /// The user presses Ctrl-C whenever the REPL waits for the server, which falls silent after the first line.
    @ParameterizedTest
    @CsvSource({"PING, connect localhost 7000, not connected>", "AUTH secret, help nosuch, not connected>",
        "REPLICAOF localhost 7000, GET k, 127.0.0.1:6379(replica)>"})
    void oneCtrlCGivesThePromptBack(String first, String second, String prompt) {
        AtomicReference<ReplSession> waiting = new AtomicReference<>();
        ScriptedServer server = new ScriptedServer(_ -> {
            if (waiting.get() == null) {
                return List.of(Reply.OK);
            }
            waiting.get().interrupt();
            return List.of();
        });
        try (ReplSession session = session(server, ReplyFormatter.TERMINAL)) {
            type(session, first);
            waiting.set(session);
            server.heard().clear();
            assertThat(type(session, second)).isEqualTo(prompt + " ");
            assertThat(server.heard()).hasSize(1);
            waiting.set(null);
            server.heard().clear();
            type(session, "PING");
            assertThat(server.heard()).contains("INFO replication").doesNotContain("COMMAND DOCS");
        }
    }

    /// Runs `line` as [Repl] does, and returns the next prompt.
    private static String type(ReplSession session, String line) {
        session.clearInterrupt();
        session.run(line);
        return session.nextPrompt();
    }

    private static List<Reply> answerWithBacklog(String request) {
        if (request.equals("UNSUBSCRIBE")) {
            return List.of(Reply.array(Reply.bulk("unsubscribe"), Reply.bulk("a"), new Reply.Int(0)));
        }
        List<Reply> replies = new ArrayList<>(Collections.nCopies(BACKLOG, MESSAGE));
        replies.addFirst(Reply.array(Reply.bulk("subscribe"), Reply.bulk("a"), new Reply.Int(1)));
        return replies;
    }

    private static ReplSession session(Dialogue.Connector server, ReplyFormatter form) {
        PrintStream ignored = new PrintStream(OutputStream.nullOutputStream());
        return new ReplSession(Target.DEFAULT, server, false, form, new Screen(ignored, ignored), () -> 0);
    }
}
