package readis.server.nodes;

import java.io.IOException;
import java.net.ConnectException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import readis.cluster.HashSlot;
import readis.protocol.Reply;

/// Joins running nodes into a cluster, like `redis-cli --cluster create`. The slots are split evenly among the shards.
///
/// @param password the nodes' common password, if any
/// @param watch aborts the wait when a node has exited
/// @param endpoints by port, for nodes that have their own address, bus port or credentials
public record ClusterFormation(List<Shard> shards, Optional<String> password, Watch watch,
        Map<Integer, NodeEndpoint> endpoints) {

    private static final long POLL_MILLIS = 20;
    /// How long a node may take to exit after its connections have closed.
    private static final long EXIT_DELAY_MILLIS = 500;
    /// About five seconds.
    private static final int POLLS_PER_REPORT = 250;
    static final int WORDS_WITHOUT_SLOTS = 8;
    private static final String ALL_SLOTS = "cluster_slots_assigned:" + HashSlot.COUNT + "\r";

    /// Checks that the nodes are still running.
    @FunctionalInterface
    public interface Watch {

        /// Returns normally if all nodes are running.
        ///
        /// @param moment how long to wait for an exit, in ms
        /// @throws IOException when one has ended
        void check(long moment) throws IOException, InterruptedException;
    }

    /// The ports of a master and its replicas.
    public record Shard(int master, List<Integer> replicas) {
    }

    /// For nodes on the loopback address, with default bus ports.
    public ClusterFormation(List<Shard> shards, Optional<String> password, Watch watch) {
        this(shards, password, watch, Map.of());
    }

    private NodeEndpoint endpoint(int port) {
        return endpoints.getOrDefault(port, NodeEndpoint.local(port, password));
    }

    private List<Integer> ports() {
        return Stream.concat(shards.stream().map(Shard::master), shards.stream().flatMap(shard -> shard.replicas().stream()))
                .toList();
    }

    /// Returns when the cluster state is `ok` and every replica is synchronized. Idempotent: an existing cluster keeps its
    /// slots where they are, and a partly formed one is completed.
    public void complete() throws IOException, InterruptedException {
        try {
            form();
        } catch (IOException broken) {
            watch.check(EXIT_DELAY_MILLIS);
            throw broken;
        }
    }

    private void form() throws IOException, InterruptedException {
        for (int port : ports()) {
            awaitListening(port);
        }
        join();
        for (Shard shard : shards) {
            replicate(shard);
        }
        for (int port : ports()) {
            await(port, "cluster_state:ok");
            for (int poll = 1; isBehind(port); poll++) {
                pause(poll, port, "to synchronize with its master");
            }
        }
    }

    private boolean isBehind(int port) throws IOException, InterruptedException {
        String state = ((Reply.Bulk) ask(port, "INFO", "replication")).value().toString();
        return state.contains("role:slave") && !state.contains("master_link_status:up");
    }

    private void awaitListening(int port) throws IOException, InterruptedException {
        for (int poll = 1; true; poll++) {
            try (BlockingClient client = endpoint(port).connect()) {
                // A connection that ends before its TLS handshake would cause a warning in the node's log.
                client.ask("QUIT");
                return;
            } catch (ConnectException notYet) {
                pause(poll, port, "to accept connections");
            }
        }
    }

    /// Reports now and then what node `port` has yet to do, because the wait has no time limit.
    private void pause(int poll, int port, String awaited) throws IOException, InterruptedException {
        watch.check(0);
        if (poll % POLLS_PER_REPORT == 0) {
            System.out.printf("Waiting for node %s %s.%n", port, awaited);
        }
        TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
    }

    /// Sends CLUSTER MEET for each node that knows no other. Only a new cluster has slots to divide: a master that took
    /// slots from an existing one would make their owners delete the keys.
    private void join() throws IOException, InterruptedException {
        List<Integer> ports = ports();
        List<Integer> alone = new ArrayList<>();
        List<Integer> members = new ArrayList<>();
        for (int port : ports) {
            String info = info(port);
            boolean isAlone = info.contains("cluster_known_nodes:1\r") && !info.contains(ALL_SLOTS);
            (isAlone ? alone : members).add(port);
        }
        for (int port : alone) {
            prepare(port, members.isEmpty());
        }
        int contact = members.isEmpty() ? ports.getFirst() : members.getFirst();
        for (int port : alone) {
            if (port != contact) {
                NodeEndpoint node = endpoint(port);
                ask(contact, "CLUSTER", "MEET", node.host(), String.valueOf(node.peerPort()),
                        String.valueOf(node.busPort()));
            }
        }
        for (int port : alone.isEmpty() ? alone : ports) {
            await(port, ALL_SLOTS);
            for (int other : ports) {
                awaitKnown(port, other);
            }
        }
    }

    /// A count of the known nodes would include those that have left the group.
    private void awaitKnown(int port, int other) throws IOException, InterruptedException {
        String id = id(other);
        for (int poll = 1; nodes(port).lines().noneMatch(line -> line.startsWith(id)); poll++) {
            pause(poll, port, "to meet node " + other);
        }
    }

    private String id(int port) throws IOException, InterruptedException {
        return self(port).split(" ", -1)[0];
    }

    /// Assigns a distinct config epoch, which avoids collision resolution, and in a new cluster a master's slots.
    private void prepare(int port, boolean isNewCluster) throws IOException, InterruptedException {
        int index = ports().indexOf(port);
        String info = info(port);
        if (info.contains("cluster_my_epoch:0\r")) {
            ask(port, "CLUSTER", "SET-CONFIG-EPOCH", String.valueOf(index + 1));
        }
        if (index >= shards.size() || !info.contains("cluster_slots_assigned:0\r")) {
            return;
        }
        if (isNewCluster) {
            List<Integer> borders = borders(shards.size());
            ask(port, "CLUSTER", "ADDSLOTSRANGE", String.valueOf(borders.get(index)),
                    String.valueOf(borders.get(index + 1) - 1));
        } else {
            System.out.printf("Node %s joins without slots, because the cluster already exists. To move some to it, wait "
                    + "until the cluster is ready, and run: redis-cli --cluster rebalance %s:%s "
                    + "--cluster-use-empty-masters%n", port, endpoint(port).host(), port);
        }
    }

    /// Makes replicas of those nodes of the shard that are masters without slots.
    private void replicate(Shard shard) throws IOException, InterruptedException {
        String master = self(shard.master());
        for (int replica : shard.replicas()) {
            String self = self(replica);
            if (isMaster(master) && isMaster(self) && self.split(" ").length == WORDS_WITHOUT_SLOTS) {
                awaitKnown(replica, shard.master());
                ask(replica, "CLUSTER", "REPLICATE", id(shard.master()));
            }
        }
    }

    /// The node's own line of CLUSTER NODES.
    private String self(int port) throws IOException, InterruptedException {
        return nodes(port).lines().filter(line -> line.contains("myself")).findFirst().orElseThrow();
    }

    private String nodes(int port) throws IOException, InterruptedException {
        return ((Reply.Bulk) ask(port, "CLUSTER", "NODES")).value().toString();
    }

    private static boolean isMaster(String node) {
        return node.contains("myself,master");
    }

    /// The first slot of each master, followed by 16384. The sum is a `float`, as in `redis-cli --cluster create`, so that
    /// both assign the same ranges.
    static List<Integer> borders(int masters) {
        List<Integer> borders = new ArrayList<>(List.of(0));
        float end = 0;
        for (int i = 1; i < masters; i++) {
            end += HashSlot.COUNT / (float) masters;
            borders.add(Math.round(end - 1) + 1);
        }
        borders.add(HashSlot.COUNT);
        return borders;
    }

    private void await(int port, String wanted) throws IOException, InterruptedException {
        for (int poll = 1; !info(port).contains(wanted); poll++) {
            pause(poll, port, "to report " + wanted.strip() + " in CLUSTER INFO");
        }
    }

    private String info(int port) throws IOException, InterruptedException {
        return ((Reply.Bulk) ask(port, "CLUSTER", "INFO")).value().toString();
    }

    /// Waits while the node is loading its own files or its master's snapshot.
    private Reply ask(int port, String... words) throws IOException, InterruptedException {
        for (int poll = 1; true; poll++) {
            try {
                return endpoint(port).ask(words);
            } catch (IOException failed) {
                if (!String.valueOf(failed.getMessage()).contains("LOADING")) {
                    throw failed;
                }
                pause(poll, port, "to load its data");
            }
        }
    }

    /// A cluster with the same number of replicas per master.
    ///
    /// @param ports those of the masters first
    static ClusterFormation of(List<Integer> ports, int masters, Watch watch) {
        List<Shard> shards = new ArrayList<>();
        for (int i = 0; i < masters; i++) {
            List<Integer> replicas = new ArrayList<>();
            for (int replica = masters + i; replica < ports.size(); replica += masters) {
                replicas.add(ports.get(replica));
            }
            shards.add(new Shard(ports.get(i), replicas));
        }
        return new ClusterFormation(shards, Optional.empty(), watch);
    }
}
