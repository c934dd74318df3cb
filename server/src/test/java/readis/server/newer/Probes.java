package readis.server.newer;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import readis.build.Await;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.server.WireClient;

/// Reads the state of any server through commands whose replies do not depend on its version.
final class Probes {

    private Probes() {
    }

    /// All scalars of a reply, in order.
    static List<String> words(Reply reply) {
        return switch (reply) {
            case Reply.Array array -> array.items().stream().flatMap(item -> words(item).stream()).toList();
            case Reply.Bulk bulk -> List.of(bulk.value().toLatin1());
            case Reply.Int(long number) -> List.of(String.valueOf(number));
            case Reply.Error error -> List.of(error.text().toString());
            default -> List.of(reply.toString());
        };
    }

    static String ask(WireClient client, String line) {
        return String.join(" ", words(client.call(line)));
    }

    /// Makes `replica` follow the master at `port`, and waits for the full sync.
    static void follow(WireClient replica, int port) {
        try (WireClient master = WireClient.to(port)) {
            master.call("CONFIG SET repl-diskless-sync-delay 0");
        }
        replica.call("REPLICAOF 127.0.0.1 " + port);
        Await.await(() -> ask(replica, "INFO replication").contains("master_link_status:up"));
    }

    static void catchUp(WireClient replica, WireClient master) {
        long offset = offset(master);
        Await.await(() -> offset(replica) >= offset);
    }

    private static long offset(WireClient client) {
        return Long.parseLong(ask(client, "INFO replication").replaceAll("(?s).*master_repl_offset:(\\d+).*", "$1"));
    }

    /// The values, TTLs, field TTLs and consumer groups in databases 0 and 1.
    static Map<String, String> data(WireClient client) {
        Map<String, String> data = new TreeMap<>();
        for (int database : List.of(1, 0)) {
            client.call("SELECT " + database);
            for (String key : words(client.call("KEYS *"))) {
                data.put(database + ":" + key, value(client, key) + " until " + ask(client, "PEXPIRETIME " + key));
            }
        }
        return data;
    }

    private static List<String> value(WireClient client, String key) {
        if (!(client.call("TYPE " + key) instanceof Reply.Simple(Bytes type))) {
            throw new AssertionError("TYPE failed");
        }
        return switch (type.toString()) {
            case "string" -> words(client.call("GET " + key));
            case "list" -> words(client.call("LRANGE " + key + " 0 -1"));
            case "set" -> words(client.call("SMEMBERS " + key)).stream().sorted().toList();
            case "zset" -> words(client.call("ZRANGE " + key + " 0 -1 WITHSCORES"));
            case "hash" -> words(client.call("HKEYS " + key)).stream().sorted().map(field -> String.join(" ", field,
                    ask(client, "HGET " + key + " " + field), ask(client, "HPEXPIRETIME " + key + " FIELDS 1 " + field)))
                    .toList();
            default -> stream(client, key);
        };
    }

    /// Leaves out idle times, and each group's lag, which the versions estimate differently.
    private static List<String> stream(WireClient client, String key) {
        List<String> parts = new ArrayList<>(List.of(ask(client, "XRANGE " + key + " - +")));
        for (Reply reply : ((Reply.Array) client.call("XINFO GROUPS " + key)).items()) {
            List<String> group = words(reply);
            parts.add(String.join(" ", group.subList(0, group.indexOf("entries-read"))));
            for (Reply entry : ((Reply.Array) client.call("XPENDING " + key + " " + group.get(1) + " - + 1000")).items()) {
                List<String> pending = words(entry);
                parts.add(String.join(" ", pending.get(0), pending.get(1), pending.get(3)));
            }
        }
        return parts;
    }
}
