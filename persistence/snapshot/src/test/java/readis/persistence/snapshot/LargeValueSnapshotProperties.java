package readis.persistence.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Random;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Assume;
import net.jqwik.api.Combinators;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;
import readis.laws.Law;
import readis.persistence.Archive;
import readis.persistence.Datasets;
import readis.persistence.Scripts;
import readis.protocol.Bytes;
import readis.storage.Contents;
import readis.storage.Conversation;
import readis.storage.Value;
import readis.storage.strings.StringValue;

/// Values of several pieces change before, while and after the snapshot writes them.
class LargeValueSnapshotProperties {

    private static final String FILLER = filler(1);

    /// A change of the key `announced` is prepared, the snapshot takes `steps`, and then `command` runs.
    record Turn(String announced, int steps, String command) {
        @Override
        public String toString() {
            return "-- a write to '%s' is announced, and the snapshot takes %s steps -- %s"
                    .formatted(announced, steps, command);
        }
    }

    @Property(tries = 60)
    @Law("PER-40")
    void showsOneMoment(@ForAll("shrinkableTurns") List<Turn> turns) {
        Conversation client = filled();
        List.of("GETEX string EX 50", "GETEX raw EX 50", "XGROUP CREATE stream old 0",
                "XREADGROUP GROUP old c COUNT 3 STREAMS stream >", "COPY string string DB 1").forEach(client::ask);
        Map<String, String> moment = Datasets.of(client);
        Snapshot snapshot = begin(client);
        turns.forEach(turn -> take(turn, client, snapshot));
        while (!snapshot.isOver()) {
            snapshot.step();
        }
        Datasets.assertEqual("in a snapshot of large values, after " + turns,
                Datasets.of(Archive.load(snapshot.take().bytes(), List.of())), moment);
    }

    /// Random turns rarely hit a value between two of its pieces, so this tries every step.
    @Property
    @Law("PER-40")
    void aValueMayChangeAfterAnyStep(@ForAll boolean isSetFirst) {
        Snapshot undisturbed = begin(filled());
        for (int steps = 0; !undisturbed.isOver(); steps++) {
            undisturbed.step();
            showsOneMoment(List.of(new Turn("small", steps, isSetFirst ? "SPOP set 40" : "SETRANGE raw 150000 !"),
                    new Turn("small", 0, isSetFirst ? "HDEL hash 1 2 3 4 5 6" : "ZPOPMIN zset 40")));
        }
    }

    @Example
    @Law("PER-41")
    void changesToListsStreamsAndStringsEncodeNothing() {
        for (String command : List.of("RPUSH list x", "XADD stream * f v", "GETEX string EX 100")) {
            Conversation client = filled();
            Snapshot snapshot = begin(client);
            while (!snapshot.isOver()) {
                snapshot.take();
                client.ask(command);
                assertThat(snapshot.written()).as(command).isZero();
                snapshot.step();
            }
        }
    }

    @Property(tries = 60)
    @Law("PER-45")
    void aPreparedChangeEncodesNothing(@ForAll("turns") List<Turn> turns, @ForAll @IntRange(max = 3) int before,
            @ForAll("slowKeys") String key) {
        Conversation client = filled();
        Snapshot snapshot = begin(client);
        turns.subList(0, before).forEach(turn -> take(turn, client, snapshot));
        Value value = client.keyspace().databases().getFirst().peek(Bytes.of(key)).orElse(StringValue.of(0));
        Assume.that(value.weight() > 150_000);
        snapshot.take();

        while (!prepare(key, client, snapshot)) {
            assertThat(snapshot.hasUrgentWork()).isTrue();
            snapshot.step();
            snapshot.take();
        }
        client.ask("DEL " + key);

        assertThat(snapshot.written()).isZero();
    }

    /// The value is quick to copy, so the spare heap does not matter.
    @Property
    @Law("PER-45")
    void waitingBuffersLittleMoreThanTheAwaitedValue(@ForAll("slowKeys") String key, @ForAll boolean isHeapFull) {
        Conversation client = filled();
        push(client, 1000);
        Map<String, Conversation.Held> moment = client.contents();
        long weight = client.keyspace().databases().getFirst().peek(Bytes.of(key)).orElseThrow().weight();

        Snapshot snapshot = awaitBehindTheList(client, key, isHeapFull ? 0 : Long.MAX_VALUE);
        client.ask("DEL " + key);

        assertThat(snapshot.written()).isLessThan(2 * (int) weight);
        while (!snapshot.isOver()) {
            snapshot.step();
        }
        assertThat(Archive.load(snapshot.take().bytes(), List.of()).contents()).isEqualTo(moment);
    }

