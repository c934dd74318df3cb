package readis.docs;

import static org.assertj.core.api.Assertions.assertThat;
import static readis.build.Await.await;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.seed.Seed;
import readis.server.Oracle;
import readis.server.TestServer;
import readis.server.WireClient;
import readis.server.nodes.FreePorts;

/// The copies that the finished TinyRedis makes of its data, on disk and in replicas, are complete and in Redis's formats.
@Tag("ci")
class TinyRedisCopiesTest {

    private static final String DEADLINE = "4102444800000";

    private static TinyProgram program;

    @TempDir
    private Path folder;

    @BeforeAll
    static void compile(@TempDir Path classes) throws IOException {
        program = TinyProgram.finished(classes);
    }

    /// Each round kills the server while it works through a pipeline of transactions, and then tears the log's last write.
    @Test
    void aCrashLosesNoAcknowledgedTransactionAndSplitsNone() throws IOException {
        RandomGenerator random = Seed.random();
        try (TinyServer server = new TinyServer(program, folder, "--appendonly", "yes", "--appendfsync", "always")) {
            for (int round = 0; round < 5; round++) {
                long acknowledged = killWhileWriting(server, 1 + random.nextInt(300));
                server.start();
                long recovered = counters(server);
                assertThat(recovered).isGreaterThanOrEqualTo(acknowledged);
                server.kill();
                Path log = folder.resolve("tiny-data/appendonlydir/appendonly.aof.1.incr.aof");
                Files.write(log, Arrays.copyOf(Files.readAllBytes(log), (int) Files.size(log) - 1 - random.nextInt(80)));
                server.start();
                assertThat(counters(server)).isEqualTo(recovered - 1);
            }
        }
    }

    private static long killWhileWriting(TinyServer server, int replies) {
        try (WireClient client = server.connect()) {
            for (int i = 0; i < 1000; i++) {
                List.of("MULTI", "INCR a", "INCR b", "EXEC").forEach(line -> client.send(Request.of(line.split(" ", -1))));
            }
            Reply last = Reply.OK;
            for (int i = 0; i < 4 * (replies + 1); i++) {
                last = client.reply();
            }
            server.kill();
            return ((Reply.Int) ((Reply.Array) last).items().getFirst()).value();
        }
    }

    private static long counters(TinyServer server) {
        try (WireClient client = server.connect()) {
            assertThat(client.call("GET b")).isEqualTo(client.call("GET a"));
            return Long.parseLong(((Reply.Bulk) client.call("GET a")).value().toString());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"no", "yes"})
    void readisAndRedisLoadItsSnapshotAndItsLog(String appendOnly) throws IOException {
        Map<Reply, Reply> written;
        try (TinyServer server = new TinyServer(program, folder, "--appendonly", appendOnly);
                WireClient client = server.connect()) {
            write(client, "first");
            assertThat(client.call(appendOnly.equals("no") ? "SAVE" : "SET last x")).isEqualTo(Reply.OK);
            written = contents(client);
        }
        String[] options = {"--dir", folder.resolve("tiny-data").toString(), "--appendonly", appendOnly, "--save", ""};
        try (Oracle redis = Oracle.start(options); WireClient client = redis.connect()) {
            awaitCopy(client, written);
        }
        try (TestServer readis = TestServer.startOnSystemClock(options); WireClient client = readis.connect()) {
            awaitCopy(client, written);
        }
    }

    @Test
    void redisFollowsIt() throws IOException {
        try (TinyServer master = new TinyServer(program, folder); WireClient writer = master.connect();
                Oracle redis = Oracle.start(); WireClient replica = redis.connect()) {
            write(writer, "first");
            writeMegabytes(writer, "first"); // Redis sends newlines while it loads a snapshot of this size
            replica.call("REPLICAOF 127.0.0.1 " + master.port());
            write(writer, "second");
            assertThat(writer.call("WAIT 1 0")).isEqualTo(Reply.integer(1));
            awaitCopy(replica, contents(writer));

            whileDisconnected(replica, master, () -> write(writer, "third"));
            awaitCopy(replica, contents(writer));
            whileDisconnected(replica, master, () -> writeMegabytes(writer, "fourth"));
            awaitCopy(replica, contents(writer));
            assertThat(master.output().lines().filter(line -> line.contains("resync")).map(line -> line.split(":", 2)[0]))
                    .containsExactly("Full resync", "Partial resync", "Full resync");
        }
    }

    private static void whileDisconnected(WireClient replica, TinyServer master, Runnable writes) {
        replica.call("REPLICAOF 127.0.0.1 " + FreePorts.next());
        writes.run();
        replica.call("REPLICAOF 127.0.0.1 " + master.port());
    }

