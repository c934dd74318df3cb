package readis.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static readis.storage.DatabaseModel.in;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tuple;
import net.jqwik.api.statistics.Statistics;
import net.jqwik.api.statistics.StatisticsReport;
import readis.laws.Law;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.ReplyText;
import readis.storage.DatabaseModel.Entry;

/// Random scripts on two keys in two databases, run against the real keyspace with stub values and against [DatabaseModel].
/// A failure shrinks to a few lines.
@StatisticsReport(onFailureOnly = true)
class DatabaseMachineProperties {

    private static final int TRIES = 200;
    private static final List<String> KEYS = List.of("a", "b");
    private static final List<Integer> TIMES = List.of(0, 1, 1000, 2000, 9000);
    private static final String TICK = "-- tick --";
    private static final String MEASURE = "-- used memory is read --";

    @Provide
    Arbitrary<List<String>> scripts() {
        return Arbitraries.frequencyOf(
                Tuple.of(2, any(onKey("PUT", "UPDATE").thenOneOf("1", "2"))),
                Tuple.of(5, any(onKey("PUTEX").thenOneOf("3").thenOneOf(TIMES))),
                Tuple.of(4, any(onKey("GROW").thenOneOf("1", "5"))),
                Tuple.of(3, any(onKey("EXPIRE", "EXPIREELEMENT").thenOneOf(TIMES))),
                Tuple.of(2, any(onKey("TAKE").thenOneOf("1", "5"), onKey("PERSIST"),
                        onKey("EXPIREELEMENT").thenOneOf("never"))),
                Tuple.of(1, any(onKey("DEL", "UNLINK").thenOneOf("", "a", "b"))),
                Tuple.of(2, any(onKey("EXISTS", "TOUCH").thenOneOf("", "a"), onKey("TYPE", "SIZE", "OBJECT IDLETIME"))),
                Tuple.of(2, any(onKey("RENAME", "RENAMENX").thenOneOf(KEYS))),
                Tuple.of(2, any(onKey("MOVE").thenOneOf("0", "1"))),
                Tuple.of(2, any(onKey("COPY").thenOneOf(KEYS).thenOneOf("", "DB 0", "DB 1").thenAnyOf("REPLACE"))),
                Tuple.of(2, Arbitraries.of("SELECT 0", "SELECT 1", "DBSIZE", "SWAPDB 0 1", "SWAPDB 1 0", "SWAPDB 1 1",
                        "FLUSHDB", "FLUSHALL")),
                Tuple.of(1, any(Combinations.of("SELECT", "MOVE a", "COPY a b REPLACE DB", "SWAPDB 0")
                        .thenOneOf(DatabaseModel.NO_DATABASE),
                        Combinations.of("FLUSHDB", "FLUSHALL").thenOneOf("sync", "ASYNC"))),
                Tuple.of(7, Arbitraries.of("-- 1 ms pass --", "-- 1000 ms pass --", TICK, TICK, MEASURE)))
                .list().ofMinSize(1).ofMaxSize(60);
    }

    private static Combinations onKey(String... commands) {
        return Combinations.of(commands).thenOneOf(KEYS);
    }

    private static Arbitrary<String> any(Combinations... forms) {
        return Arbitraries.of(Stream.of(forms).flatMap(form -> form.lines().stream()).toList());
    }

    /// Also checks STO-6, STO-8, STO-9 and STO-39, since the model predicts every event and effect and the whole state.
    @Property(tries = 400)
    @Law("STO-16")
    void everyCommandDoesWhatTheModelDoes(@ForAll("scripts") List<String> script, @ForAll boolean isReplica) {
        TestDatabase real = database(isReplica);
        DatabaseModel model = new DatabaseModel(isReplica);
        CallbackLog callbacks = new CallbackLog(real.keyspace());
        run(script, real, line -> {
            model.now = real.now();
            assertThat(real.execute(line)).as(line).isEqualTo(model.execute(line));
            assertThat(state(real)).as("after %s", line).isEqualTo(model.databases);
        });
        assertThat(callbacks.calls()).as("the callbacks").isEqualTo(model.callbacks);
        assertThat(List.of(real.keyspace().hits(), real.keyspace().misses(), real.keyspace().deaths()))
                .as("hits, misses, expired keys").containsExactly(model.hits, model.misses, model.expiredKeys);
        Statistics.label("a key expired").collect(model.expiredKeys > 0)
                .coverage(coverage -> coverage.check(true).percentage(share -> share > 10));
    }

    @Property(tries = 100)
    @Law("STO-16")
    void keysReturnsTheUnexpiredKeysThatMatch(@ForAll("scripts") List<String> script, @ForAll boolean isReplica) {
        TestDatabase real = database(isReplica);
        List<String> live = liveKeysAfter(script, real, new DatabaseModel(isReplica));
        for (String pattern : List.of("*", "a", "a*", "?", "*[^a]")) {
            String regex = pattern.replace("?", ".").replace("*", ".*");
            assertThat(((Reply.Array) real.run("KEYS " + pattern)).items()).as(pattern).map(ReplyText::of)
                    .containsExactlyInAnyOrderElementsOf(live.stream().filter(key -> key.matches(regex)).toList());
        }
    }

    /// The chance that 200 fair draws miss one of five keys is below 10^-18.
    @Property(tries = 100)
    @Law("STO-10")
    void randomkeyDrawsEveryUnexpiredKeyAndNoOther(@ForAll("scripts") List<String> script) {
        TestDatabase real = database(false);
        List<Reply> live = liveKeysAfter(script, real, new DatabaseModel(false)).stream().<Reply>map(Reply::bulk).toList();
        assertThat(Stream.generate(() -> real.run("RANDOMKEY")).limit(200).distinct())
                .containsExactlyInAnyOrderElementsOf(live.isEmpty() ? List.of(Reply.NULL) : live);
    }

