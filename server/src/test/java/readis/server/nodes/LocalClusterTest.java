package readis.server.nodes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static readis.build.Await.retry;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import readis.cluster.Cluster;
import readis.protocol.Reply;
import readis.server.process.ServerCommandLine;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.RedisClusterClient;
import redis.clients.jedis.exceptions.JedisException;

/// A cluster as a client library sees it.
@Timeout(180)
@Tag("ci")
class LocalClusterTest {

    private static final int MASTERS = 3;

    @TempDir
    private Path folder;

    @Test
    void clientsGoOnWhenAMasterDies() throws Exception {
        List<Integer> ports = FreePorts.next(2 * MASTERS);
        try (LocalCluster cluster = new LocalCluster(folder, ports, MASTERS, ServerCommandLine.readis())) {
            cluster.startAll();
            try (RedisClusterClient client = RedisClusterClient.builder()
                    .nodes(Set.of(new HostAndPort("127.0.0.1", ports.getFirst()))).build()) {
                for (int i = 0; i < 100; i++) {
                    client.set("key:" + i, "value");
                }
                awaitReplicas(ports.get(1), 1);
                checkSettingsOfReplica(ports.getLast());
                cluster.kill(ports.get(1));
                for (int i = 0; i < 100; i++) {
                    assertThat(persistent(client, "key:" + i)).isEqualTo("value");
                }
            }
        }
    }

    /// Simulates Ctrl-C during cluster formation.
    @Test
    void whatHasBegunToFormIsCompleted() throws Exception {
        List<Integer> ports = FreePorts.next(3);
        int master = ports.getFirst();
        try (LocalCluster cluster = new LocalCluster(folder, ports, 1, ServerCommandLine.readis())) {
            for (int port : ports) {
                cluster.start(port);
                awaitListening(port);
            }
            call(master, "CLUSTER", "SET-CONFIG-EPOCH", "1");
            call(master, "CLUSTER", "ADDSLOTSRANGE", "0", "16383");
            call(master, "CLUSTER", "MEET", "127.0.0.1", ports.get(1).toString());
        }
        try (LocalCluster cluster = new LocalCluster(folder, ports, 1, ServerCommandLine.readis())) {
            cluster.startAll();
            awaitReplicas(master, 2);
        }
    }

    private static void call(int port, String... words) throws IOException {
        try (BlockingClient client = new BlockingClient(port)) {
            client.ask(words);
        }
    }

    private static void awaitListening(int port) throws IOException {
        retry(ConnectException.class, () -> new BlockingClient(port)).close();
        call(port, "PING");
    }

    /// With 78 masters its sum is off by one.
    @Test
    void mastersGetTheSlotsThatRedisCliWouldGiveThem() {
        assertThat(ClusterFormation.borders(1)).containsExactly(0, 16384);
        assertThat(ClusterFormation.borders(3)).containsExactly(0, 5461, 10923, 16384);
        assertThat(ClusterFormation.borders(78)).hasSize(79).endsWith(16174, 16384).element(68).isEqualTo(14284);
    }

    /// A replica's master is recorded only in `nodes.conf`, because it may change before the next start.
    private void checkSettingsOfReplica(int port) throws IOException {
        try (BlockingClient client = new BlockingClient(port)) {
            assertThat(client.ask("CONFIG", "REWRITE")).isEqualTo(Reply.OK);
        }
        assertThat(folder.resolve(String.valueOf(port)).resolve("redis.conf")).content().contains("cluster-enabled yes")
                .doesNotContain("replicaof");
    }

    /// A replica that acknowledges this write has all earlier ones too.
    private static void awaitReplicas(int master, int replicas) throws IOException {
        try (BlockingClient client = new BlockingClient(master)) {
            client.ask("SET", "bob", "last");
            assertThat(client.ask("WAIT", String.valueOf(replicas), "0")).isEqualTo(Reply.integer(replicas));
        }
    }

    /// A client library gives up before a new master has been elected.
    private static String persistent(RedisClusterClient client, String key) {
        return retry(JedisException.class, () -> client.get(key));
    }

    @Test
    void aNodeThatCannotStartIsNamed() throws Exception {
        int port = FreePorts.next();
        try (ServerSocket _ = new ServerSocket(port + Cluster.BUS_PORT_DISTANCE, 1, InetAddress.getLoopbackAddress());
                LocalCluster cluster = new LocalCluster(folder, List.of(port), 1, ServerCommandLine.readis())) {
            assertThatThrownBy(cluster::startAll).isInstanceOf(IOException.class).hasMessageContaining("node " + port);
        }
    }

    @Test
    void aFolderHasOneCluster() throws IOException {
        Files.createDirectory(folder.resolve("7000"));
        Files.createDirectory(folder.resolve("7001"));
        try (LocalCluster cluster = new LocalCluster(folder, List.of(7000), 1, ServerCommandLine.readis())) {
            assertThatThrownBy(cluster::startAll).isInstanceOf(IOException.class)
                    .hasMessageContaining("has a cluster of 2 nodes, on ports 7000 to 7001.");
        }
    }
}
