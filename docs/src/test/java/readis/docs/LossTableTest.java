package readis.docs;

import static org.assertj.core.api.Assertions.assertThat;
import static readis.build.Await.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import readis.persistence.LosingDisk;
import readis.protocol.Reply;
import readis.server.TestServer;
import readis.server.WireClient;

/// Checks the replication chapter's data loss table. Each cell runs on servers whose disks lose unsynced data in a crash.
class LossTableTest {

    private static final Reply ONE = Reply.integer(1);

    /// What the client does after its last write, in the order of the rows.
    private enum Promise {
        NO_REPLICA, REPLICA, WAIT, WAITAOF, ALWAYS
    }

    /// What happens then, in the order of the columns.
    private enum Disaster {
        KILLED, NO_POWER, GONE
    }

    private record Cell(Promise promise, Disaster disaster, String loss) {
    }

    private static Stream<Cell> cells() {
        Path chapter = Repository.here().docs().resolve("08-replication.md");
        List<String[]> rows = Repository.read(chapter).lines().dropWhile(line -> !line.startsWith("| the client has |"))
                .takeWhile(line -> line.startsWith("|")).skip(2).map(line -> line.split(" *\\| *")).toList();
        assertThat(rows).hasSameSizeAs(Promise.values());
        List<Promise> promises = List.of(Promise.values());
        List<Disaster> disasters = List.of(Disaster.values());
        return promises.stream().flatMap(promise -> disasters.stream().map(disaster -> new Cell(promise, disaster,
                rows.get(promises.indexOf(promise))[2 + disasters.indexOf(disaster)])));
    }

    /// There are two writes: an early one that is replicated and synced, and the last one.
    @ParameterizedTest
    @MethodSource("cells")
    void isLost(Cell cell) {
        LosingDisk disk = new LosingDisk();
        try (TestServer master = start(disk, cell.promise() == Promise.ALWAYS ? "always" : "everysec");
                TestServer replica = start(new LosingDisk(), "everysec"); WireClient client = master.connect();
                WireClient other = replica.connect()) {
            boolean hasReplica = cell.promise() != Promise.NO_REPLICA;
            if (hasReplica) {
                other.call("REPLICAOF 127.0.0.1 " + master.port());
            }
            client.call("SET early x");
            awaitSafety(client, hasReplica, master, replica);
            beginSecond(client, master);
            if (cell.promise() == Promise.REPLICA || cell.promise() == Promise.ALWAYS) {
                // the last write never reaches the replica
                other.call("REPLICAOF NO ONE");
            }
            client.call("SET last x");
            if (cell.promise() == Promise.WAIT) {
                assertThat(client.call("WAIT 1 0")).isEqualTo(ONE);
            } else if (cell.promise() == Promise.WAITAOF) {
                awaitSafety(client, true, master, replica);
            }
            assertThat(lossAfter(cell.disaster(), disk, other)).isEqualTo(cell.loss().split(", if ", 2)[0]);
        }
    }

    private static TestServer start(LosingDisk disk, String sync) {
        return TestServer.startOn(disk, "--appendonly", "yes", "--appendfsync", sync, "--dir", LosingDisk.root().toString(),
                "--repl-diskless-sync-delay", "0", "--repl-diskless-load", "swapdb", "--repl-timeout", "1000000");
    }

    /// Advances time until all disks are synced.
    private static void awaitSafety(WireClient client, boolean hasReplica, TestServer... servers) {
        Reply wanted = Reply.array(ONE, Reply.integer(hasReplica ? 1 : 0));
        await(() -> "all disks are synced", () -> {
            boolean isSynced = client.call("WAITAOF 0 0 0").equals(wanted);
            if (!isSynced) {
                Stream.of(servers).forEach(server -> server.clock().advance(Duration.ofMillis(100)));
            }
            return isSynced;
        });
    }

    /// The AOF has just been synced, so the next write is not durable for another second.
    private static void beginSecond(WireClient client, TestServer master) {
        master.clock().advance(Duration.ofSeconds(2));
        client.call("SET early y");
        await(() -> ((Reply.Array) client.call("WAITAOF 0 0 0")).items().getFirst().equals(ONE));
    }

    private static String lossAfter(Disaster disaster, LosingDisk disk, WireClient replica) {
        if (disaster == Disaster.GONE) {
            replica.call("REPLICAOF NO ONE");
            return loss(replica, "writes in flight");
        }
        LosingDisk left = disaster == Disaster.KILLED ? disk.kill() : disk.crash(_ -> 0);
        try (TestServer again = start(left, "everysec"); WireClient client = again.connect()) {
            await(() -> !(client.call("EXISTS early") instanceof Reply.Error));
            return loss(client, "the last second");
        }
    }

    /// @param some the label to use if only the last write is lost
    private static String loss(WireClient client, String some) {
        if (client.call("EXISTS last").equals(ONE)) {
            return "nothing";
        }
        return client.call("EXISTS early").equals(ONE) ? some : "everything";
    }
}
