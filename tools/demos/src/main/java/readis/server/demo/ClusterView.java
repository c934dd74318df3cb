package readis.server.demo;

import java.io.IOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import readis.protocol.Reply;
import readis.server.nodes.BlockingClient;
import readis.server.nodes.LocalCluster;

/// How a cluster on this machine is, asked of its nodes again and again.
final class ClusterView implements AutoCloseable {

    /// A node that has been stopped, by `kill -STOP` perhaps, must not stop the map.
    private static final int LONGEST_WAIT_MILLIS = 500;

    private final LocalCluster cluster;
    private final Map<Integer, BlockingClient> clients = new HashMap<>();
    private Reply slots = Reply.array();
    private Reply shards = Reply.array();

    ClusterView(LocalCluster cluster) {
        this.cluster = cluster;
    }

    /// What the nodes say now. When none of them answers, the slots are where they were.
    ShardTable look() {
        List<Integer> running = cluster.running();
        Map<Integer, String> before = replication(running);
        for (int port : before.keySet()) {
            Optional<Reply> newSlots = ask(port, "CLUSTER", "SLOTS");
            Optional<Reply> newShards = ask(port, "CLUSTER", "SHARDS");
            if (newSlots.isPresent() && newShards.isPresent()) {
                slots = newSlots.get();
                shards = newShards.get();
                break;
            }
        }
        Set<Integer> stopped = new HashSet<>(cluster.ports());
        running.forEach(stopped::remove);
        return ShardTable.of(slots, shards, stopped, missingBytes(before, replication(before.keySet())));
    }

    /// What the nodes that answer say of their replication, in the same order.
    private Map<Integer, String> replication(Collection<Integer> ports) {
        Map<Integer, String> replication = new LinkedHashMap<>();
        ports.forEach(port -> ask(port, "INFO", "replication")
                .ifPresent(reply -> replication.put(port, ((Reply.Bulk) reply).value().toString())));
        return replication;
    }

    /// How much each replica lacks of what its master had a moment before. What nodes tell each other of that is older.
    private static Map<Integer, Long> missingBytes(Map<Integer, String> before, Map<Integer, String> after) {
        Map<Integer, Long> missing = new HashMap<>();
        after.forEach((port, replication) -> number(replication, "master_port").ifPresent(master -> {
            OptionalLong has = offset(replication);
            OptionalLong had = offset(before.getOrDefault((int) master, ""));
            if (has.isPresent() && had.isPresent()) {
                missing.put(port, had.getAsLong() - has.getAsLong());
            }
        }));
        return missing;
    }

    private static OptionalLong offset(String replication) {
        return number(replication, "master_repl_offset");
    }

    private static OptionalLong number(String info, String field) {
        Matcher matcher = Pattern.compile("^" + field + ":(\\d+)", Pattern.MULTILINE).matcher(info);
        return matcher.find() ? OptionalLong.of(Long.parseLong(matcher.group(1))) : OptionalLong.empty();
    }

    private Optional<Reply> ask(int port, String... words) {
        try {
            if (!clients.containsKey(port)) {
                clients.put(port, new BlockingClient(port, LONGEST_WAIT_MILLIS));
            }
            return Optional.of(clients.get(port).ask(words));
        } catch (IOException gone) {
            close(port);
            return Optional.empty();
        }
    }

    private void close(int port) {
        try (BlockingClient _ = clients.remove(port)) {
            // the next question finds a new connection
        } catch (IOException _) {
            // it was broken already
        }
    }

    @Override
    public void close() {
        List.copyOf(clients.keySet()).forEach(this::close);
    }
}
