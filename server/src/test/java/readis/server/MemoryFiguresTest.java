package readis.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import readis.persistence.LosingDisk;
import readis.server.client.ClientBuffers;
import readis.server.client.TestClient;
import readis.server.process.ServerMode;
import readis.storage.Database;

/// The arithmetic of INFO memory and MEMORY STATS.
class MemoryFiguresTest {

    @Test
    void theAllocatorFieldsCompareTheMeasuresOfTheProcess() {
        Environment ports = new SteppedServer().server.environment();
        Server server = new Server(new Environment(ports.clock(), ports.random(), ports.transport(), ports.disk(),
                ports.background(), new MeasuredProcess()), ServerMode.STANDALONE);
        TestClient client = new TestClient(server.clientServices(), "127.0.0.1:1", "127.0.0.1:6379");
        long used = figure(client, "total.allocated");

        assertThat(client.ask("INFO memory").lines()).contains("allocator_allocated:1000", "allocator_active:2000",
                "allocator_resident:6000", "used_memory_rss:" + (1 << 24), "total_system_memory:9000",
                "allocator_frag_ratio:2.00", "allocator_frag_bytes:1000", "allocator_rss_ratio:3.00",
                "allocator_rss_bytes:4000", "rss_overhead_ratio:2796.20", "rss_overhead_bytes:16771216",
                "mem_fragmentation_bytes:" + ((1 << 24) - used), "mem_fragmentation_ratio:" + decimals(1 << 24, used),
                "java_heap_used:1000", "java_heap_limit:" + (1 << 30));
        assertThat(client.ask("MEMORY STATS")).contains(" allocator.allocated=1000 allocator.active=2000 "
                + "allocator.resident=6000 allocator-fragmentation.ratio=2.0 allocator-fragmentation.bytes=1000 "
                + "allocator-rss.ratio=3.0 allocator-rss.bytes=4000 rss-overhead.ratio=2796.2",
                " rss-overhead.bytes=16771216 ", " fragmentation.bytes=" + ((1 << 24) - used) + "}");
    }

    @Test
    void sharesReferToThePeakAndToWhatWasAddedSinceTheStart() {
        SteppedServer server = new SteppedServer();
        TestClient client = server.connect();
        assertThat(client.ask("MEMORY STATS")).contains(" keys.bytes-per-key=0 ", " dataset.percentage=0.0 ");
        client.send("SETRANGE large 99999 x");
        long peak = figure(client, "total.allocated");
        Stream.of("DEL large", "SET a 1", "SELECT 2", "SET b 2 EX 9").forEach(client::send);
        long used = figure(client, "total.allocated");
        long startup = figure(client, "startup.allocated");
        long dataset = used - figure(client, "overhead.total");

        assertThat(client.ask("INFO memory").lines()).contains("used_memory_peak:" + peak, "used_memory_startup:" + startup,
                "used_memory_dataset:" + dataset, "used_memory_peak_perc:" + decimals(100 * used, peak) + "%",
                "used_memory_dataset_perc:" + decimals(100 * dataset, used - startup) + "%");
        assertThat(client.ask("MEMORY STATS")).contains(" keys.count=2 keys.bytes-per-key=" + (used - startup) / 2 + " ",
                " dataset.percentage=" + 100.0 * dataset / (used - startup) + " peak.percentage=" + 100.0 * used / peak);
    }

    @Test
    void eachDatabaseWithKeysShowsItsTables() {
        SteppedServer server = new SteppedServer();
        server.run("SELECT 2", "MSET a 1 b 2 c 3 d 4 e 5 f 6 g 7 h 8 i 9", "EXPIRE a 9");
        Database database = server.keyspace.databases().get(2);

        assertThat(server.connect().ask("MEMORY STATS")).containsOnlyOnce(" db.")
                .contains(" db.2={overhead.hashtable.main=" + database.keyOverhead() + " overhead.hashtable.expires="
                        + database.deadlineOverhead() + " overhead.hashtable.slot-to-keys=0} ");
    }

    /// The replica reads nothing, so the backlog grows past its size.
    @Test
    void theBuffersOfReplicasAndTheAofAreOverheadButDoNotCountForEviction() {
        SteppedServer server = SteppedServer.on(new LosingDisk(), "appendonly yes", "repl-backlog-size 16kb");
        server.dial().send("PSYNC ? -1");
        server.runFor(1000);
        TestClient client = server.connect();
        client.send("SET k " + "x".repeat(100_000));
        client.send("DEL k");
        server.clients.weigh(client.client(), new ClientBuffers(0, 0, 0, 0, 0, 0, 700, 0));
        long replicas = server.replication.backlog().used() - 16_384 + server.clients.replicaBufferBytes();
        long aof = figure(client, "aof.buffer");

        assertThat(List.of(replicas, aof)).allMatch(bytes -> bytes > 80_000);
        assertThat(client.ask("INFO memory").lines()).contains("mem_replication_backlog:16384",
                "mem_clients_slaves:" + replicas, "mem_total_replication_buffers:" + (16_384 + replicas),
                "mem_not_counted_for_evict:" + (replicas + aof), "mem_clients_normal:700", "used_memory_dataset:0");
        assertThat(client.ask("MEMORY STATS")).contains(" replication.backlog=16384 clients.slaves=" + replicas + " ");
    }

    private static long figure(TestClient client, String name) {
        return TestWorld.numberAfter(Pattern.quote(" " + name + "="), client.ask("MEMORY STATS"));
    }

    private static String decimals(long dividend, long divisor) {
        return String.format(Locale.ROOT, "%.2f", (double) dividend / divisor);
    }

    private static final class MeasuredProcess extends InMemoryServer.FixedMetrics {

        @Override
        public Memory memory() {
            return new Memory(1000, 2000, 6000, 1 << 24);
        }

        @Override
        public OptionalLong systemMemory() {
            return OptionalLong.of(9000);
        }
    }
}
