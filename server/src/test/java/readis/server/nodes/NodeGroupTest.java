package readis.server.nodes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.contentOf;
import static readis.build.Await.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import readis.build.NotOnWindows;
import readis.build.Processes;
import readis.cluster.Cluster;
import readis.protocol.Reply;
import readis.server.WireClient;
import readis.server.config.NodeSettings;

/// One file, one command, two servers.
@Tag("ci")
@Tag("slow")
@NotOnWindows("it stops a group with SIGTERM")
class NodeGroupTest {

    @TempDir
    private Path folder;
    private String password = "two words";

    /// Nodes keep their current roles across restarts, and exit with their parent process.
    @Test
    void usage() throws IOException {
        int one = FreePorts.next();
        int two = FreePorts.next();
        Path file = Files.writeString(folder.resolve("pair.yaml"), """
                dir: %s
                repl-diskless-sync-delay: 0
                requirepass: "two words"
                user: [app, on, '>pw', '+@all']
                nodes:
                  - port: %s
                  - {port: %s, role: replica}
                """.formatted(folder, one, two));
        Process first = start(file);
        awaitLink(two);
        call(one, "SET greeting hello");
        await(() -> call(two, "GET greeting").equals(Reply.bulk("hello")));
        call(two, "REPLICAOF NO ONE");
        call(one, "REPLICAOF 127.0.0.1 " + two);
        end(first);
        Files.writeString(file, Files.readString(file).replace(password, "changed secret"));
        password = "changed secret";
        Process second = start(file);
        awaitLink(one);
        assertThat(second.children()).noneMatch(node -> node.info().toString().contains(password));
        end(second);
        assertThat(folder.resolve("log")).content().contains(one + "   replica of " + two,
                one + " | ", two + " | has exited");
    }

    @Test
    void aWriteAfterAFailoverSurvivesKillingTheGroup() throws IOException {
        int one = FreePorts.next();
        int two = FreePorts.next();
        String yaml = """
                dir: %s
                repl-diskless-sync-delay: 0
                requirepass: "two words"
                appendonly: yes
                appendfsync: always
                nodes: [{port: %s}, {port: %s, role: replica}]
                """.formatted(folder, one, two);
        Path file = Files.writeString(folder.resolve("pair.yaml"), yaml);
        Process first = start(file);
        awaitLink(two);
        await(() -> call(two, "INFO persistence").toString().contains("aof_rewrite_in_progress:0"));
        assertThat(call(one, "FAILOVER")).isEqualTo(Reply.OK);
        awaitLink(one);
        kill(first, one);
        assertThat(call(two, "SET order paid")).isEqualTo(Reply.OK);
        kill(first, two);
        await(() -> !first.isAlive());

        Process second = start(file);
        try {
            await(() -> isLinked(one) || isLinked(two));
            assertThat(List.of(call(one, "GET order"), call(two, "GET order"))).containsOnly(Reply.bulk("paid"));
            assertThat(file).hasContent(yaml);
        } finally {
            end(second);
        }
    }

    @Test
    void aPromotedNodeWithoutPersistenceDoesNotEraseTheAof() throws IOException {
        int one = FreePorts.next();
        int two = FreePorts.next();
        Path file = Files.writeString(folder.resolve("pair.yaml"), """
                dir: %s
                repl-diskless-sync-delay: 0
                requirepass: "two words"
                save: ""
                nodes: [{port: %s, appendonly: yes}, {port: %s, role: replica}]
                """.formatted(folder, one, two));
        Process first = start(file);
        awaitLink(two);
        call(one, "SET order paid");
        assertThat(call(one, "FAILOVER")).isEqualTo(Reply.OK);
        awaitLink(one);
        end(first);
        Path savedRole = folder.resolve(one + "/generated.conf");
        String saved = Files.readString(savedRole);

        Process refused = start(file);
        try {
            await(() -> !refused.isAlive());
        } finally {
            refused.destroy();
        }
        assertThat(refused.exitValue()).isEqualTo(78);
        assertThat(savedRole).hasContent(saved);

        Files.delete(savedRole);
        Files.delete(folder.resolve(two + "/generated.conf"));
        Process reset = start(file);
        try {
            awaitLink(two);
            assertThat(call(two, "GET order")).isEqualTo(Reply.bulk("paid"));
        } finally {
            end(reset);
        }
        assertThat(Files.readAllLines(folder.resolve("log"))).as("a warning at each start that was not refused")
                .filteredOn(line -> line.startsWith("Warning: the nodes of this group persist differently")).hasSize(2);
    }

