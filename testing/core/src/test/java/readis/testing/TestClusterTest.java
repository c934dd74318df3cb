package readis.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static readis.build.Await.await;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import readis.server.nodes.FreePorts;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.RedisClusterClient;
import redis.clients.jedis.params.SetParams;

@Tag("ci")
class TestClusterTest {

    @Test
    void usage() {
        try (TestCluster cluster = TestCluster.start(3);
                RedisClusterClient client = RedisClusterClient.create(new HostAndPort(cluster.host(), cluster.port()))) {
            IntStream.range(0, 100).forEach(i -> client.set("key:" + i, "value", SetParams.setParams().ex(60)));
            assertThat(cluster.nodes()).allSatisfy(node -> assertThat(node.commands()).hasSizeGreaterThan(10));
            cluster.advance(Duration.ofHours(1));
            assertThat(IntStream.range(0, 100).filter(i -> client.exists("key:" + i))).isEmpty();
            cluster.reset();
            assertThat(client.set("next", "test")).isEqualTo("OK");
        }
    }

    @Test
    void twoNodesCannotShareAFile(@TempDir Path folder) {
        TestRedisBuilder sharing = TestRedis.builder().config("dir", folder.toString());
        assertThatThrownBy(() -> sharing.startCluster(2)).hasMessageContaining("already used by a different");
        sharing.startCluster(1).close();
    }

    @Test
    void aNodeThatEndsWithAnErrorReleasesItsFile(@TempDir Path folder) throws IOException {
        TestRedisBuilder node = TestRedis.builder().config("dir", folder.toString()).config("cluster-enabled yes");
        node.start().close();
        Files.writeString(folder.resolve("dump.rdb"), "not a snapshot");
        assertThatThrownBy(node::start).isInstanceOf(IllegalStateException.class);
        Files.delete(folder.resolve("dump.rdb"));
        node.start().close();
    }

    /// The system picks no port below 32768, and [FreePorts] none above.
    @Test
    void aSingleNodeHasReservedPorts() {
        for (String settings : List.of("cluster-enabled yes", "cluster-enabled YES\nport 0\ncluster-port 0")) {
            try (TestRedis node = TestRedis.builder().config(settings).start()) {
                int busPort = node.port() + 10_000;
                assertThat(busPort).isLessThan(32_768);
                assertThat(node.call("CLUSTER", "NODES").toString()).contains(":" + node.port() + "@" + busPort);
            }
        }
    }

    @Test
    void aSingleNodeKeepsThePortsThatTheTestSets() {
        int port = FreePorts.next();
        try (TestRedis node = TestRedis.builder().config("cluster-enabled yes").config("cluster-port " + port).start()) {
            assertThat(node.call("CLUSTER", "NODES").toString()).contains("@" + port);
        }
        try (TestRedis node = TestRedis.builder().config("cluster-enabled yes").config("port " + port).start()) {
            assertThat(node.port()).isEqualTo(port);
        }
    }

    @Test
    void everyNodeListsEveryReplicaFromTheStart() {
        try (TestCluster cluster = TestRedis.builder().replicas(1).startCluster(3)) {
            List<String> addresses = cluster.nodes().stream().map(node -> node.host() + ", " + node.port()).toList();
            for (TestRedis node : cluster.nodes()) {
                assertThat(node.call("CLUSTER", "NODES").toString().lines()).filteredOn(line -> line.contains("slave"))
                        .hasSize(3);
                assertThat(node.call("CLUSTER", "SLOTS").toString()).contains(addresses);
                assertThat(node.call("CONFIG", "GET", "cluster-ping-interval"))
                        .isEqualTo(Map.of("cluster-ping-interval", "0"));
            }
        }
    }

    @Test
    void resetOutlastsAManualFailoverOnAFrozenClock() {
        try (TestCluster cluster = TestRedis.builder().replicas(1).startCluster(1);
                RawClient ofMaster = new RawClient(cluster.nodes().getFirst());
                RawClient ofReplica = new RawClient(cluster.nodes().getLast())) {
            cluster.freezeTime();
            ofReplica.ask("CLIENT PAUSE 60000 WRITE");
            ofMaster.ask("SET k v");
            assertThat(ofReplica.ask("CLUSTER FAILOVER")).isEqualTo("+OK");
            await(cluster.nodes().getFirst().server()::isPaused);
            // Skips most of the failover's five seconds, without waiting for the paused replica.
            cluster.nodes().getFirst().group().clock().advance(Duration.ofMillis(4900));
            cluster.reset();
            assertThat(cluster.call("SETNX", "k", "w")).isEqualTo(1L);
        }
    }

    @Test
    void theReplicaThatIsNotPausedTakesOver() {
        try (TestCluster cluster = TestRedis.builder().replicas(2).startCluster(1);
                RawClient ofMaster = new RawClient(cluster.nodes().getFirst())) {
            cluster.nodes().get(1).control().require("CLIENT", "PAUSE", "60000", "WRITE");
            ofMaster.ask("SET k v");
            cluster.failOver(cluster.nodes().getFirst());
            assertThat(cluster.nodes().getLast().isMaster()).isTrue();
        }
    }

    @Test
    void aReplicaTakesOver() {
        try (TestCluster cluster = TestRedis.builder().replicas(1).startCluster(1);
                RedisClusterClient client = RedisClusterClient.create(new HostAndPort(cluster.host(), cluster.port()))) {
            client.set("key", "value");
            cluster.failOver(cluster.nodes().getFirst());
            assertThat(client.set("key", "other")).isEqualTo("OK");
            assertThat(cluster.nodes().getLast().commands()).contains("SET key other");
            assertThatThrownBy(() -> TestRedis.builder().startCluster(0)).isInstanceOf(IllegalArgumentException.class);
        }
    }

    @Test
    void callFindsTheMasterOfAKeyAlsoAfterAFailoverInFrozenTime() {
        try (TestCluster frozen = TestRedis.builder().replicas(1).startCluster(2)) {
            frozen.freezeTime();
            frozen.setTime(Instant.parse("2001-01-01T00:00:00Z"));
            List<String> keys = List.of("a", "b");
            keys.forEach(key -> frozen.call("SET", key, "v", "PX", 5));
            frozen.failOver(frozen.nodes().getFirst());
            assertThat(keys).allMatch(key -> frozen.call("PTTL", key).equals(5L));
        }
    }

    @Test
    void theAdminPagesOfAReplicaListItsKeys() throws IOException {
        String port = String.valueOf(FreePorts.next());
        try (TestCluster shard = TestRedis.builder().config("admin-port", port).replicas(1).startCluster(1)) {
            shard.call("SET", "greeting", "hello");
            shard.failOver(shard.nodes().getFirst());
            try (InputStream page = URI.create("http://" + shard.host() + ":" + port + "/keys").toURL().openStream()) {
                assertThat(page.readAllBytes()).asString().contains("greeting");
            }
        }
    }
}
