package readis.testing;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import readis.server.nodes.ClusterFormation;
import readis.server.nodes.LocalCluster;

/// A Redis Cluster for a test, in the process of the test: masters that share the slots, with or without replicas.
///
/// ```java
/// try (TestCluster cluster = TestCluster.start(3)) {
///     JedisCluster jedis = new JedisCluster(new HostAndPort(cluster.host(), cluster.port()));
/// ```
///
/// The nodes share a clock and never time each other out: a failover happens only through [#failOver].
public final class TestCluster implements AutoCloseable {

    /// In ms; longer than any test advances the clock.
    private static final String FOR_EVER = String.valueOf(Duration.ofDays(100 * 365).toMillis());

    private final List<TestRedis> nodes = new ArrayList<>();
    private final int masters;

    private TestCluster(int masters) {
        this.masters = masters;
    }

    /// Starts a cluster of masters without replicas. See [TestRedisBuilder#startCluster] for more options.
    public static TestCluster start(int masters) {
        return TestRedis.builder().startCluster(masters);
    }

    static TestCluster start(TestSettings settings, int masters, int replicas) throws IOException, InterruptedException {
        TestCluster cluster = new TestCluster(masters);
        try {
            cluster.startNodes(settings.with("cluster-enabled", List.of("yes")), masters * (1 + replicas));
            cluster.formation(settings.value("requirepass")).complete();
            for (TestRedis node : cluster.nodes) {
                node.ask("CONFIG", "SET", "cluster-node-timeout", FOR_EVER);
                node.reset();
            }
            return cluster;
        } catch (IOException | InterruptedException | RuntimeException failed) {
            cluster.close();
            throw failed;
        }
    }

    private void startNodes(TestSettings settings, int count) throws IOException {
        ServerGroup group = new ServerGroup();
        for (int port : LocalCluster.freePorts(count)) {
            nodes.add(new TestRedis(settings.with("port", List.of(String.valueOf(port))), group));
        }
    }

    /// The nodes after the masters are assigned to them as replicas, round-robin.
    private ClusterFormation formation(Optional<String> password) {
        List<ClusterFormation.Shard> shards = new ArrayList<>();
        for (int master = 0; master < masters; master++) {
            List<Integer> replicas = new ArrayList<>();
            for (int replica = masters + master; replica < nodes.size(); replica += masters) {
                replicas.add(nodes.get(replica).port());
            }
            shards.add(new ClusterFormation.Shard(nodes.get(master).port(), replicas));
        }
        return new ClusterFormation(shards, password, _ -> { });
    }

    /// All nodes, those that began as masters first.
    public List<TestRedis> nodes() {
        return List.copyOf(nodes);
    }

    /// The IP address of all nodes.
    public String host() {
        return TestRedis.HOST;
    }

    /// The port of a seed node, from which clients discover the others.
    public int port() {
        return nodes.getFirst().port();
    }

    /// See [TestRedis#uri].
    public String uri() {
        return nodes.getFirst().uri();
    }

    /// See [TestRedis#advance].
    public void advance(Duration duration) {
        nodes.getFirst().advance(duration);
    }

    /// A replica of `master` takes over its slots. Clients learn that from the error `MOVED`.
    ///
    /// @throws IllegalStateException when it has none
    public void failOver(TestRedis master) {
        TestRedis replica = nodes.stream().filter(node -> isReplica(node, master)).findFirst()
                .orElseThrow(() -> new IllegalStateException("the node %s has no replica".formatted(master.uri())));
        replica.awaitMaster();
        replica.ask("CLUSTER", "FAILOVER", "TAKEOVER");
        ServerGroup.await("no replica has taken over", () -> isReplica(master, replica));
    }

    private static boolean isReplica(TestRedis node, TestRedis master) {
        Map<String, String> state = node.replication();
        return "up".equals(state.get("master_link_status"))
                && String.valueOf(master.port()).equals(state.get("master_port"));
    }

    /// See [TestRedis#reset]. Slot assignments are unchanged.
    public void reset() {
        nodes.forEach(TestRedis::reset);
    }

    /// Stops all nodes.
    @Override
    public void close() {
        nodes.forEach(TestRedis::close);
    }
}
