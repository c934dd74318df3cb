package readis.simulation;

import java.util.List;
import java.util.stream.Stream;
import readis.protocol.Reply;

/// A consumer that blocks on a key of its own, and a producer that adds an element a little later, on the same node. Once
/// the producer has its reply, the consumer must not time out (law SIM-14).
final class BlockedClient {

    /// `@` stands for the beginning of the keys' names, and `;` separates commands.
    private record Pair(String consume, String produce) {
    }

    private static final int LONGEST_DELAY_MS = 100;
    private static final int LONGEST_PAUSE_MS = 400;
    private static final List<String> KEYS = List.of("@list", "@moved", "@zset", "@stream");
    private static final List<Pair> PAIRS = List.of(
            new Pair("BLPOP @list 0.4", "RPUSH @list x"),
            new Pair("BLMOVE @list @moved LEFT RIGHT 0.4", "LPUSH @list x"),
            new Pair("BLMPOP 0.4 1 @list RIGHT COUNT 2", "RPUSH @list x y"),
            new Pair("BZPOPMIN @zset 0.4", "ZADD @zset 1 x"),
            new Pair("BZMPOP 0.4 1 @zset MAX", "ZINCRBY @zset 1 x"),
            new Pair("XGROUP CREATE @stream g 0 MKSTREAM;XREADGROUP GROUP g c BLOCK 400 STREAMS @stream >",
                    "XADD @stream MAXLEN 3 * f x"));

    private final World world;
    private final String name;
    private final Connections consumer;
    private final Connections producer;
    private Runnable produce = () -> { };
    private long producedAt;
    private long nextAt;

    BlockedClient(World world, String name) {
        this.world = world;
        this.name = name;
        consumer = new Connections(world);
        producer = new Connections(world);
    }

    void poll() {
        consumer.poll();
        producer.poll();
    }

    /// @param neighbours the clients of which one lends its slot, its database and the node that it takes for the master
    void sendIfDue(List<RandomClient> neighbours) {
        if (!producer.isIdle() || world.now() < nextAt) {
            return;
        }
        if (consumer.isIdle()) {
            consume(PAIRS.get(world.random.nextInt(PAIRS.size())), neighbours.get(world.random.nextInt(neighbours.size())));
        } else {
            nextAt = Long.MAX_VALUE;
            produce.run();
        }
    }

    private void consume(Pair pair, RandomClient neighbour) {
        Node node = neighbour.master();
        String prefix = neighbour.hashTag() + name;
        List<String> keys = KEYS.stream().map(key -> key.replace("@", prefix)).toList();
        List<String> commands = commands(neighbour, pair.consume().replace("@", prefix));
        long sentAt = world.now();
        producedAt = Long.MAX_VALUE;
        nextAt = sentAt + world.random.nextInt(1, LONGEST_DELAY_MS);
        consumer.send(node, keys, replies -> {
            nextAt = world.now() + world.random.nextInt(1, LONGEST_PAUSE_MS);
            boolean hasTimedOut = replies.getLast() instanceof Reply.Null || replies.getLast() instanceof Reply.NullArray;
            if (hasTimedOut && producedAt < world.now() && !node.monitor.keys.clients.wasUsedSince(KeyUses.ALL, sentAt)) {
                world.violate("delivery: " + node.name + " let " + commands.getLast()
                        + " time out after an element arrived");
            }
        }, commands);
        produce = () -> producer.send(node, keys, replies -> {
            producedAt = replies.getLast() instanceof Reply.Error ? Long.MAX_VALUE : world.now();
        }, commands(neighbour, pair.produce().replace("@", prefix)));
    }

    private static List<String> commands(RandomClient neighbour, String pipeline) {
        return Stream.concat(neighbour.select().stream(), Stream.of(pipeline.split(";"))).toList();
    }
}
