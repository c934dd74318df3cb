package readis.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.OutputStream;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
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
    void ctrlCBetweenTwoRepetitionsEndsThem() {
        ScriptedServer server = new ScriptedServer(_ -> List.of(Reply.OK));
        AtomicReference<ReplSession> running = new AtomicReference<>();
        ReplyFormatter interrupting = reply -> {
            running.get().interrupt();
            return ReplyFormatter.TERMINAL.format(reply);
        };
        try (ReplSession session = session(server, interrupting)) {
            running.set(session);
            session.run("100 INCR x");
        }
        assertThat(server.heard()).containsExactly("INCR x");
    }

    @Test
    void ctrlCGivesUpTheHintsUntilTheNextConnect() {
        AtomicReference<ReplSession> running = new AtomicReference<>();
        ScriptedServer silent = new ScriptedServer(_ -> {
            running.get().interrupt();
            return List.of();
        });
        try (ReplSession session = session(silent, ReplyFormatter.TERMINAL)) {
            running.set(session);
            List.of("connect localhost 7000", "clear", "help get", "connect localhost 7001").forEach(line -> {
                session.run(line);
                session.nextPrompt();
            });
        }
        assertThat(silent.heard()).filteredOn("COMMAND DOCS"::equals).hasSize(2);
    }

    private static List<Reply> answerWithBacklog(String request) {
        if (request.equals("UNSUBSCRIBE")) {
            return List.of(Reply.array(Reply.bulk("unsubscribe"), Reply.bulk("a"), new Reply.Int(0)));
        }
        List<Reply> replies = new ArrayList<>(Collections.nCopies(BACKLOG, MESSAGE));
        replies.addFirst(Reply.array(Reply.bulk("subscribe"), Reply.bulk("a"), new Reply.Int(1)));
        return replies;
    }

    private static ReplSession session(ScriptedServer server, ReplyFormatter form) {
        PrintStream ignored = new PrintStream(OutputStream.nullOutputStream());
        return new ReplSession(Target.DEFAULT, server, false, form, new Screen(ignored, ignored), () -> 0);
    }
}
