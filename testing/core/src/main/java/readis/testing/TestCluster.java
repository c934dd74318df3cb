package readis.testing;

import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import readis.cluster.Cluster;
import readis.protocol.Reply;
import readis.server.nodes.ClusterFormation;
import readis.server.nodes.FreePorts;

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
                node.control().require("CONFIG", "SET", "cluster-node-timeout", FOR_EVER);
                if (settings.usesTls()) {
                    node.control().require("CONFIG", "SET", "port", "0"); // It was open only to form the cluster.
                }
                node.reset();
            }
            if (replicas > 0) {
                cluster.awaitReplicasListed(settings);
            }
            return cluster;
        } catch (IOException | InterruptedException | RuntimeException failed) {
            Cleanup.after(failed, cluster::close);
            throw failed;
        }
    }

    private void startNodes(TestSettings settings, int count) throws IOException {
        ServerGroup group = new ServerGroup();
        for (int port : FreePorts.next(count)) {
            TestSettings own = nodes.isEmpty() ? settings : settings.forPeer();
            nodes.add(new TestRedis(own.with("port", List.of(String.valueOf(port)))
                    .with("cluster-port", List.of(String.valueOf(port + Cluster.BUS_PORT_DISTANCE))), group));
        }
    }

    /// The nodes after the masters are assigned to them as replicas, round-robin.
    private ClusterFormation formation(Optional<String> password) {
        List<ClusterFormation.Shard> shards = new ArrayList<>();
        for (int master = 0; master < masters; master++) {
            List<Integer> replicas = new ArrayList<>();
            for (int replica = masters + master; replica < nodes.size(); replica += masters) {
                replicas.add(nodes.get(replica).server().port());
            }
            shards.add(new ClusterFormation.Shard(nodes.get(master).server().port(), replicas));
        }
        return new ClusterFormation(shards, password, _ -> requireRunning());
    }

    /// Nodes learn of a replica only from its own heartbeats, so these are more frequent during the wait. CLUSTER SLOTS
    /// omits a replica whose offset is 0; the FLUSHALL of a [#reset] must have raised it.
    private void awaitReplicasListed(TestSettings settings) {
        setPingInterval("1");
        for (TestRedis node : nodes) {
            ServerGroup.await("a node does not list all replicas", () -> countListedNodes(node) == nodes.size());
        }
        setPingInterval(settings.value("cluster-ping-interval").orElse("0"));
    }

    private void setPingInterval(String millis) {
        nodes.forEach(node -> node.control().require("CONFIG", "SET", "cluster-ping-interval", millis));
    }

    /// A range in CLUSTER SLOTS is its first and last slot, followed by one entry per node.
    private static long countListedNodes(TestRedis node) {
        List<?> ranges = (List<?>) DirectClient.value(node.control().require("CLUSTER", "SLOTS"));
        return ranges.stream().flatMap(range -> ((List<?>) range).stream().skip(2)).distinct().count();
    }

    /// Throws the error that ended a node. Over the network, that shows only as a lost connection.
    private void requireRunning() {
        nodes.forEach(node -> node.server().drain());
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

    /// See [TestRedis#sslContext].
    public SSLContext sslContext() {
        return nodes.getFirst().sslContext();
    }

    /// See [TestRedis#advance].
    public void advance(Duration duration) {
        nodes.getFirst().advance(duration);
    }

    /// See [TestRedis#setTime].
    public void setTime(Instant time) {
        nodes.getFirst().setTime(time);
    }

    /// See [TestRedis#freezeTime].
    public void freezeTime() {
        nodes.getFirst().freezeTime();
    }

    /// See [TestRedis#unfreezeTime].
    public void unfreezeTime() {
        nodes.getFirst().unfreezeTime();
    }

    /// See [TestRedis#clock].
    public Clock clock() {
        return nodes.getFirst().clock();
    }

    /// Runs [TestRedis#call] on the master that owns the command's keys. A command without keys runs on one master;
    /// as inside MULTI, INVALIDATE does not wait for the others.
    public Object call(Object... words) {
        return DirectClient.value(openNodes().filter(TestRedis::isMaster)
                .map(node -> node.reply(words))
                .filter(reply -> !(reply instanceof Reply.Error error && error.text().toString().startsWith("MOVED ")))
                .findFirst().orElseThrow(() -> new IllegalStateException("the master of these keys is closed")));
    }

    private Stream<TestRedis> openNodes() {
        return nodes.stream().filter(TestRedis::isOpen);
    }

    /// A replica of `master` takes over its slots. Clients learn that from the error `MOVED`.
    ///
    /// @throws IllegalStateException when it has none
    public void failOver(TestRedis master) {
        TestRedis replica = ReplicaSet.leastPausedReplica(master, openNodes())
                .orElseThrow(() -> new IllegalStateException("the node %s has no replica".formatted(master.uri())));
        replica.awaitMaster();
        replica.control().require("CLUSTER", "FAILOVER", "TAKEOVER");
        ServerGroup.await("no replica has taken over", () -> master.follows(replica.port()));
    }

    /// See [TestRedis#reset]. Slot assignments are unchanged.
    public void reset() {
        openNodes().forEach(TestRedis::reset);
        nodes.getFirst().group().awaitReplicas();
    }

    /// Stops all nodes.
    @Override
    public void close() {
        Cleanup.all(nodes.stream().map(node -> node::close));
    }
}