    @Test
    void configRewriteSavesARoleButConfirmsNoOtherChange() throws IOException {
        int one = FreePorts.next();
        int two = FreePorts.next();
        Path file = pair(one, two);
        Process group = start(file);
        try {
            awaitLink(two);
            call(two, "REPLICAOF NO ONE");
            assertThat(call(two, "CONFIG REWRITE")).isEqualTo(Reply.OK);
            call(one, "ACL SETUSER ann on >secret");
            assertThat(call(one, "CONFIG REWRITE").toString()).contains("changes to: user.", "pair.yaml");
            call(two, "CONFIG SET maxmemory 10mb");
            assertThat(call(two, "CONFIG REWRITE").toString()).contains("changes to: maxmemory.", "pair.yaml");
        } finally {
            end(group);
        }
    }

    @Test
    void aMasterWithoutItsFileStartsOnlyIfTheReplicaHasNoKeys() throws IOException {
        int one = FreePorts.next();
        int two = FreePorts.next();
        Path file = pair(one, two);
        for (String line : List.of("PING", "SET order paid")) {
            Process group = start(file);
            try {
                awaitLink(two);
                call(one, line);
                await(() -> call(two, "DBSIZE").equals(call(one, "DBSIZE")));
            } finally {
                end(group);
            }
            Files.delete(folder.resolve(one + "/dump.rdb"));
        }

        Process refused = start(file);
        try {
            await(() -> !refused.isAlive());
        } finally {
            refused.destroy();
        }
        assertThat(folder.resolve("log")).content().containsOnlyOnce("overwrite the data stored by " + two);
        assertThat(refused.exitValue()).isEqualTo(78);
    }

    @Test
    void aGroupWithKeysBecomesAClusterOnlyAfterItsAdvice() throws IOException {
        int one = FreePorts.next();
        int two = FreePorts.next();
        Process group = start(pair(one, two));
        awaitLink(two);
        call(one, "SET order paid");
        end(group);
        Path shards = Files.writeString(folder.resolve("cluster.yaml"),
                "dir: %s\nnodes: [{port: %s, shard: a}, {port: %s, shard: b}]".formatted(folder, one, two));

        Process refused = start(shards);
        try {
            await(() -> !refused.isAlive());
        } finally {
            refused.destroy();
        }
        assertThat(refused.exitValue()).isEqualTo(78);
        Process unchanged = start(pair(one, two));
        awaitLink(two);
        assertThat(call(one, "GET order")).isEqualTo(Reply.bulk("paid"));
        end(unchanged);

        String log = Files.readString(folder.resolve("log"));
        String advice = log.substring(log.indexOf("mv '")).lines().findFirst().orElseThrow();
        assertThat(Processes.run(new ProcessBuilder("sh", "-ec", advice)).status()).isZero();
        Process cluster = start(shards);
        await(() -> Files.readString(folder.resolve("log")).contains("The cluster is ready."));
        end(cluster);
    }

    @Test
    void aGroupTurnsItsAofOnAgainByFollowingTheAdvice() throws IOException {
        int one = FreePorts.next();
        int two = FreePorts.next();
        Process withoutAof = start(pair(one, two));
        awaitLink(two);
        for (int port : List.of(one, two)) {
            call(port, "BGREWRITEAOF");
            await(() -> call(port, "INFO persistence").toString().contains("aof_rewrite_in_progress:0"));
        }
        call(one, "SET order paid");
        await(() -> call(two, "GET order").equals(Reply.bulk("paid")));
        end(withoutAof);
        Path file = Files.writeString(folder.resolve("aof.yaml"), Files.readString(pair(one, two)) + "appendonly: yes\n");
        Process refused = start(file);
        try {
            await(() -> !refused.isAlive());
        } finally {
            refused.destroy();
        }
        assertThat(refused.exitValue()).isEqualTo(78);

        for (String line : Files.readAllLines(folder.resolve("log"))) {
            if (line.contains("move the older AOF away")) {
                assertThat(Processes.run(new ProcessBuilder("sh", "-c", line.substring(line.indexOf("mv '")))).status())
                        .isZero();
            }
        }

        Process withAof = start(file);
        awaitLink(two);
        assertThat(call(one, "GET order")).isEqualTo(Reply.bulk("paid"));
        await(() -> call(two, "INFO persistence").toString().contains("aof_rewrite_in_progress:0"));
        end(withAof);
    }

