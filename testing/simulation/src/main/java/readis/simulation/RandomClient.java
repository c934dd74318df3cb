package readis.simulation;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.simulation.Lineage.Position;

/// One client's traffic on one key: appends and reads for the [History], and commands on every data type in the same slot.
/// It follows redirections and tries other nodes at random, so it also reaches replicas and deposed masters.
final class RandomClient {

    private static final long TIMEOUT_MS = 700;
    private static final String DUMP = "HINCRBY @h n 1;DUMP @h";
    private static final String PADDING = "x".repeat(3000);

    /// `@` is the hash tag, `#` a random digit, `%` the last DUMP, and `;` separates the commands of a pipeline.
    private static final List<String> COMMANDS = List.of("SET @t # PX #00", "INCRBYFLOAT @t 0.#", "GETEX @t PX #00",
            "SADD @s # a# b#", "SPOP @s 2", "HINCRBY @h f# 1", "HPEXPIRE @h #00 FIELDS 1 f#", "HPERSIST @h FIELDS 1 f#",
            "ZINCRBY @z 1.# m#", "BZPOPMIN @z 0.0#", "XADD @x MAXLEN 5 * f #", "XGROUP CREATE @x g 0 MKSTREAM",
            "XREADGROUP GROUP g c# BLOCK #0 STREAMS @x >", "XAUTOCLAIM @x g c# #0 0", "PFADD @p #", "SETBIT @b #1 1",
            "GEOADD @g # # m#", "LPUSH @q #", "BLPOP @q 0.0#", "BLMOVE @q @o LEFT RIGHT 0.0#", "COPY @h @c REPLACE",
            "PEXPIRE @s #00", "SORT @s ALPHA STORE @o", "INCR @n;WAIT 1 #0", "INCR @n;WAITAOF 0 1 #0",
            "WATCH @t;MULTI;INCR @n;RENAME @t @c;EXEC", "SELECT 1;INCR @n;SELECT 0", "PUBLISH news " + PADDING,
            DUMP, "RESTORE @r #00 % REPLACE", "RESTORE @r# #0 %;PERSIST @r#", "TAG @h t#", "UNTAG @h t#",
            "SETTAG @c # PX #00 t#", "INVALIDATE t#",
            "EVAL \"return redis.call('SET', KEYS[1], redis.call('TIME')[2])\" 1 @e");

    /// A tagged key that lives only as long as it is renewed.
    private static final String LEASE = "SET @l 1 NX;TAG @l lease;PEXPIRE @l 500";

    private final World world;
    private final String name;
    private final String key;
    private final List<Node> nodes;
    private final Map<Node, Client> connections = new HashMap<>();
    private Node master;
    private Client client;
    private Optional<Node> asked = Optional.empty();
    private String payload = "";
    private long sentAt;
    private long nextAt;
    private long lastWrite = -1;

    RandomClient(World world, String name, String key, List<Node> nodes) {
        this.world = world;
        this.name = name;
        this.key = key;
        this.nodes = nodes;
        master = nodes.getFirst();
        client = connections.computeIfAbsent(master, Node::connect);
    }

    boolean wroteSince(long time) {
        return lastWrite > time;
    }

    void poll() {
        if (!client.isIdle() && world.now() > sentAt + TIMEOUT_MS) {
            client.abort("no reply in time");
        }
        client.poll();
    }

    void sendIfDue(int longestPause) {
        if (!client.isIdle() || world.now() < nextAt) {
            return;
        }
        sentAt = world.now();
        nextAt = sentAt + world.random.nextInt(1, longestPause);
        int choice = world.random.nextInt(100);
        if (choice < 25 || asked.isPresent()) {
            operate(asked.orElse(choice < 2 ? anyNode() : master), name + sentAt);
        } else if (choice < 35) {
            operate(anyNode(), "");
        } else if (payload.isEmpty()) {
            send(DUMP);
        } else {
            send(choice < 50 ? LEASE : COMMANDS.get(world.random.nextInt(COMMANDS.size())));
        }
    }

    private Node anyNode() {
        return nodes.get(world.random.nextInt(nodes.size()));
    }

    private void send(String template) {
        client = connections.computeIfAbsent(master, Node::connect);
        client.send(replies -> {
            if (template.equals(DUMP) && replies.getLast() instanceof Reply.Bulk(Bytes dump)) {
                payload = Client.quote(dump);
            }
            redirect(replies, false);
        }, template.replace("@", "{" + key + "}").replace("#", Integer.toString(world.random.nextInt(1, 4)))
                .replace("%", payload).split(";", -1));
    }

    /// Appends `token` unless it is empty, and reads the value and the node's position in the same transaction.
    private void operate(Node node, String token) {
        boolean isList = key.startsWith("list");
        List<String> commands = new ArrayList<>();
        if (world.isCluster()) {
            commands.add(asked.isPresent() ? "ASKING" : "READONLY");
        }
        commands.addAll(List.of("MULTI", "INFO replication"));
        if (!token.isEmpty()) {
            world.history.sent(token, sentAt);
            commands.add(isList ? "RPUSH " + key + " " + token : "APPEND " + key + " '" + token + " '");
        }
        commands.addAll(List.of(isList ? "LRANGE " + key + " 0 -1" : "GET " + key, "EXEC"));
        int exec = commands.size() - 1;
        if (!token.isEmpty() && world.random.nextInt(3) == 0) {
            commands.add("WAIT " + nodes.size() / 2 + " 10");
        }
        asked = Optional.empty();
        client = connections.computeIfAbsent(node, Node::connect);
        client.send(replies -> {
            completed(node, token, replies.get(Math.min(exec, replies.size() - 1)));
            redirect(replies, true);
        }, commands.toArray(String[]::new));
    }

    private void completed(Node node, String token, Reply exec) {
        if (!(exec instanceof Reply.Array(List<Reply> results))) {
            if (!Client.isAborted(exec)) {
                world.history.refused(token);
            }
            master = node.equals(master) ? anyNode() : master;
            return;
        }
        String info = Client.text(results.getFirst());
        String value = results.getLast() instanceof Reply.Null ? "" : Client.text(results.getLast());
        long offset = Long.parseLong(Client.field(info, "master_repl_offset"));
        if (!token.isEmpty()) {
            lastWrite = sentAt;
            master = node;
            offset++; // the transaction enters the stream only after EXEC
        }
        world.history.completed(new History.Operation(key, token, node.name, Client.field(info, "role").equals("master"),
                new Position(Client.field(info, "master_replid"), offset), sentAt, world.now(),
                value.isEmpty() ? List.of() : List.of(value.split(" "))));
    }

    /// ASK is valid only for the key that caused it, and only for one request.
    private void redirect(List<Reply> replies, boolean isOnKey) {
        for (Reply reply : replies) {
            String error = reply instanceof Reply.Error(Bytes text) ? text.toLatin1() : "";
            if (error.startsWith("MOVED ")) {
                master = target(error).orElse(master);
            } else if (error.startsWith("ASK ") && isOnKey) {
                asked = target(error);
                nextAt = 0;
            } else if (error.startsWith("READONLY ") && !isOnKey) {
                master = anyNode();
            }
        }
    }

    private Optional<Node> target(String redirection) {
        return world.find(redirection.substring(redirection.lastIndexOf(' ') + 1, redirection.lastIndexOf(':')));
    }
}