    /// Runs the script on both, with three more keys, of which two have a TTL.
    private static List<String> liveKeysAfter(List<String> script, TestDatabase real, DatabaseModel model) {
        List<String> moreKeys = List.of("PUT ab 1", "PUTEX ba 1 0", "PUTEX c 1 1000");
        run(Stream.concat(moreKeys.stream(), script.stream()).toList(), real, line -> {
            model.now = real.now();
            model.execute(line);
            real.run(line);
        });
        model.now = real.now();
        return model.liveKeys();
    }

    /// The replica's clock stands still, so all that time does must be in the effects.
    @Property(tries = TRIES)
    @Law("STO-7")
    void replayingTheEffectsReproducesTheKeyspace(@ForAll("scripts") List<String> script) {
        TestDatabase master = database(false);
        TestDatabase replica = TestDatabase.replica(StubCommands.ALL);
        run(script, master, line -> {
            master.run(line);
            replica.replay(master);
            assertThat(data(replica)).as("after %s", line).isEqualTo(data(master));
        });
    }

    @Property(tries = 400)
    @Law("STO-80")
    void theRunningTotalIsTheSumOverTheValues(@ForAll("scripts") List<String> script) {
        TestDatabase real = database(false);
        run(script, real, real::run);
        real.keyspace().contentsInUse().tick();
        long total = 0;
        for (Database database : real.keyspace().databases()) {
            List<Value> values = new ArrayList<>();
            database.forEach((_, value) -> values.add(value));
            long expected = database.tableWeight() + values.stream().mapToLong(Value::weight).sum();
            assertThat(database.weight()).as("database %d", database.index()).isEqualTo(expected);
            total += expected;
        }
        assertThat(real.keyspace().weight()).as("the bytes of all databases").isEqualTo(total);
    }

    /// This is how a snapshot gets by without `fork`: it saves each key when the guard is first called for it.
    @Property(tries = TRIES)
    @Law("STO-19")
    void theGuardSeesEveryKeyBeforeItChanges(@ForAll("scripts") List<String> script) {
        TestDatabase real = database(false);
        run(script, real, line -> {
            List<Contents> watched = real.keyspace().databases().stream().map(Database::contents).toList();
            List<Map<String, String>> before = watched.stream().map(DatabaseMachineProperties::data).toList();
            Map<List<Object>, Optional<String>> saved = new HashMap<>();
            real.keyspace().guardBy((contents, key) -> saved.putIfAbsent(List.of(contents, key.toString()),
                    Optional.ofNullable(data(contents).get(key.toString()))));
            real.run(line);
            for (int i = 0; i < watched.size(); i++) {
                for (String key : KEYS) {
                    Optional<String> current = Optional.ofNullable(data(watched.get(i)).get(key));
                    assertThat(saved.getOrDefault(List.of(watched.get(i), key), current))
                            .as("what a running snapshot would save of %s, after %s", in(i, key), line)
                            .isEqualTo(Optional.ofNullable(before.get(i).get(key)));
                }
            }
        });
    }

    private static TestDatabase database(boolean isReplica) {
        Rooms twoDatabases = (keyspace, clock) -> {
            keyspace.count().set("2");
            return StubCommands.ALL.commands(keyspace, clock);
        };
        return new TestDatabase(twoDatabases, isReplica ? HiddenExpiry::new : clock -> time -> clock.millis() > time);
    }

    /// Carries out the lines that are no commands, and passes the others on.
    private static void run(List<String> script, TestDatabase real, Consumer<String> command) {
        for (String line : script) {
            if (line.equals(TICK)) {
                real.keyspace().contentsInUse().tick();
            } else if (line.equals(MEASURE)) {
                real.keyspace().weight();
            } else if (line.startsWith("--")) {
                real.advance(Long.parseLong(line.split(" ", 3)[1]));
                real.keyspace().accessClock().set(real.now());
            } else {
                command.accept(line);
            }
        }
    }

    /// All keys in the model's terms, including expired ones that have not been deleted yet.
    private static List<Map<String, Entry>> state(TestDatabase real) {
        return real.keyspace().databases().stream().map(database -> {
            Map<String, Entry> entries = new TreeMap<>();
            database.forEach((key, value) -> entries.put(key.toString(), new Entry(value.type(), content(value),
                    database.contents().deadline(key), database.partDeadlines().of(key),
                    real.now() / 1000 - real.keyspace().idleSeconds(value))));
            assertThat(List.of((long) database.volatileSize(), (long) database.partDeadlines().size())).as("TTLs").isEqualTo(
                    List.of(entries.values().stream().filter(entry -> entry.expiresAt() != Value.NEVER).count(),
                            entries.values().stream().filter(entry -> entry.elementExpiresAt() != Value.NEVER).count()));
            return entries;
        }).toList();
    }

    private static List<Map<String, String>> data(TestDatabase real) {
        return real.keyspace().databases().subList(0, 2).stream().map(database -> data(database.contents())).toList();
    }

    /// What a snapshot would store.
    private static Map<String, String> data(Contents contents) {
        Map<String, String> data = new TreeMap<>();
        for (String key : KEYS) {
            contents.value(Bytes.of(key)).ifPresent(value -> data.put(key, value.type() + " " + content(value)
                    + " expires " + contents.deadline(Bytes.of(key)) + ", an element " + value.earliestDeadline()));
        }
        return data;
    }

    private static int content(Value value) {
        return value instanceof StubSet set ? set.size() : ((StubNumber) value).number();
    }
}
