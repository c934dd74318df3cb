package readis.client;

import java.util.List;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.Request;

/// The server's role for the prompt, inferred from the replies on one connection.
///
/// The REPL asks for it once. A later change shows when the user causes it, asks with INFO or ROLE, or is refused a write.
final class ServerRole {

    private static final String REPLICA = "(replica)";
    private static final String MASTER = "(master)";

    /// What became of INFO on this connection.
    private enum Query { DUE, REFUSED, ANSWERED }

    private Query query = Query.DUE;
    private String text = "";

    /// Whether the REPL should ask: on a new connection, and after a login if the server refused before.
    boolean isQueryDue() {
        return query == Query.DUE;
    }

    /// The role in the form of [ReplicaStatus].
    String text() {
        return text;
    }

    void assume(String role) {
        text = role;
    }

    void observe(Request request, Reply reply) {
        // The lag and the state of the link are soon out of date, so they are shown only until the next command.
        if (text.startsWith("(replica")) {
            text = REPLICA;
        }
        if (isQueryDue() && request.equals(ReplicaStatus.QUESTION)) {
            query = reply instanceof Reply.Error ? Query.REFUSED : Query.ANSWERED;
        }
        if (reply instanceof Reply.Error(Bytes error)) {
            text = error.toLatin1().startsWith("READONLY ") ? REPLICA : text;
        } else if (query == Query.REFUSED && isLogin(request)) {
            query = Query.DUE;
        } else {
            text = after(request, reply);
        }
    }

    private static boolean isLogin(Request request) {
        return request.name().equalsIgnoreCase("auth") || request.name().equalsIgnoreCase("hello");
    }

    private String after(Request request, Reply reply) {
        return switch (request.name().toLowerCase().toLatin1()) {
            case "info" -> hasReplicationSection(reply) ? ReplicaStatus.of(reply) : text;
            case "role" -> reply instanceof Reply.Array(List<Reply> fields) ? ofRoleReply(fields) : text;
            case "replicaof", "slaveof" -> reply.equals(Reply.OK) ? afterReplicaOf(request) : text;
            case "cluster" -> reply.equals(Reply.OK) && hasFirstArgument(request, "replicate") ? REPLICA : text;
            default -> text;
        };
    }

    private static boolean hasReplicationSection(Reply info) {
        return ReplyFormatter.TEXT.format(info).toLatin1().lines().anyMatch(line -> line.startsWith("role:"));
    }

    /// A replica's reply begins with `slave`. A master's is `master`, its offset and its replicas.
    private static String ofRoleReply(List<Reply> fields) {
        if (!fields.isEmpty() && fields.getFirst().equals(Reply.bulk("slave"))) {
            return REPLICA;
        }
        boolean hasReplicas = fields.size() == 3 && !fields.getLast().equals(Reply.array());
        return hasReplicas ? MASTER : "";
    }

    private String afterReplicaOf(Request request) {
        if (hasFirstArgument(request, "no")) {
            return text.equals(MASTER) ? MASTER : "";
        }
        return REPLICA;
    }

    private static boolean hasFirstArgument(Request request, String word) {
        return request.size() > 1 && request.word(1).equalsIgnoreCase(word);
    }
}