    @Test
    void aNodeThatHasRunAloneRejoinsOnceItsKeysLieInItsSlots() throws IOException {
        int one = FreePorts.next();
        String common = "dir: %s\nappendonly: yes\nrequirepass: \"two words\"\n".formatted(folder);
        Path shards = Files.writeString(folder.resolve("cluster.yaml"),
                common + "nodes: [{port: %s, shard: a}, {port: %s, shard: b}]".formatted(one, FreePorts.next()));
        Path alone = Files.writeString(folder.resolve("alone.yaml"), common + "nodes: [{port: %s}]".formatted(one));
        runUntilLogged(shards, "The cluster is ready.", () -> { });
        // The slot of bar is 5061, and that of foo 12182.
        runUntilLogged(alone, "Ready to accept", () -> call(one, "MSET bar own foo stray"));

        runUntilLogged(shards, "outside its own slots: \"foo\".", () -> { });
        runUntilLogged(alone, "Ready to accept", () -> call(one, "DEL foo"));
        runUntilLogged(shards, "The cluster is ready.", () -> assertThat(call(one, "GET bar")).isEqualTo(Reply.bulk("own")));
        runUntilLogged(alone, "must start as a cluster node", () -> { });
    }

    @Test
    void aClusterDoesNotWaitForAReplicaThatHasLeft() throws IOException {
        int master = FreePorts.next();
        for (int replica : FreePorts.next(2)) {
            Path file = Files.writeString(folder.resolve("cluster.yaml"), """
                    dir: %s
                    repl-diskless-sync-delay: 0
                    requirepass: "two words"
                    nodes: [{port: %s, shard: a}, {port: %s, shard: a, role: replica}]
                    """.formatted(folder, master, replica));
            runUntilLogged(file, "The cluster is ready.", () -> assertThat(isLinked(replica)).isTrue());
        }
    }

    private void runUntilLogged(Path file, String awaited, Runnable then) throws IOException {
        Files.deleteIfExists(folder.resolve("log"));
        Process group = start(file);
        try {
            await(() -> Files.readString(folder.resolve("log")).contains(awaited));
            then.run();
        } finally {
            group.destroy();
            group.onExit().join();
        }
    }

    private Path pair(int master, int replica) throws IOException {
        return Files.writeString(folder.resolve("pair.yaml"), """
                dir: %s
                repl-diskless-sync-delay: 0
                requirepass: "two words"
                nodes: [{port: %s}, {port: %s, role: replica}]
                """.formatted(folder, master, replica));
    }

    private void kill(Process group, int port) {
        List<String> info = ((Reply.Bulk) call(port, "INFO server")).value().toString().lines().toList();
        ProcessHandle node = group.children().filter(child -> info.contains("process_id:" + child.pid())).findFirst()
                .orElseThrow();
        node.destroyForcibly();
        node.onExit().join();
    }

    @Test
    void nodesWithShardsAreACluster() throws IOException {
        List<Integer> ports = FreePorts.next(3);
        Path file = Files.writeString(folder.resolve("cluster.yaml"), """
                dir: %s
                requirepass: "two words"
                repl-diskless-sync-delay: 0
                nodes:
                  - {port: %s, shard: a}
                  - {port: %s, shard: b, cluster-port: %s}
                  - {port: %s, shard: a, role: replica}
                """.formatted(folder, ports.get(0), ports.get(1), FreePorts.next(), ports.get(2)));
        Process cluster = start(file);
        awaitLink(ports.get(2));
        await(() -> Files.readString(folder.resolve("log")).contains("The cluster is ready."));
        assertThat(call(ports.get(0), "GET bob")).isEqualTo(Reply.error("MOVED 8955 127.0.0.1:" + ports.get(1)));
        assertThat(call(ports.get(1), "SET bob 1")).isEqualTo(Reply.OK);
        end(cluster);
    }

    /// The new shard's nodes come first and last in the file, so that neither end is a member of the cluster.
    @Test
    void aShardThatIsAddedToAClusterTakesNoSlots() throws IOException {
        List<Integer> ports = FreePorts.next(3);
        int old = ports.get(1);
        String yaml = """
                dir: %s
                requirepass: "two words"
                repl-diskless-sync-delay: 0
                nodes: [%s]
                """;
        Path file = Files.writeString(folder.resolve("cluster.yaml"),
                yaml.formatted(folder, "{port: %s, shard: a}".formatted(old)));
        Process small = start(file);
        try {
            await(() -> Files.readString(folder.resolve("log")).contains("The cluster is ready."));
            assertThat(List.of(call(old, "SET ann 1"), call(old, "SET bob 2"), call(old, "SET b 3"))).containsOnly(Reply.OK);
        } finally {
            small.destroy();
            small.onExit().join();
        }
        Files.delete(folder.resolve("log"));
        String nodes = "{port: %s, shard: b}, {port: %s, shard: a}, {port: %s, shard: b, role: replica}";

        Process large = start(Files.writeString(file, yaml.formatted(folder, nodes.formatted(ports.toArray()))));
        try {
            await(() -> Files.readString(folder.resolve("log")).contains("The cluster is ready."));
            assertThat(List.of(call(old, "GET ann"), call(old, "GET bob"), call(old, "GET b")))
                    .containsExactly(Reply.bulk("1"), Reply.bulk("2"), Reply.bulk("3"));
            assertThat(folder.resolve("log")).content().contains("Node %s joins without slots".formatted(ports.getFirst()),
                    ports.getLast() + "   replica of " + ports.getFirst());
        } finally {
            end(large);
        }
    }

