package readis.expiration;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import readis.laws.Law;
import readis.protocol.Bytes;
import readis.protocol.command.InfoPage;
import readis.storage.Database;
import readis.storage.HandClock;
import readis.storage.HiddenExpiry;
import readis.storage.Keyspace;
import readis.storage.SipHash;
import readis.storage.TestDatabase;
import readis.storage.strings.StringValue;

/// When active expiry runs, where it looks and for how long. Only deleting a key takes time here: 10 microseconds.
class ActiveExpiryScheduleTest {

    private static final long NANOS_PER_KEY = 10_000;

    private final HandClock clock = new HandClock();
    private final Keyspace keyspace = new Keyspace(new SipHash(1, 2), new ClockDeadlines(clock));
    private long idleNanos;
    private final Expiration expiration =
            new Expiration(keyspace, clock, () -> idleNanos + keyspace.deaths() * NANOS_PER_KEY, () -> 10);

    private void fill(int database, int count, long ttl) {
        Database filled = keyspace.databases().get(database);
        for (int i = 0; i < count; i++) {
            filled.setMortal(Bytes.of(ttl + ":" + i), StringValue.of(1), clock.millis() + ttl);
        }
    }

    private long deletedBy(Runnable cycle) {
        long before = keyspace.deaths();
        cycle.run();
        return keyspace.deaths() - before;
    }

    private String info(String section, String field) {
        InfoPage page = new InfoPage();
        expiration.report(page);
        return page.sections().get(section).get(field);
    }

    @Test
    @Law("EXP-8")
    void everyDatabaseGetsItsTurn() {
        IntStream.range(0, 16).forEach(database -> fill(database, 3, -1));

        assertThat(deletedBy(expiration::tick)).isEqualTo(48);
    }

    @Test
    @Law("EXP-8")
    void aCrowdedDatabaseDoesNotStarveTheNext() {
        fill(0, 6000, -1);
        fill(1, 1, -1);

        long deleted = deletedBy(expiration::tick);
        assertThat(keyspace.databases().get(1).size())
                .as("keys in database 1 after a cycle that deleted %s keys; it should use all its time in database 0",
                        deleted)
                .isOne();
        expiration.tick();

        assertThat(keyspace.databases().get(1).size()).as("expired keys in database 1 after a second cycle").isZero();
    }

    /// Redis's budgets: 25% of a tick and 1 ms, plus 2% and 0.25 ms for each step of effort. A sample has 20 keys, plus 5.
    @ParameterizedTest
    @CsvSource({"1, 2500, 100, 20", "10, 4300, 325, 65"})
    @Law("EXP-9")
    void theBudgetsGrowWithTheEffort(int effort, long slowKeys, long fastKeys, long sample) {
        expiration.directives().getFirst().set(String.valueOf(effort));
        fill(0, 6000, -1);
        long overshoot = sample + 8;

        assertThat(deletedBy(expiration::beforeSleep)).as("no sign of a backlog yet").isZero();
        assertThat(deletedBy(expiration::tick)).isBetween(slowKeys, slowKeys + overshoot);
        assertThat(info("Stats", "expired_time_cap_reached_count")).isEqualTo("1");
        assertThat(info("Stats", "expired_stale_perc")).isEqualTo("5.00");
        assertThat(info("Stats", "expire_cycle_cpu_milliseconds")).isEqualTo(String.valueOf(slowKeys / 100));
        assertThat(deletedBy(expiration::beforeSleep)).isBetween(fastKeys, fastKeys + overshoot);
        assertThat(deletedBy(expiration::beforeSleep)).as("a fast cycle is followed by a pause").isZero();
        idleNanos += fastKeys * NANOS_PER_KEY;
        assertThat(deletedBy(expiration::beforeSleep)).isPositive();
    }

    @Test
    void resettingTheStatisticsRestartsTheCountOfExpiredKeys() {
        fill(0, 3, -1);
        expiration.deleteAllExpired();
        keyspace.countPartDeaths(5);
        expiration.resetFigures();
        fill(0, 2, -1);
        expiration.deleteAllExpired();
        keyspace.countPartDeaths(1);

        assertThat(List.of(info("Stats", "expired_keys"), info("Stats", "expired_subkeys"))).containsExactly("2", "1");
    }

    @Test
    void aCycleContinuesOnlyWhileManySampledKeysHaveExpired() {
        fill(0, 2000, 1000);
        fill(0, 40, -1);
        assertThat(deletedBy(expiration::tick)).isLessThan(10);

        fill(0, 2000, -2);
        assertThat(deletedBy(expiration::tick)).isGreaterThan(1000);
    }

    /// Each cycle that finds only expired keys moves the estimate 5% of the way to 100%. Up to 10% is acceptable.
    @Test
    void theFastCycleAlsoRunsWhileTheEstimateOfExpiredKeysIsHigh() {
        for (int cycles = 1; cycles <= 3; cycles++) {
            replaceAllByOneExpiredKey();
            expiration.tick();
            replaceAllByOneExpiredKey();
            assertThat(deletedBy(expiration::beforeSleep)).isEqualTo(cycles < 3 ? 0 : 1);
        }
    }

    private void replaceAllByOneExpiredKey() {
        keyspace.clear();
        fill(0, 1, -1);
    }

    @Test
    void theAverageTtlMovesSlowlyAndStaysWithItsKeys() {
        TestDatabase database = new TestDatabase(Mortality.ROOMS, ClockDeadlines::new);
        Expiration measuring = new Expiration(database.keyspace(), clock, () -> 0, () -> 10);
        Supplier<Map<String, String>> section = () -> {
            InfoPage page = new InfoPage();
            measuring.report(page);
            return page.sections().get("Keyspace");
        };
        database.given("SET a x PX 4000", "SET b x PX 6000", "HSET h f x", "HEXPIRE h 9 FIELDS 1 f");
        measuring.tick();
        database.given("PEXPIRE a 104000");
        measuring.tick();

        database.given("SWAPDB 0 1", "SET a x PX 10");
        assertThat(section.get()).isEqualTo(
                Map.of("db0", "keys=1,expires=1,avg_ttl=0", "db1", "keys=3,expires=2,avg_ttl=6000,subexpiry=1"));
        database.given("FLUSHALL", "SELECT 1", "SET a x PX 10");
        assertThat(section.get()).isEqualTo(Map.of("db1", "keys=1,expires=1,avg_ttl=0"));
    }

    @Test
    void nothingIsDeletedWhileActiveExpiryIsOffOrOnAReplica() {
        fill(0, 1, -1);
        expiration.activate(false);
        assertThat(deletedBy(expiration::tick)).isZero();
        expiration.activate(true);
        assertThat(deletedBy(expiration::tick)).isOne();

        TestDatabase replica = new TestDatabase(Mortality.ROOMS, HiddenExpiry::new).given("SET a x PXAT 1");
        new Expiration(replica.keyspace(), clock, () -> 0, () -> 10).tick();
        assertThat(replica.text("DBSIZE")).isEqualTo("1");
    }

    @Test
    void anExpiredHashWithExpiredFieldsIsDeletedOnce() {
        TestDatabase database = new TestDatabase(Mortality.ROOMS, ClockDeadlines::new)
                .given("HSET h f x", "HPEXPIRE h 1 FIELDS 1 f", "PEXPIRE h 1").advance(2);
        List<String> groups = new ArrayList<>();
        database.keyspace().effects().listen(group -> groups.add(group.size() + " " + group.getFirst().request()));

        new Expiration(database.keyspace(), clock, () -> 0, () -> 10).tick();

        assertThat(groups).containsExactly("1 DEL h");
    }
}
