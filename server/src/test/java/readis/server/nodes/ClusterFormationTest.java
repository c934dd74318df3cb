package readis.server.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import readis.protocol.ReplyText;
import readis.server.TestServer;

/// Forms a cluster of servers that run in this process.
@Timeout(40)
class ClusterFormationTest {

    private final List<TestServer> servers = new ArrayList<>();
    private final PrintStream originalOut = System.out;
    private final ByteArrayOutputStream output = new ByteArrayOutputStream();

    @TempDir
    private Path folder;

    @BeforeEach
    void captureOutput() {
        System.setOut(new PrintStream(output, true, StandardCharsets.UTF_8));
    }

    @AfterEach
    void stop() {
        System.setOut(originalOut);
        servers.forEach(TestServer::close);
    }

    @Test
    void aNewClusterDividesTheSlotsAndALaterShardGetsNone() throws IOException, InterruptedException {
        int first = start();
        int second = start();
        int replica = start();
        int late = start();
        List<ClusterFormation.Shard> shards = new ArrayList<>(
                List.of(new ClusterFormation.Shard(first, List.of()), new ClusterFormation.Shard(second, List.of(replica))));

        new ClusterFormation(shards, Optional.of("secret"), _ -> { }).complete();

        assertThat(ask(first, "CLUSTER NODES")).contains(" 1 connected 0-8191\n", " 2 connected 8192-16383\n");
        assertThat(ask(replica, "INFO replication")).contains("master_port:" + second, "master_link_status:up");
        for (int port : List.of(first, second, replica)) {
            assertThat(ask(port, "CLUSTER INFO")).contains("cluster_state:ok", "cluster_known_nodes:3");
        }

        shards.addFirst(new ClusterFormation.Shard(late, List.of()));
        new ClusterFormation(shards, Optional.of("secret"), _ -> { }).complete();

        assertThat(ask(late, "CLUSTER INFO")).contains("cluster_state:ok", "cluster_known_nodes:4", "cluster_size:2");
        assertThat(output.toString(StandardCharsets.UTF_8)).contains("Node " + late + " joins without slots");
    }

    private int start() throws IOException {
        int port = FreePorts.next();
        Path own = Files.createDirectory(folder.resolve(String.valueOf(port)));
        servers.add(TestServer.startOnSystemClock("--port", String.valueOf(port), "--dir", own.toString(),
                "--cluster-enabled", "yes", "--cluster-node-timeout", "2000", "--requirepass", "secret",
                "--masterauth", "secret", "--repl-diskless-sync-delay", "0"));
        return port;
    }

    private static String ask(int port, String line) throws IOException {
        return ReplyText.of(NodeEndpoint.local(port, Optional.of("secret")).ask(line.split(" ", -1)));
    }
}
