package readis.client;

import java.util.Map;
import java.util.stream.Collectors;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.Request;

/// What the prompt says of servers that replicate: which of them this is, and how old its data may be.
///
///     127.0.0.1:6379(master)>                         it has replicas; a server alone has no such word
///     127.0.0.1:6380(replica)>                        it has applied all that it has got from its master
///     127.0.0.1:6380(replica, 4096 bytes behind)>     more has come than it has applied
///     127.0.0.1:6380(replica, link down for 12 s)>      nothing comes from its master
final class ReplicaStatus {

    /// What a server is asked.
    static final Request QUESTION = Request.of("INFO", "replication");

    private ReplicaStatus() {
    }

    /// What the prompt shows after this reply; nothing for a server that is alone, or does not tell.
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
