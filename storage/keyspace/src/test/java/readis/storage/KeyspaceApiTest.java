package readis.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static readis.storage.TestDatabase.START;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import readis.laws.Law;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.seed.Seed;
import readis.storage.KeyspaceEvent.Kind;

/// What other subsystems do to the keyspace outside a command: loading, active expiry, eviction, listening, housekeeping.
class KeyspaceApiTest {

    private static final Bytes A = Bytes.of("a");
    private static final Bytes B = Bytes.of("b");

    private final TestDatabase test = new TestDatabase(StubCommands.ALL);
    private final Keyspace keyspace = test.keyspace();
    private final Database database = keyspace.databases().getFirst();

    /// Records events and groups of effects from now on.
    private List<String> log() {
        List<String> log = new ArrayList<>();
        keyspace.listen(event -> log.add(event.kind() + " " + event.name() + " " + event.key()));
        keyspace.effects().listen(group -> log.add(group.stream().map(Effect::request).toList().toString()));
        return log;
    }

    @Test
    void expiryAndEvictionAreEachAnEventAndAGroup() {
        test.given("PUTEX a 1 -1", "PUT b 1");
        List<String> log = log();

        database.expire(A);
        database.evict(B);

        assertThat(log).containsExactly("EXPIRED expired a", "[DEL a]", "EVICTED evicted b", "[DEL b]");
        keyspace.countPartDeaths(2);
        assertThat(List.of(keyspace.deaths(), keyspace.partDeaths())).as("expired keys and fields").containsExactly(1L, 2L);
        assertThat(keyspace.weight()).isEqualTo(keyspace.weightOfNothing());
    }

    @Test
    void loadingIsSilentAndDetectsADuplicateKey() {
        List<String> log = log();
        StubSet set = new StubSet(1);
        set.expireElementAt(START);
        database.expect(100, 5);

        assertThat(database.restore(A, set)).isTrue();
        assertThat(keyspace.weight() - keyspace.weightOfNothing()).isGreaterThan(set.weight());
        assertThat(database.weight() - database.tableWeight()).isEqualTo(set.weight());
        assertThat(database.partDeadlines().of(A)).isEqualTo(START);
        assertThat(List.of(database.keyFigures().getFirst().buckets(), database.deadlineFigures().getFirst().buckets()))
                .containsExactly(128, 8);
        assertThat(database.restore(A, new StubNumber(1))).isFalse();
        assertThat(log).isEmpty();
    }

    @Test
    void spareDatabasesReplaceTheVisibleOnesOrAreDiscarded() {
        test.given("PUT a 1");
        long weight = keyspace.weight();
        keyspace.discard(keyspace.spareDatabases());
        assertThat(keyspace.weight()).isEqualTo(weight);

        CallbackLog callbacks = new CallbackLog(keyspace);
        List<Database> spare = keyspace.spareDatabases();
        spare.getFirst().restore(B, new StubNumber(1));
        assertThat(test.text("KEYS *")).isEqualTo("[a]");
        keyspace.replaceBy(spare);

        assertThat(test.text("KEYS *")).isEqualTo("[b]");
        assertThat(keyspace.weight()).isEqualTo(weight);
        assertThat(callbacks.calls()).isEqualTo(IntStream.range(0, 16).mapToObj(index -> "flush " + index).toList());
    }

    @Test
    void aClusterNodeHasOneDatabase() {
        Keyspace unused = new Keyspace(new SipHash(1, 2), _ -> false);
        unused.keepOnlyFirst();
        keyspace.keepOnlyFirst();

        assertThat(unused.databases()).hasSize(1);
        assertThat(keyspace.databases()).containsExactly(database);
    }

    @Test
    void aListenerGetsTheKindsThatItAsksForUntilItIsRemoved() {
        Keyspace quiet = new Keyspace(new SipHash(1, 2), _ -> false);
        List<String> events = new ArrayList<>();
        KeyspaceListener listener = new KeyspaceListener() {
            @Override
            public void on(KeyspaceEvent event) {
                events.add(event.name() + " " + event.place());
            }

            @Override
            public boolean listens(Kind kind) {
                return kind == Kind.GENERIC;
            }
        };
        quiet.listen(listener);
        quiet.changed(Kind.GENERIC, "del", 1, List.of(A, B));
        quiet.changed(Kind.STRING, "set", 1, List.of(A));
        quiet.databases().getFirst().announce(Kind.STRING, "set", A);
        quiet.databases().getFirst().changedQuietly();
        quiet.removeListener(listener);
        quiet.changed(Kind.GENERIC, "del", 1, List.of(A));

        assertThat(events).containsExactly("del " + new Place(1, A), "del " + new Place(1, B));
        assertThat(quiet.effects().changes()).isEqualTo(5);
    }

