package readis.client;

import java.util.Map;
import java.util.stream.Collectors;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.Request;

/// The replication status in the prompt: the server's role and lag.
///
///     127.0.0.1:6379(master)>                         it has replicas; a standalone server shows no role
///     127.0.0.1:6380(replica)>                        it has applied all that it has got from its master
///     127.0.0.1:6380(replica, 4096 bytes behind)>     it has received more than it has applied
///     127.0.0.1:6380(replica, link down for 12 s)>    it is disconnected from its master
final class ReplicaStatus {

    /// The request for the status.
    static final Request QUESTION = Request.of("INFO", "replication");

    private ReplicaStatus() {
    }

    /// The prompt text for this reply; empty if the server does not replicate or report its status.
    static String of(Reply reply) {
        Map<String, String> fields = text(reply).toLatin1().lines().filter(line -> line.contains(":"))
                .collect(Collectors.toMap(line -> line.substring(0, line.indexOf(':')),
                        line -> line.substring(line.indexOf(':') + 1), (first, _) -> first));
        if (!fields.getOrDefault("role", "master").equals("slave")) {
            return number(fields, "connected_slaves") > 0 ? "(master)" : "";
        }
        if (!fields.getOrDefault("master_link_status", "up").equals("up")) {
            long seconds = number(fields, "master_link_down_since_seconds");
            return seconds > 0 ? "(replica, link down for " + seconds + " s)" : "(replica, link down)";
        }
        long behind = number(fields, "slave_read_repl_offset") - number(fields, "slave_repl_offset");
        return behind > 0 ? "(replica, " + behind + " bytes behind)" : "(replica)";
    }

    private static Bytes text(Reply reply) {
        return switch (reply) {
            case Reply.Bulk(Bytes value) -> value;
            case Reply.Verbatim(_, Bytes value) -> value;
            default -> Bytes.EMPTY;
        };
    }

    private static long number(Map<String, String> fields, String name) {
        String text = fields.getOrDefault(name, "0");
        return text.matches("[0-9]{1,18}") ? Long.parseLong(text) : 0;
    }
}