    @Test
    void itFollowsRedisAndCanBePromoted() throws IOException {
        try (Oracle redis = Oracle.start("--rdbcompression", "no", "--repl-diskless-sync-delay", "0");
                WireClient writer = redis.connect();
                TinyServer server = new TinyServer(program, folder, "--appendonly", "yes")) {
            write(writer, "first");
            try (WireClient replica = server.connect()) {
                replica.call("SET stale x");
                replica.call("REPLICAOF 127.0.0.1 " + redis.port());
                await(() -> contents(replica).equals(contents(writer)));
                writer.call("CLIENT KILL TYPE replica");
                write(writer, "second");
                assertThat(writer.call("WAIT 1 0")).isEqualTo(Reply.integer(1));
                assertThat(writer.call("INFO stats").toString()).contains("sync_full:1", "sync_partial_ok:1");
                assertThat(replica.call("INCR counter").toString()).contains("READONLY");
                replica.call("REPLICAOF NO ONE");
                assertThat(replica.call("INCR counter")).isEqualTo(writer.call("INCR counter"));
            }
            server.kill();
            server.start();
            try (WireClient restarted = server.connect()) {
                assertThat(contents(restarted)).isEqualTo(contents(writer));
            }
        }
    }

    @Test
    void anEmptyLogIsNotTakenForAMissingOne() throws IOException {
        try (TinyServer master = new TinyServer(program, folder, "--dir", "master");
                TinyServer server = new TinyServer(program, folder, "--appendonly", "yes")) {
            try (WireClient client = server.connect()) {
                List.of("SET old 1", "SAVE", "REPLICAOF 127.0.0.1 " + master.port()).forEach(client::call);
                await(() -> contents(client).isEmpty());
                client.call("REPLICAOF NO ONE");
            }
            server.kill();
            server.start();
            try (WireClient restarted = server.connect()) {
                assertThat(contents(restarted)).isEmpty();
            }
        }
    }

    @Test
    void switchingTheLogOnKeepsTheKeysOfTheSnapshot() throws IOException {
        try (TinyServer server = new TinyServer(program, folder); WireClient client = server.connect()) {
            List.of("SET old 1", "SAVE").forEach(client::call);
        }
        try (TinyServer server = new TinyServer(program, folder, "--appendonly", "yes")) {
            server.kill();
            Files.delete(folder.resolve("tiny-data/dump.rdb"));
            server.start();
            try (WireClient restarted = server.connect()) {
                assertThat(restarted.call("GET old")).isEqualTo(Reply.bulk("1"));
            }
        }
    }

    /// Its empty snapshot would erase the data of the server that asks.
    @Test
    void aReplicaRefusesAResyncUntilItIsSynchronized() throws IOException {
        try (ServerSocket silentMaster = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                TinyServer server = new TinyServer(program, folder,
                        "--replicaof", "127.0.0.1 " + silentMaster.getLocalPort());
                WireClient client = server.connect()) {
            assertThat(client.call("PSYNC ? -1").toString()).contains("NOMASTERLINK");
        }
    }

    /// Values at the boundaries of the length encodings, numbers of each size, a deadline, a deletion and a transaction.
    private static void write(WireClient client, String prefix) {
        List.of(0, 63, 64, 16383, 16384).forEach(size -> client.call(Request.of("SET", prefix + size, "x".repeat(size))));
        List.of(-1, 4711, -7000000).forEach(number -> client.call("SET " + prefix + number + " " + number));
        List.of("SET \"" + prefix + "\\xff\" \"\\r\\n\\x00\\x80\"", "SET timed " + prefix + " PXAT " + DEADLINE,
                "SET gone x", "MULTI", "INCR counter", "DEL gone", "EXEC").forEach(client::call);
    }

    private static void writeMegabytes(WireClient client, String prefix) {
        List.of("a", "b", "c").forEach(key -> client.call(Request.of("SET", key, prefix + "x".repeat(1 << 20))));
    }

    private static void awaitCopy(WireClient copy, Map<Reply, Reply> expected) {
        await(() -> "the copy is complete", () -> contents(copy).equals(expected));
        assertThat(copy.call("PEXPIRETIME timed")).isEqualTo(Reply.integer(Long.parseLong(DEADLINE)));
        assertThat(copy.call("PEXPIRETIME counter")).isEqualTo(Reply.integer(-1));
    }

    /// Empty while the server is loading.
    private static Map<Reply, Reply> contents(WireClient client) {
        Map<Reply, Reply> contents = new HashMap<>();
        if (client.call("KEYS *") instanceof Reply.Array(List<Reply> keys)) {
            keys.forEach(key -> contents.put(key,
                    client.call(Request.of(List.of(Bytes.of("GET"), ((Reply.Bulk) key).value())))));
        }
        return contents;
    }
}