    @Test
    void anUnneededListenerIsSkippedOnlyForAWhile() {
        List<String> log = new ArrayList<>();
        keyspace.listen(event -> log.add(event.name() + " " + event.key()), () -> false);
        keyspace.effects().listen(group -> log.add(group.getFirst().request().toString()), () -> false);

        keyspace.skipUnneededListeners();
        assertThat(test.execute("PUT a 1"))
                .isEqualTo(new Outcome(Reply.integer(1), List.of("n new a", "$ put a"), List.of("PUT a 1"), 1));
        keyspace.skipNoListeners();
        test.given("DEL a");

        assertThat(log).containsExactly("del a", "DEL a");
    }

    @Test
    void everyEventButNewAndStreamGroupInvalidatesWatchesAndCaches() {
        assertThat(Stream.of(Kind.values()).filter(kind -> !kind.isChange())).containsExactly(Kind.STREAM_GROUP, Kind.NEW);
        assertThat(Stream.of(Kind.values()).map(kind -> "" + kind.letter()).collect(Collectors.joining()))
                .isEqualTo("g$lshzttnxe\0");
    }

    @Test
    void lookupsCanBeLeftOutOfTheStatistics() {
        CallbackLog callbacks = new CallbackLog(keyspace);
        test.given("PUT a 1", "EXISTS a b");
        keyspace.forgetLookups();
        keyspace.countLookups(false);
        test.given("EXISTS a c");

        assertThat(keyspace.hits() + keyspace.misses()).isZero();
        assertThat(callbacks.calls()).containsExactly("miss b");
    }

    @Test
    void thePolicyDecidesWhetherATimeThatHasComeDeletesAtOnce() {
        Keyspace replica = new Keyspace(new SipHash(1, 2), new HiddenExpiry(new HandClock()));

        assertThat(List.of(keyspace.diesAtOnce(5, 5), keyspace.mayBury(), keyspace.mayEvict())).containsOnly(true);
        assertThat(List.of(keyspace.diesAtOnce(6, 5), replica.diesAtOnce(5, 5), replica.mayBury(), replica.mayEvict()))
                .containsOnly(false);
    }

    @Test
    void samplingCanBeLimitedToKeysWithATtl() {
        IntStream.range(0, 30).forEach(i -> test.given("PUT k" + i + " 1"));
        test.given("PUTEX a 1 7");
        RandomGenerator random = Seed.random();
        Map<Bytes, Long> scanned = new HashMap<>();
        LongStream.range(0, 4).forEach(cursor -> database.scanDeadlines(cursor, scanned::put));

        assertThat(scanned).isEqualTo(Map.of(A, START + 7));
        assertThat(Stream.generate(() -> database.anyKey(true, random).orElseThrow()).limit(20)).containsOnly(A);
        assertThat(Stream.generate(() -> database.anyKey(false, random).orElseThrow()).limit(20).distinct().count())
                .isGreaterThan(1);
        assertThat(LongStream.range(0, 50).map(_ -> database.contents().anyCursor(true, random)).max().orElseThrow())
                .isEqualTo(3);
        assertThat(LongStream.range(0, 50).map(_ -> database.contents().anyCursor(false, random)).max().orElseThrow())
                .isGreaterThan(3);
    }

    @Test
    void aCursorHasPassedExactlyTheKeysThatItsScanHasReturned() {
        IntStream.range(0, 20).forEach(i -> test.given("PUT " + i + " 1"));
        Set<Bytes> seen = new HashSet<>();
        Contents contents = database.contents();
        for (long cursor = contents.scan(0, (key, _) -> seen.add(key)); cursor != 0;
                cursor = contents.scan(cursor, (key, _) -> seen.add(key))) {
            for (int i = 0; i < 20; i++) {
                assertThat(contents.isPassed(Bytes.of(i), cursor)).isEqualTo(seen.contains(Bytes.of(i)));
            }
        }
    }

    @Test
    @Law("STO-6")
    void removeAndDeadlineTreatAnExpiredKeyAsMissing() {
        test.given("PUTEX a 1 -1", "PUTEX b 1 -1");

        assertThat(database.remove(A)).isFalse();
        assertThat(database.deadline(B)).isEmpty();
        assertThat(keyspace.deaths()).isEqualTo(2);
    }

    @Test
    void theLargestTimeIsStillATtl() {
        test.given("PUT a 1");
        database.setDeadline(A, Long.MAX_VALUE);

        assertThat(database.deadline(A)).contains(Long.MAX_VALUE);
        assertThat(database.contents().deadline(A)).isEqualTo(Value.NEVER - 1);
    }

