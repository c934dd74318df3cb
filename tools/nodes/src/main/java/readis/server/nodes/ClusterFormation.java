package readis.server.nodes;

import java.io.IOException;
import java.net.ConnectException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import readis.cluster.HashSlot;
import readis.protocol.Reply;

/// Makes a cluster of nodes that run on this machine and know nothing of each other. The shards get equal parts of the
/// slots.
///
/// @param password that all nodes want, if they do
/// @param watch looks whether there is still something to wait for
public record ClusterFormation(List<Shard> shards, Optional<String> password, Watch watch) {

    private static final long PATIENCE_MILLIS = 20;
    /// How long a node takes to end after its last connection has broken.
    private static final long MOMENT_MILLIS = 500;
    private static final int WORDS_WITHOUT_SLOTS = 8;

    /// Looks after the nodes while somebody waits for them.
    @FunctionalInterface
    public interface Watch {

        /// Returns when all of them run.
        ///
        /// @param moment in which none may end, in ms
        /// @throws IOException when one has ended
        void check(long moment) throws IOException, InterruptedException;
    }

    /// The ports of a master and its replicas.
    public record Shard(int master, List<Integer> replicas) {
    }

    private List<Integer> ports() {
        return Stream.concat(shards.stream().map(Shard::master), shards.stream().flatMap(shard -> shard.replicas().stream()))
                .toList();
    }

    /// Returns when the cluster serves, and each replica has the data of its master. One that was there before, with the
    /// files of its nodes, is left as it is; one that was stopped while it formed gets what it lacks.
    public void complete() throws IOException, InterruptedException {
        try {
            form();
        } catch (IOException broken) {
            watch.check(MOMENT_MILLIS);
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
            while (isBehind(port)) {
                pause();
            }
        }
    }

    private boolean isBehind(int port) throws IOException {
        String state = ((Reply.Bulk) ask(port, "INFO", "replication")).value().toString();
        return state.contains("role:slave") && !state.contains("master_link_status:up");
    }

    private void awaitListening(int port) throws IOException, InterruptedException {
        while (true) {
            try (BlockingClient _ = new BlockingClient(port)) {
                return;
            } catch (ConnectException notYet) {
                pause();
            }
        }
    }

    private void pause() throws IOException, InterruptedException {
        watch.check(0);
        TimeUnit.MILLISECONDS.sleep(PATIENCE_MILLIS);
    }

    /// Nodes that are alone get to know the others.
    private void join() throws IOException, InterruptedException {
        List<Integer> ports = ports();
        List<Integer> alone = new ArrayList<>();
        for (int i = 0; i < ports.size(); i++) {
            String info = info(ports.get(i));
            if (info.contains("cluster_known_nodes:1\r")) {
                alone.add(ports.get(i));
                prepare(i, info);
            }
        }
        for (int port : alone) {
            int other = port == ports.getFirst() ? ports.getLast() : ports.getFirst();
            if (other != port) {
                ask(other, "CLUSTER", "MEET", "127.0.0.1", String.valueOf(port));
            }
        }
        for (int port : alone.isEmpty() ? alone : ports) {
            await(port, "cluster_size:" + shards.size() + "\r");
            await(port, "cluster_known_nodes:" + ports.size() + "\r");
        }
    }

    /// Each node gets an epoch of its own, so that they need not find out whose is whose, and each master its slots.
    private void prepare(int index, String info) throws IOException {
        int port = ports().get(index);
        if (info.contains("cluster_my_epoch:0\r")) {
            ask(port, "CLUSTER", "SET-CONFIG-EPOCH", String.valueOf(index + 1));
        }
        if (index < shards.size() && info.contains("cluster_slots_assigned:0\r")) {
            List<Integer> borders = borders(shards.size());
            ask(port, "CLUSTER", "ADDSLOTSRANGE", String.valueOf(borders.get(index)),
                    String.valueOf(borders.get(index + 1) - 1));
        }
    }

    /// Makes replicas of those nodes of the shard that are masters without slots.
    private void replicate(Shard shard) throws IOException {
        String master = self(shard.master());
        for (int replica : shard.replicas()) {
            String self = self(replica);
            if (isMaster(master) && isMaster(self) && self.split(" ").length == WORDS_WITHOUT_SLOTS) {
                ask(replica, "CLUSTER", "REPLICATE", master.substring(0, master.indexOf(' ')));
            }
        }
    }

    /// What a node says of itself: a line of CLUSTER NODES.
    private String self(int port) throws IOException {
        String nodes = ((Reply.Bulk) ask(port, "CLUSTER", "NODES")).value().toString();
        return nodes.lines().filter(line -> line.contains("myself")).findFirst().orElseThrow();
    }

    private static boolean isMaster(String node) {
        return node.contains("myself,master");
    }

    /// The first slot of each master, and the end of the last one's. The sum is a `float`, as that of `redis-cli --cluster
    /// create` is, so that both give the same slots to as many masters.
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
        while (!info(port).contains(wanted)) {
            pause();
        }
    }

    private String info(int port) throws IOException {
        return ((Reply.Bulk) ask(port, "CLUSTER", "INFO")).value().toString();
    }

    private Reply ask(int port, String... words) throws IOException {
        try (BlockingClient client = new BlockingClient(port)) {
            if (password.isPresent()) {
                client.ask("AUTH", password.get());
            }
            return client.ask(words);
        }
    }

    /// Masters that have as many replicas each.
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
