package readis.docs;

import static org.assertj.core.api.Assertions.assertThat;
import static readis.build.Await.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import readis.persistence.FileReplacement;
import readis.persistence.LosingDisk;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.server.InMemoryServer;
import readis.server.InMemoryServers;
import readis.server.TestServer;
import readis.server.WireClient;
import readis.server.nodes.FreePorts;
import readis.server.process.ServerMode;

/// The tags, namespaces, users and cluster state that a release stored still load completely.
class ReleasedStateTest {

    @TempDir
    private Path directory;

    @ParameterizedTest(name = "appendonly {0}")
    @ValueSource(strings = {"no", "yes"})
    void moduleDataAndUsers(String appendonly) throws IOException {
        ReleasedFiles.copy("modules", directory);
        try (TestServer server = ReleasedFiles.startWithModules(directory, "--appendonly", appendonly, "--aclfile",
                directory.resolve("users.acl").toString()); WireClient client = server.connect()) {
            await(() -> !(client.call("DBSIZE") instanceof Reply.Error));
            assertThat(texts(client.call("TAGKEYS users")))
                    .containsExactlyInAnyOrder("cart:1", "user:1", "user:2", "user:3");
            assertThat(texts(client.call("TAGS user:1"))).containsExactly("users");
            assertThat(texts(client.call("NAMESPACES"))).containsExactlyInAnyOrder("blog", "shop");
            assertThat(client.call("ACL LOAD")).isEqualTo(Reply.OK);
            assertThat(texts(client.call("ACL LIST"))).isEqualTo(ReleasedFiles.lines("modules/users.acl"));
            assertThat(client.call("AUTH shop-app sample")).isEqualTo(Reply.OK);
            assertThat(client.call("GET tea")).isEqualTo(Reply.bulk("3"));
        }
    }

    @ParameterizedTest(name = "appendonly {0}")
    @ValueSource(strings = {"no", "yes"})
    void dataOfTheDefaultModulesAndAUserWithAFullNamespaceRule(String appendonly) {
        ReleasedFiles.copy("full-namespace-rule", directory);
        try (TestServer server = TestServer.start("--dir", directory.toString(), "--appendonly", appendonly, "--aclfile",
                directory.resolve("users.acl").toString(), "--enable-debug-command", "yes");
                WireClient client = server.connect()) {
            await(() -> !(client.call("DBSIZE") instanceof Reply.Error));
            assertThat(client.call("DEBUG DIGEST")).isEqualTo(Reply.simple("678dd3d25fc10ef706b44348f0045321b7906334"));
            assertThat(texts(client.call("TAGKEYS users"))).containsExactlyInAnyOrder("user:1", "user:2");
            assertThat(client.call("ACL LOAD")).isEqualTo(Reply.OK);
            assertThat(client.call("AUTH shop-app sample")).isEqualTo(Reply.OK);
            assertThat(client.call("GET tea")).isEqualTo(Reply.bulk("3"));
        }
    }

    @Test
    void aClusterNodeKeepsItsIdEpochSlotsAndKeys() {
        ReleasedFiles.copy("node", directory);
        try (TestServer server = TestServer.start("--dir", directory.toString(), "--cluster-enabled", "yes",
                "--cluster-port", String.valueOf(FreePorts.next())); WireClient client = server.connect()) {
            await(() -> {
                server.clock().advance(Duration.ofSeconds(1));
                return client.call("CLUSTER INFO").toString().contains("cluster_state:ok");
            });
            assertThat(client.call("CLUSTER MYID")).isEqualTo(Reply.bulk("d39d4bb96d388c004e15945d170c301a0dc0069b"));
            assertThat(client.call("CLUSTER NODES").toString()).contains(" 1 connected 0-16383");
            assertThat(client.call("GET k")).isEqualTo(Reply.bulk("v"));
        }
    }

    /// In memory, because the file names a master at a fixed port.
    @Test
    void aReplicaThatAwaitsItsFirstSyncKeepsItsIdAndGoesOnWaiting() throws IOException {
        Path file = LosingDisk.root().resolve("nodes.conf");
        LosingDisk disk = new LosingDisk();
        FileReplacement.write(disk, file, Bytes.of(Repository.read(ReleasedFiles.path("awaiting-sync/nodes.conf"))));
        InMemoryServers world = new InMemoryServers(1);
        InMemoryServer replica = world.start(ServerMode.STANDALONE, "192.0.2.1", disk, List.of("cluster-enabled yes"));
        world.runFor(Duration.ofSeconds(1));
        assertThat(replica.text("CLUSTER MYID")).isEqualTo("0fa5d55e0a5c740f98605d3a2cba31cbd3c8947d");
        assertThat(replica.call("CLUSTER BUMPEPOCH")).isEqualTo(Reply.simple("BUMPED 2"));
        assertThat(disk.contents().get(file).toLatin1()).endsWith("vars currentEpoch 2 lastVoteEpoch 0 awaitingSync 1\n");
    }

    private static List<String> texts(Reply array) {
        return ((Reply.Array) array).items().stream().map(item -> ((Reply.Bulk) item).value().toString()).toList();
    }
}