    @Test
    @Law("STO-80")
    void overheadIsWhatIsNeitherKeyNorValue() {
        test.given("PUT a 8");
        long withoutTtl = keyspace.overhead();
        test.given("EXPIRE a 5");

        assertThat(keyspace.overhead() - withoutTtl).as("entry 24, time 16").isEqualTo(40);
        assertThat(keyspace.weight() - keyspace.overhead()).as("key 16, value 24").isEqualTo(40);
        test.given("DEL a", "GROW a 1");
        long withoutElementTtl = keyspace.overhead();
        test.given("EXPIREELEMENT a 5");
        assertThat(keyspace.overhead() - withoutElementTtl).as("entry 24, time 24, name 16, tree node 32").isEqualTo(96);
    }

    @Test
    @Law("STO-80")
    void manyValuesMayChangeBetweenTwoMeasurements() {
        IntStream.range(0, 120).forEach(i -> test.given("GROW k" + i % 40 + " 3"));
        IntStream.range(1, 40).forEach(i -> test.given("DEL k" + i));

        assertThat(database.weight() - database.tableWeight())
                .isEqualTo(database.peek(Bytes.of("k0")).orElseThrow().weight());
    }

    @Test
    @Law("STO-80")
    void aValueThatMovesWhileItRehashesCountsOnlyInItsNewDatabase() {
        long empty = database.weight();

        test.given("GROW a 5", "MOVE a 1").keyspace().contentsInUse().tick();

        assertThat(database.weight()).isEqualTo(empty);
    }

    /// The fifth entry starts a rehash in each table: keys, TTLs, element TTLs, and every set.
    @Test
    void ticksFinishEveryRehashAndThenLeaveTheDatabaseAlone() {
        IntStream.range(0, 5).forEach(i -> test.given("GROW " + i + " 5", "EXPIRE " + i + " 9",
                "EXPIREELEMENT " + i + " 9"));
        assertThat(database.partDeadlines().isRehashing()).isTrue();

        keyspace.contentsInUse().tick();

        assertThat(List.of(database.keyFigures().size(), database.deadlineFigures().size())).containsOnly(1);
        assertThat(database.partDeadlines().isRehashing()).isFalse();
        database.forEach((_, set) -> assertThat(set.table().orElseThrow().isRehashing()).isFalse());
        assertThat(keyspace.contentsInUse().size()).isZero();
    }

    @Test
    void aLargeValueTakesSeveralTicksToRehash() {
        test.given("GROW a 16385");
        Dict<?> table = database.peek(A).orElseThrow().table().orElseThrow();

        keyspace.contentsInUse().tick();
        assertThat(table.isRehashing()).isTrue();
        IntStream.range(0, 3).forEach(_ -> keyspace.contentsInUse().tick());

        assertThat(table.isRehashing()).isFalse();
        assertThat(database.weight() - database.tableWeight()).isEqualTo(table.weight());
    }

    @Test
    void xrayCanTellTheTablesApart() {
        Contents contents = database.contents();

        assertThat(Stream.of(contents.values, contents.deadlines, new Dict<>(keyspace.hashing())).map(contents::purposeOf))
                .containsExactly("keys", "deadlines", "value");
    }

    @Test
    void placesAreOrderedByDatabaseAndThenKey() {
        assertThat(Stream.of(new Place(1, A), new Place(0, B), new Place(0, A)).sorted())
                .containsExactly(new Place(0, A), new Place(0, B), new Place(1, A));
    }

    /// The digest must be Redis's, so the expected value is computed from the description of `mixDigest` and `xorDigest`.
    @Test
    void aFingerprintMixesInOrderAndXorsInAnyOrder() throws NoSuchAlgorithmException {
        MessageDigest sha1 = MessageDigest.getInstance("SHA-1");
        byte[] hashOfA = sha1.digest(A.toArray());

        assertThat(new Fingerprint().xor(A)).hasToString(HexFormat.of().formatHex(hashOfA));
        assertThat(new Fingerprint().mix(A)).hasToString(HexFormat.of().formatHex(sha1.digest(hashOfA)))
                .hasToString(new Fingerprint().xor(new Fingerprint().xor(A)).toString());
        assertThat(new Fingerprint().xor(A).xor(B).xor(A)).hasToString(new Fingerprint().xor(B).toString());
        assertThat(new Fingerprint().mix(0x61626364)).hasToString(new Fingerprint().mix(Bytes.of("abcd")).toString());
    }
}
