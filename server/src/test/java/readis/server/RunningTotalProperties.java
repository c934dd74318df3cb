package readis.server;

import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.GenerationMode;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;
import readis.laws.Law;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.Command;
import readis.protocol.command.CommandFlag;
import readis.seed.Seed;
import readis.storage.Database;
import readis.storage.Value;
import readis.workload.Workload;

/// The keyspace's running total after every command of the table, on a whole server. Some commands ask for that total
/// between looking a value up and changing it.
class RunningTotalProperties {

    private static final int SESSIONS = 6;
    private static final int REQUESTS = 6;
    /// More than the values that the ledger notes before it weighs them.
    private static final int OTHER_KEYS = 17;

    /// Sizes on both sides of those at which a string asks for memory, a list isolates an element, and an array counts by
    /// regions.
    private static final String LARGE_VALUES = """
            :string = x, y, z, 7, (v){65}, 9KB, 70KB
            value = x, 7, 9KB, 20KB, 70KB
            [string]
            offset = 0, 20, 20000, 70000, 300000, 1100000
            [bitmap, bitfield]
            offset = <0..200>, 160000, 600000, 2400000, 9000000
            """;

    /// The workload is slow to expand long words, so it draws their names.
    private static final Map<Bytes, Bytes> LONG_WORDS = Stream.of(9, 20, 70)
            .collect(toMap(size -> Bytes.of(size + "KB"), size -> Bytes.of("v".repeat(size * 1000))));

    /// What bounds the data.
    enum Limit {
        NONE(1L << 40, "maxmemory 0"),
        MAXMEMORY(1L << 40, "maxmemory 200kb maxmemory-policy allkeys-lru"),
        HEAP(400_000, "maxmemory 0");

        private final long heap;
        private final String settings;

        Limit(long heap, String settings) {
            this.heap = heap;
            this.settings = settings;
        }

        SmallHeap newServer() {
            SmallHeap server = new SmallHeap(heap);
            assertThat(server.ask("CONFIG SET save '' " + settings)).isEqualTo(Reply.OK);
            return server;
        }
    }

    private final Map<Limit, SmallHeap> servers = new EnumMap<>(Limit.class);
    /// LCS and STRALGO change nothing, and take quadratic time.
    private final Workload workload = Workload.of(new SmallHeap(0).server.table()).with(LARGE_VALUES)
            .without(command -> List.of("lcs", "stralgo").contains(command.name()));

    @Provide
    Arbitrary<String> commands() {
        return Arbitraries.of(workload.commands().stream().map(Command::fullName).toList());
    }

    @Provide
    Arbitrary<String> writes() {
        return Arbitraries.of(workload.commands().stream().filter(command -> command.has(CommandFlag.WRITE))
                .map(Command::fullName).toList());
    }

    @Property(generation = GenerationMode.EXHAUSTIVE, tries = 3000)
    @Tag("ci")
    @Law("STO-80")
    void theTotalIsTheSumAfterEveryCommand(@ForAll("commands") String name, @ForAll Limit limit) {
        runSessions(name, limit);
    }

    /// A sample of the same, which takes a few seconds.
    @Property(generation = GenerationMode.RANDOMIZED, tries = 60)
    @Law("STO-80")
    void theTotalIsTheSumAfterSomeWrites(@ForAll("writes") String name, @ForAll Limit limit) {
        runSessions(name, limit);
    }

    private void runSessions(String name, Limit limit) {
        Command command = workload.commands().stream().filter(row -> row.fullName().equals(name)).findFirst().orElseThrow();
        RandomGenerator random = new SplittableRandom(Seed.random().nextLong() + name.hashCode() + limit.name().hashCode());
        SmallHeap heap = servers.computeIfAbsent(limit, Limit::newServer);
        List<String> topics = workload.topics(command);
        for (int session = 0; session < Math.max(SESSIONS, topics.size()); session++) {
            String topic = topics.get(session % topics.size());
            heap.ask("FLUSHALL");
            workload.setup(topic, random).forEach(request -> check(heap, request, random));
            for (int i = 0; i < REQUESTS; i++) {
                check(heap, workload.request(topic, random), random);
                check(heap, workload.request(command, topic, random), random);
            }
        }
    }

    /// The command looks all its streams up before it changes the first.
    @Example
    @Law("STO-80")
    void oneReadOfManyStreams() {
        SmallHeap heap = Limit.NONE.newServer();
        StringBuilder keys = new StringBuilder();
        for (int key = 0; key < 2 * OTHER_KEYS; key++) {
            heap.ask("XGROUP CREATE " + key + " g 0 MKSTREAM");
            heap.ask("XADD " + key + " * f v");
            keys.append(' ').append(key);
        }
        check(heap, SmallHeap.request("XREADGROUP GROUP g c STREAMS" + keys + " >".repeat(2 * OTHER_KEYS)), Seed.random());
    }

    /// The command deletes its emptied source before it adds to its target.
    @Example
    @Law("STO-80")
    void aMoveOfTheLastMember() {
        SmallHeap heap = Limit.NONE.newServer();
        heap.ask("SADD source a-member-that-takes-room");
        heap.ask("SADD target x");
        check(heap, SmallHeap.request("SMOVE source target a-member-that-takes-room"), Seed.random());
    }

    /// Nothing is counted between the commands of a transaction, so the ledger may fill up during `request`.
    private static void check(SmallHeap heap, Request request, RandomGenerator random) {
        List<Request> requests = new ArrayList<>();
        if (random.nextBoolean()) {
            requests.add(request);
        } else {
            requests.add(Request.of("MULTI"));
            for (int key = random.nextInt(OTHER_KEYS - 3, OTHER_KEYS); key > 0; key--) {
                requests.add(Request.of("SADD", "other:" + key, "x"));
            }
            requests.addAll(List.of(request, Request.of("EXEC")));
        }
        for (Request each : requests) {
            heap.ask(Request.of(each.words().stream().map(word -> LONG_WORDS.getOrDefault(word, word)).toList()));
        }
        assertThat(heap.server.keyspace().weight()).as("the total after %.200s", request)
                .isEqualTo(heap.server.keyspace().databases().stream().mapToLong(RunningTotalProperties::sum).sum());
    }

    private static long sum(Database database) {
        Stream.Builder<Value> values = Stream.builder();
        database.forEach((_, value) -> values.add(value));
        return database.tableWeight() + values.build().mapToLong(Value::weight).sum();
    }
}