    /// A copy would stop all clients. It shows as a value that is still unwritten when the change is allowed.
    @Property
    @Law("PER-45")
    void aLargeAwaitedValueIsCopiedOnlyIfTheHeapIsShort(@ForAll boolean isHeapShort) {
        Conversation client = filled();
        push(client, 2000);
        for (int i = 0; i < 1100; i++) {
            client.ask("HSET hash " + i + " " + FILLER);
        }

        Snapshot snapshot = awaitBehindTheList(client, "hash", isHeapShort ? 5_000_000 : 8_000_000);

        assertThat(snapshot.hasUrgentWork()).isEqualTo(isHeapShort);
    }

    /// Other clients are served between steps, so a pipeline of such writes does not stop them for long.
    @Property
    @Law("PER-45")
    void quickCopiesAlternateWithStepsUnlessTheHeapIsFull(@ForAll("slowKeys") String key, @ForAll boolean isHeapFull) {
        Conversation client = filled();
        push(client, 1000);
        client.ask("COPY " + key + " twin");
        long spareHeap = isHeapFull ? 0 : Long.MAX_VALUE;
        Snapshot snapshot = awaitBehindTheList(client, key, spareHeap);
        snapshot.step();
        client.ask("DEL " + key);
        Contents contents = client.keyspace().databases().getFirst().contents();

        assertThat(snapshot.prepareChange(contents, Bytes.of("twin"), () -> spareHeap)).isEqualTo(isHeapFull);
        snapshot.step();
        assertThat(snapshot.prepareChange(contents, Bytes.of("twin"), () -> spareHeap)).isTrue();
    }

    /// The elements differ, so that the encoded list is not compressed.
    private static void push(Conversation client, int elements) {
        for (int i = 0; i < elements; i++) {
            client.ask("RPUSH list " + filler(i));
        }
    }

    /// Steps until `key` may change. The list is partly written, and the target takes nothing, as a slow replica would.
    private static Snapshot awaitBehindTheList(Conversation client, String key, long spareHeap) {
        Snapshot snapshot = begin(client);
        client.ask("RPOP list");
        snapshot.step();
        Contents contents = client.keyspace().databases().getFirst().contents();
        while (!snapshot.prepareChange(contents, Bytes.of(key), () -> spareHeap - snapshot.written())) {
            snapshot.step();
        }
        return snapshot;
    }

    private static void take(Turn turn, Conversation client, Snapshot snapshot) {
        prepare(turn.announced(), client, snapshot);
        for (int i = 0; i < turn.steps(); i++) {
            snapshot.step();
        }
        client.ask(turn.command());
    }

    private static boolean prepare(String key, Conversation client, Snapshot snapshot) {
        return snapshot.prepareChange(client.keyspace().databases().getFirst().contents(), Bytes.of(key), () -> 0);
    }

    private static Snapshot begin(Conversation client) {
        Snapshot snapshot = new Snapshot(client.keyspace(), Archive.format(client));
        client.keyspace().guardBy(snapshot);
        return snapshot;
    }

    private static String filler(int seed) {
        return new Random(seed).ints(2000, 'a', 'z')
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append).toString();
    }

    private static Conversation filled() {
        Conversation client = new Conversation(Archive.rooms());
        client.ask("MSET small 1 string " + FILLER);
        for (int i = 0; i < 80; i++) {
            for (String command : List.of("RPUSH list ", "XADD stream * f ", "SADD set ", "ZADD zset 1 ", "APPEND raw ")) {
                client.ask(command + i + FILLER);
            }
            client.ask("HSET hash " + i + " " + FILLER);
        }
        return client;
    }

    @Provide
    Arbitrary<List<Turn>> shrinkableTurns() {
        return Scripts.shrinkable(turns());
    }

    @Provide
    Arbitrary<List<Turn>> turns() {
        Arbitrary<String> commands = Arbitraries.of("RPUSH list x", "LSET list 70 y", "RPOP list", "XADD stream * f v",
                "XTRIM stream MAXLEN 3", "SPOP set 40", "ZPOPMIN zset", "HDEL hash 1 2 3 4 5 6", "SETRANGE raw 150000 x",
                "APPEND string x", "INCR small", "GETEX string EX 100", "RENAME set other", "SPOP other 40", "DEL zset",
                "MOVE hash 1", "XGROUP CREATE stream g 0");
        return commands.flatMap(command -> Combinators.combine(
                Arbitraries.oneOf(Arbitraries.just(command.split(" ", -1)[1]), slowKeys(), Arbitraries.just("small")),
                Arbitraries.of(0, 0, 0, 1, 2, 3)).as((announced, steps) -> new Turn(announced, steps, command)))
                .list().ofSize(16).withoutEdgeCases();
    }

    @Provide
    Arbitrary<String> slowKeys() {
        return Arbitraries.of("set", "zset", "hash", "raw");
    }
}
