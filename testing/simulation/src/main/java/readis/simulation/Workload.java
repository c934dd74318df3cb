package readis.simulation;

import java.util.List;
import readis.protocol.Reply;

/// One client's traffic on one key: appends for the [History], and commands on every data type in the same slot. The client
/// follows redirections and tries another node after an error, so it also writes to deposed masters.
final class Workload {

    private static final long TIMEOUT_MS = 700;

    /// `@` is the hash tag and `#` a random digit.
    private static final List<String> COMMANDS = List.of("SET @t # PX #00", "INCRBYFLOAT @t 0.#", "GETEX @t PX #00",
            "SADD @s # a# b#", "SPOP @s 2", "HINCRBY @h f# 1", "HPEXPIRE @h #00 FIELDS 1 f#", "ZINCRBY @z 1.# m#",
            "ZPOPMIN @z", "XADD @x MAXLEN 5 * f #", "XGROUP CREATE @x g 0 MKSTREAM", "XREADGROUP GROUP g c# STREAMS @x >",
            "PFADD @p #", "SETBIT @b #1 1", "GEOADD @g # # m#", "LPUSH @q #", "BLPOP @q 0.0#", "COPY @h @c REPLACE",
            "PEXPIRE @s #00", "SORT @s ALPHA STORE @o", "WAIT 1 #0",
            "EVAL \"return redis.call('SET', KEYS[1], redis.call('TIME')[2])\" 1 @e");

    private final World world;
    private final String key;
    private final String name;
    private Node node;
    private Client client;
    private boolean isAsking;
    private long sentAt;
    private long acknowledgedStart;

    Workload(World world, String name, String key) {
        this.world = world;
        this.name = name;
        this.key = key;
        node = world.dataNodes().getFirst();
        client = node.connect();
    }

    boolean wroteSince(long time) {
        return acknowledgedStart > time;
    }

    void poll(boolean isActive) {
        if (!client.isIdle() && world.now() > sentAt + TIMEOUT_MS) {
            client.abort("timeout");
        } else if (isActive && client.isIdle() && world.random.nextInt(40) == 0) {
            sentAt = world.now();
            send();
        }
        client.poll();
    }

    private void send() {
        if (world.random.nextInt(3) > 0) {
            client.send(_ -> { }, COMMANDS.get(world.random.nextInt(COMMANDS.size())).replace("@", "{" + key + "}")
                    .replace("#", Integer.toString(world.random.nextInt(1, 5))));
            return;
        }
        String token = name + sentAt;
        boolean isList = key.startsWith("list");
        client.send(reply -> appended(token, reply), isAsking ? "ASKING" : "PING", "MULTI",
                isList ? "RPUSH " + key + " " + token : "APPEND " + key + " '" + token + " '",
                isList ? "LRANGE " + key + " 0 -1" : "GET " + key, "EXEC");
        isAsking = false;
    }

    private void appended(String token, Reply reply) {
        if (reply instanceof Reply.Array(List<Reply> results)) {
            acknowledgedStart = sentAt;
            world.history.acknowledged(new History.Append(key, token, node.name, sentAt, world.now(),
                    List.of(Client.text(results.getLast()).split(" "))));
            return;
        }
        String redirection = client.redirection();
        isAsking = redirection.startsWith("ASK");
        List<Node> nodes = world.dataNodes();
        node = nodes.stream().filter(other -> redirection.endsWith(" " + other.ip() + ":6379")).findFirst()
                .orElseGet(() -> nodes.get(world.random.nextInt(nodes.size())));
        client.abort("moving on");
        client = node.connect();
    }
}