    /// A node replies LOADING only after the first 2 MB of its snapshot.
    @Test
    void aRestartedClusterWaitsForANodeThatIsLoading() throws IOException {
        int one = FreePorts.next();
        Path file = Files.writeString(folder.resolve("cluster.yaml"), """
                dir: %s
                requirepass: "two words"
                rdbcompression: no
                key-load-delay: 500000
                nodes: [{port: %s, shard: a}, {port: %s, shard: b}]
                """.formatted(folder, one, FreePorts.next()));
        Path log = folder.resolve("log");
        for (int run = 0; run < 2; run++) {
            Files.deleteIfExists(log);
            Process cluster = start(file);
            try {
                await(() -> Files.readString(log).matches("(?s).*(cluster is ready|failed to form).*"));
                assertThat(log).content().doesNotContain("failed to form");
                for (int key = 0; key < 8; key++) {
                    assertThat(call(one, "SETRANGE {b}" + key + " 1000000 v")).isNotInstanceOf(Reply.Error.class);
                }
            } finally {
                end(cluster);
            }
        }
    }

    @Test
    void aClusterThatLacksANodeSaysWhich() throws IOException {
        List<Integer> ports = FreePorts.next(3);
        Path file = Files.writeString(folder.resolve("cluster.yaml"), """
                dir: %s
                nodes: [{port: %s, shard: a}, {port: %s, shard: b}, {port: %s, shard: c}]
                """.formatted(folder, ports.get(0), ports.get(1), ports.get(2)));
        try (ServerSocket _ = new ServerSocket(ports.get(1) + Cluster.BUS_PORT_DISTANCE, 1,
                InetAddress.getLoopbackAddress())) {
            Process cluster = start(file);
            await(() -> {
                assertThat(cluster.isAlive()).isTrue();
                return Files.readString(folder.resolve("log")).contains("failed to form a cluster: node " + ports.get(1));
            });
            end(cluster);
        }
    }

    @Test
    void aShardNeedsOneMaster() throws IOException {
        Path file = Files.writeString(folder.resolve("cluster.yaml"), """
                nodes: [{port: 7000, shard: a}, {port: 7001, shard: a}]
                """);
        assertThatThrownBy(() -> NodeSettings.ofFile(file)).hasMessageContaining("there are 2 masters in shard a");
        Files.writeString(file, "nodes: [{port: 7000, shard: a}, {port: 7001}]");
        assertThatThrownBy(() -> NodeSettings.ofFile(file)).hasMessageContaining("others have none");
    }

    private Process start(Path file) throws IOException {
        List<String> java = List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1", "-Xmx200m", "-cp", System.getProperty("java.class.path"),
                "readis.server.Main", "server", file.toString());
        return new ProcessBuilder(java).redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(folder.resolve("log").toFile())).start();
    }

    private static void end(Process process) {
        List<ProcessHandle> all = Stream.concat(Stream.of(process.toHandle()), process.descendants()).toList();
        assertThat(all).hasSizeGreaterThan(2);
        process.destroy();
        await(() -> all.stream().noneMatch(ProcessHandle::isAlive));
    }

    private Reply call(int port, String line) {
        try (WireClient client = WireClient.to(port)) {
            assertThat(client.call("AUTH '" + password + "'")).isEqualTo(Reply.OK);
            return client.call(line);
        }
    }

    private void awaitLink(int port) throws IOException {
        await(() -> "the link is up:\n" + contentOf(folder.resolve("log").toFile()), () -> isLinked(port));
    }

    private boolean isLinked(int port) {
        try {
            return call(port, "INFO replication").toString().contains("master_link_status:up");
        } catch (UncheckedIOException notYet) {
            return false;
        }
    }
}
