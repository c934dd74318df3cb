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

/// Polls the nodes of a local cluster for their state.
final class ClusterView implements AutoCloseable {

    /// A suspended node (`kill -STOP`) must not freeze the table.
    private static final int LONGEST_WAIT_MILLIS = 500;

    private final LocalCluster cluster;
    private final Map<Integer, BlockingClient> clients = new HashMap<>();
    private Reply slots = Reply.array();
    private Reply shards = Reply.array();

    ClusterView(LocalCluster cluster) {
        this.cluster = cluster;
    }

    /// The current state. If no node replies, the last known slot assignment is used.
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

    /// INFO replication of each node that replies, in the order of `ports`.
    private Map<Integer, String> replication(Collection<Integer> ports) {
        Map<Integer, String> replication = new LinkedHashMap<>();
        ports.forEach(port -> ask(port, "INFO", "replication")
                .ifPresent(reply -> replication.put(port, ((Reply.Bulk) reply).value().toString())));
        return replication;
    }

    /// Each replica's lag in bytes behind the offset that its master had just before. Gossiped offsets are too stale for
    /// this.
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
            // The next request reconnects.
        } catch (IOException _) {
            // The connection was already broken.
        }
    }

    @Override
    public void close() {
        List.copyOf(clients.keySet()).forEach(this::close);
    }
}
