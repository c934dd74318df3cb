package readis.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import readis.build.Processes;
import readis.build.RedisPrograms;
import readis.protocol.Reply;
import readis.seed.Seed;
import readis.server.Oracle;
import readis.server.ServerProcess;
import readis.server.ServerProcess.Kind;
import readis.server.nodes.FreePorts;

/// A cluster of Readis and redis-server, made and changed by redis-cli while a client writes.
@Tag("long")
@Timeout(3600)
class MixedClusterTest {

    private static final int MASTERS = 3;
    private static final int ROUNDS = 12;

    @TempDir
    private Path folder;
    private final RandomGenerator random = Seed.random();
    private final List<ServerProcess> nodes = new ArrayList<>();

    @BeforeEach
    void create() throws Exception {
        Assumptions.assumeTrue(Oracle.isThere(), "no redis-server on the PATH");
        for (int i = 0; i < 2 * MASTERS; i++) {
            nodes.add(start(i % 2 == 0 ? Kind.READIS : Kind.REDIS));
        }
        List<String> words = new ArrayList<>(List.of("create", "--cluster-replicas", "1", "--cluster-yes"));
        nodes.forEach(node -> words.add(address(node)));
        redisCli(words.toArray(String[]::new));
        awaitStable();
    }

    private ServerProcess start(Kind kind) {
        return new ServerProcess(kind, folder, "--cluster-enabled", "yes", "--cluster-node-timeout", "5000",
                "--cluster-port", String.valueOf(FreePorts.next()));
    }

    @AfterEach
    void stop() {
        nodes.forEach(ServerProcess::close);
    }

    private static String address(ServerProcess node) {
        return "127.0.0.1:" + node.port();
    }

    /// Runs `redis-cli --cluster` with these arguments and returns its output.
    private static void redisCli(String... words) throws IOException, InterruptedException {
        Stream<String> program = Stream.of(RedisPrograms.path("redis-cli"), "--cluster");
        Processes.Exit exit = Processes.run(new ProcessBuilder(Stream.concat(program, Stream.of(words)).toList())
                .redirectErrorStream(true));
        assertThat(exit.status()).as(exit.output()).isZero();
    }

    private static String id(ServerProcess node) {
        return ((Reply.Bulk) node.call("CLUSTER MYID")).value().toString();
    }

    private static boolean isMaster(ServerProcess node) {
        return node.call("INFO replication").toString().contains("role:master");
    }

    private Optional<ServerProcess> masterOf(ServerProcess replica) {
        return Pattern.compile("master_port:(\\d+)").matcher(replica.call("INFO replication").toString()).results()
                .map(MatchResult::group).flatMap(port -> nodes.stream()
                        .filter(node -> port.equals("master_port:" + node.port()))).findFirst();
    }

    /// Waits until all nodes report the cluster as up, and each master has a replica that is in sync.
    private void awaitStable() {
        for (ServerProcess node : nodes) {
            node.await("the cluster serves", () -> node.call("CLUSTER INFO").toString().contains("cluster_state:ok"));
            node.await("it has a replica, or a master", () -> !isMaster(node)
                    || node.call("INFO replication").toString().matches("(?s).*connected_slaves:[1-9].*"));
            masterOf(node).ifPresent(master -> {
                node.awaitLink();
                master.awaitEqual(node);
            });
        }
    }

    private ServerProcess anyMaster() {
        List<ServerProcess> masters = nodes.stream().filter(MixedClusterTest::isMaster).toList();
        return masters.get(random.nextInt(masters.size()));
    }

    /// A client library with one seed node.
    ClusterLists connect(int port) {
        return new JedisLists(port);
    }

    @Test
    void noAcknowledgedWriteIsLost() throws Exception {
        try (ClusterWrites writes = new ClusterWrites(connect(nodes.getFirst().port()), random.nextLong())) {
            for (int round = 0; round < ROUNDS; round++) {
                writes.begin();
                writes.awaitWrites(random.nextInt(3000));
                ServerProcess target = anyMaster();
                redisCli("reshard", address(target), "--cluster-from", "all", "--cluster-to", id(target),
                        "--cluster-slots", String.valueOf(1 + random.nextInt(400)), "--cluster-yes");
                writes.awaitWrites(1000);
                writes.pause();
                writes.check();
                awaitStable();
                ServerProcess victim = anyMaster();
                String id = id(victim);
                victim.kill();
                writes.check();
                if (round % 2 == 0) {
                    victim.start();
                } else {
                    replace(victim, id);
                }
                awaitStable();
                writes.check();
            }
        }
    }

    /// Replaces a permanently failed node with a new one of either implementation.
    private void replace(ServerProcess gone, String id) throws IOException, InterruptedException {
        nodes.remove(gone);
        String other = address(nodes.getFirst());
        redisCli("call", other, "CLUSTER", "FORGET", id);
        nodes.add(start(random.nextBoolean() ? Kind.READIS : Kind.REDIS));
        redisCli("add-node", address(nodes.getLast()), other, "--cluster-slave");
    }
}
