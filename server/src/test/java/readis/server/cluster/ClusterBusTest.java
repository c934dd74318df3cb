package readis.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import readis.build.Await;
import readis.protocol.Reply;
import readis.server.TestServer;
import readis.server.WireClient;
import readis.server.modules.ModuleJars;
import readis.server.modules.NotesModule;
import readis.server.nodes.FreePorts;

/// A cluster of three masters and a replica, over real sockets.
@Timeout(120)
@Tag("ci")
class ClusterBusTest {

    private static final int MASTERS = 3;
    private static final List<String> SLOTS = List.of("0 5460", "5461 10922", "10923 16383");

    @TempDir
    private Path folder;
    private final List<TestServer> nodes = new ArrayList<>();
    private final List<WireClient> clients = new ArrayList<>();

    @BeforeEach
    void meet() throws IOException {
        for (int i = 0; i <= MASTERS; i++) {
            int busPort = FreePorts.next();
            nodes.add(TestServer.startOnSystemClock("--cluster-enabled", "yes", "--dir",
                    Files.createDirectory(folder.resolve("node-" + i)).toString(), "--cluster-port", String.valueOf(busPort),
                    "--cluster-node-timeout", "1000", "--repl-diskless-sync-delay", "0", "--enable-module-command", "yes"));
            clients.add(nodes.getLast().connect());
            clients.getLast().call("CLUSTER SET-CONFIG-EPOCH " + (i + 1));
            assertThat(clients.getFirst().call("CLUSTER MEET 127.0.0.1 %s %s".formatted(nodes.getLast().port(), busPort)))
                    .isEqualTo(Reply.OK);
        }
        for (int i = 0; i < MASTERS; i++) {
            clients.get(i).call("CLUSTER ADDSLOTSRANGE " + SLOTS.get(i));
        }
        clients.forEach(client -> await(client, "CLUSTER INFO", "cluster_state:ok"));
        clients.forEach(ClusterBusTest::awaitOthers);
    }

    @AfterEach
    void stop() {
        clients.forEach(WireClient::close);
        nodes.forEach(TestServer::close);
    }

    private static void await(WireClient client, String question, String wanted) {
        Await.await(() -> client.call(question).toString().contains(wanted));
    }

    private static void awaitOthers(WireClient client) {
        Await.await(() -> client.call("CLUSTER NODES").toString().split("master - \\d+ \\d+ \\d connected", -1).length
                > MASTERS + 1);
    }

    private String id(int node) {
        return ((Reply.Bulk) clients.get(node).call("CLUSTER MYID")).value().toString();
    }

    @Test
    void aReplicaReplacesAMasterThatIsGone() {
        WireClient replica = clients.getLast();
        assertThat(replica.call("CLUSTER REPLICATE " + id(0))).isEqualTo(Reply.OK);
        clients.getFirst().call("SET bar 1");
        await(replica, "INFO replication", "master_link_status:up");
        await(clients.get(1), "CLUSTER NODES", "slave " + id(0));
        nodes.getFirst().close();
        await(replica, "ROLE", "master");
        clients.subList(1, clients.size()).forEach(client -> await(client, "CLUSTER INFO", "cluster_state:ok"));
        assertThat(replica.call("GET bar")).isEqualTo(Reply.bulk("1"));
        assertThat(clients.get(1).call("GET bar").toString()).contains("MOVED 5061 127.0.0.1:" + nodes.getLast().port());
    }

    @Test
    void modulesSpeakToThoseOfTheirNameAtOtherNodes() {
        Path notes = ModuleJars.naming(folder.resolve("notes.jar"), NotesModule.class);
        clients.subList(0, 2).forEach(client -> assertThat(client.call("MODULE LOAD " + notes)).isEqualTo(Reply.OK));
        clients.getFirst().call("TELLNODES onwards");
        await(clients.get(1), "MOTTO", "onwards");
        assertThat(clients.getFirst().call("MOTTO")).isEqualTo(Reply.bulk(""));
    }
}
