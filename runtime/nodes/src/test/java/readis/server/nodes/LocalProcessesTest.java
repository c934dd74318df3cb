package readis.server.nodes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static readis.build.Await.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import readis.build.NotOnWindows;
import readis.protocol.Reply;

/// The life cycle of the demos' processes. A shell takes the server's place, and logs its arguments.
@NotOnWindows("it needs sh")
@Timeout(30)
class LocalProcessesTest {

    private static final List<String> RUNS = List.of("sh", "-c", "echo \"$@\"; exec sleep 60", "sh");
    private static final List<String> FAILS = List.of("sh", "-c", "echo first; echo reason >&2; exit 3", "sh");

    @TempDir
    private Path folder;

    @Test
    void aServerGetsItsArgumentsAndEndsWhenItIsClosed() throws IOException {
        Process process;
        try (ScriptedServer listener = new ScriptedServer(Reply::bulk);
                LocalServer server = LocalServer.start("it", RUNS, listener.port(), folder, List.of("--hz", "1"))) {
            process = server.process();

            assertThat(arguments(folder)).isEqualTo("--port %s --dir %s --hz 1", listener.port(), folder);
            assertThat(server.residentBytes()).isPositive().matches(bytes -> bytes % 1024 == 0);
        }
        assertThat(process.isAlive()).isFalse();
    }

    @Test
    void aServerThatExitsIsNotAwaited() {
        assertThatIOException().isThrownBy(() -> LocalServer.start("it", FAILS, folder, List.of()))
                .withMessage("it exited before accepting connections, with status 3");
    }

    @Test
    void aClusterNamesTheNodeThatHasExitedAndWhy() {
        int port = FreePorts.next();
        try (LocalCluster cluster = new LocalCluster(folder, List.of(port), 1, FAILS)) {
            assertThatIOException().isThrownBy(cluster::startAll).withMessage("node %s has exited: reason", port);
            assertThatIOException().as("a second start").isThrownBy(cluster::startAll).withMessageEndingWith("reason");
        }
    }

    @Test
    void aClusterIsResumedOnlyWithTheSameNodes() throws IOException {
        List<Integer> ports = FreePorts.next(2);
        Files.createDirectory(own(ports.getFirst()));
        try (LocalCluster cluster = new LocalCluster(folder, ports, 1, FAILS)) {
            assertThatIOException().isThrownBy(cluster::startAll).withMessageContaining("already has a cluster of 1 nodes");
        }
    }

    @Test
    void aRestartedNodeKeepsItsFileAndIsTheYoungest() throws IOException, InterruptedException {
        LocalCluster cluster = new LocalCluster(folder, List.of(7000, 7001), 1, RUNS);
        Path settings = own(7000).resolve("redis.conf");
        try (cluster) {
            cluster.start(7000);
            cluster.start(7001);
            assertThat(arguments(own(7000))).startsWith(settings + " --port 7000");
            assertThat(settings).content().contains("cluster-enabled yes\n");
            Files.writeString(settings, "rewritten");

            cluster.kill(7000);
            assertThat(cluster.running()).containsExactly(7001);
            cluster.start(7000);

            assertThat(cluster.running()).containsExactly(7001, 7000);
            assertThat(settings).hasContent("rewritten");
        }
        assertThat(cluster.running()).isEmpty();
    }

    @Test
    void replicasAndSentinelsAreConfiguredForTheFirstServer() throws IOException, InterruptedException {
        long children = ProcessHandle.current().children().count();
        try (ScriptedServer master = new ScriptedServer(Reply::bulk);
                ScriptedServer second = new ScriptedServer(Reply::bulk);
                ScriptedServer third = new ScriptedServer(Reply::bulk);
                ScriptedServer sentinel = new ScriptedServer(Reply::bulk);
                WatchedServers group = new WatchedServers(folder,
                        List.of(master.port(), second.port(), third.port(), sentinel.port()), RUNS, RUNS)) {
            group.startAll();

            assertThat(own(master.port()).resolve("redis.conf")).content().doesNotContain("replicaof");
            assertThat(own(third.port()).resolve("redis.conf")).content().contains("replicaof 127.0.0.1 " + master.port());
            Path file = own(sentinel.port()).resolve("sentinel.conf");
            assertThat(file).content().contains("sentinel monitor demo 127.0.0.1 " + master.port() + " 2\n");
            assertThat(arguments(own(sentinel.port()))).startsWith(file.toString()).endsWith(" --sentinel");

            Path rewritten = Files.writeString(own(second.port()).resolve("redis.conf"), "rewritten");
            group.kill(second.port());
            group.start(second.port());
            assertThat(rewritten).hasContent("rewritten");
        }
        assertThat(ProcessHandle.current().children().count()).as("the number of processes").isLessThanOrEqualTo(children);
    }

    private Path own(int port) {
        return folder.resolve(String.valueOf(port));
    }

    private static String arguments(Path own) throws IOException {
        Path log = own.resolve("log");
        await(() -> Files.readString(log).endsWith("\n"));
        return Files.readString(log).strip();
    }
}
