package readis.pubsub;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.assertj.core.presentation.StandardRepresentation;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.ReplyText;
import readis.protocol.Request;
import readis.protocol.RespVersion;
import readis.protocol.command.Session;

/// Plays commands and events on a [Studio], and records them for a failure's report. Events are in parentheses.
final class Transcript {

    static final String ROUND = "(a round of the event loop ends)";
    static final String IN_SCRIPT = "(in a script) ";
    static final String EXEC_BEGINS = "(EXEC begins)";
    static final String EXEC_ENDS = "(EXEC ends)";
    static final String FROM_MASTER = "(from the master) ";
    static final String CLUSTER = "(the server joins a cluster)";
    static final String SLOT_LOST = "(the slot of a moves to another node)";
    static final String SECOND = "(a second passes)";
    static final String EXPIRY = "(active expiry deletes k)";
    static final String EVICTION = "(k is evicted)";

    /// Makes an assertion show replies as [#text] does.
    static final StandardRepresentation REPLIES = new StandardRepresentation() {
        @Override
        public String toStringOf(Object value) {
            return value instanceof Reply reply ? text(reply) : super.toStringOf(value);
        }
    };

    private final Studio server;
    private final List<Step> steps = new ArrayList<>();

    Transcript(Studio server) {
        this.server = server;
    }

    /// Plays lines that are separated by semicolons, and returns the last reply.
    Reply play(int client, String lines) {
        Reply reply = Reply.NONE;
        for (String line : lines.split("; ", -1)) {
            steps.add(new Step(client, line));
            server.keyspace().skipUnneededListeners();
            reply = playLine(client, line);
        }
        return reply;
    }

    private Reply playLine(int client, String line) {
        switch (line) {
            case Step.LEAVE -> server.leave(client);
            case ROUND -> server.messages().beforeSleep();
            case EXEC_BEGINS -> server.keyspace().effects().begin();
            case EXEC_ENDS -> server.keyspace().effects().end(server.session(client).database(), Request.of("EXEC"));
            case CLUSTER -> server.messages().publishAlsoTo((_, _, _) -> { });
            case SLOT_LOST -> server.messages().endShardSubscriptions(Bytes.of("a")::equals);
            case SECOND -> server.clock().advance(Duration.ofSeconds(1));
            case EXPIRY -> server.keyspace().of(server.session(client)).expire(Bytes.of("k"));
            case EVICTION -> server.keyspace().of(server.session(client)).evict(Bytes.of("k"));
            case "HELLO 2" -> server.speak(client, RespVersion.RESP2);
            case "HELLO 3" -> server.speak(client, RespVersion.RESP3);
            case "RESET" -> server.messages().forget(server.session(client));
            case "SELECT 1" -> server.session(client).select(1);
            default -> {
                return run(server.session(client), line);
            }
        }
        return Reply.NONE;
    }

    private Reply run(Session session, String line) {
        if (line.startsWith(IN_SCRIPT)) {
            server.keyspace().effects().begin();
            Reply reply = server.ask(session.forScript(), line.substring(IN_SCRIPT.length()));
            server.keyspace().effects().end(session.database(), Request.of("EVAL"));
            return reply;
        }
        if (line.startsWith(FROM_MASTER)) {
            return server.ask(Session.forReplay(), line.substring(FROM_MASTER.length()));
        }
        return server.ask(session, line);
    }

    /// The pushes that a client has received since the last call.
    List<String> received(int client) {
        return server.heard(client).stream().map(Transcript::text).toList();
    }

    /// Checks what a client has received since the last call, in any order.
    void assertReceived(int client, List<String> expected) {
        assertThat(received(client).stream().sorted().toList()).as(() -> "pushes to client " + client + " after " + this)
                .isEqualTo(expected.stream().sorted().toList());
    }

    /// A reply or a push on one line, such as `invalidate [k]`.
    static String text(Reply reply) {
        return switch (reply) {
            case Reply.Push(List<Reply> items) -> items.stream().map(Transcript::text).collect(Collectors.joining(" "));
            case Reply.Several(List<Reply> items) -> items.stream().map(Transcript::text).collect(Collectors.joining(", "));
            case Reply.Null _ -> "(nil)";
            default -> ReplyText.of(reply);
        };
    }

    @Override
    public String toString() {
        return steps.stream().map(Step::toString).collect(Collectors.joining(", "));
    }
}
