package readis.expiration;

import static org.assertj.core.api.Assertions.assertThat;
import static readis.expiration.ExpirationEvents.FAST_CYCLE;
import static readis.expiration.ExpirationEvents.FULL_EXPIRY;
import static readis.expiration.ExpirationEvents.SLOW_CPU;
import static readis.expiration.ExpirationEvents.SLOW_CYCLE;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.GenerationMode;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.statistics.StatisticsReport;
import readis.laws.Law;
import readis.storage.Combinations;
import readis.storage.scenarios.ScenarioServer;
import readis.storage.scenarios.Scenarios;

/// Active expiry in up to 40 databases, with any effort and with time budgets that run out.
@StatisticsReport(onFailureOnly = true)
class ActiveExpiryScenarioProperties {

    private static final int MAX_CYCLES = 300;
    private static final int CYCLES_UNDER_LOAD = 30;

    /// Between the cycles, keys get and lose TTLs, tables grow and shrink, and databases are swapped and flushed.
    @Property(tries = 250)
    @Law("EXP-8")
    void exactlyTheExpiredKeysAreDeleted(@ForAll("scenarios") List<String> scenario, @ForAll("counts") int databases) {
        ScenarioServer server = ExpirationEvents.newServer();
        server.run("CONFIG SET databases " + databases);
        for (String line : scenario) {
            if (List.of(SLOW_CYCLE, FAST_CYCLE, FULL_EXPIRY).contains(line)) {
                Set<String> live = server.liveKeys();
                server.run(line);
                assertNoneDeleted(live, server);
            } else {
                server.run(line);
            }
        }
        Set<String> live = server.liveKeys();
        Scenarios.cover("expired keys are left among live ones", !live.isEmpty() && !server.expiredKeys().isEmpty(), 10);
        for (int i = 0; i < MAX_CYCLES && ExpirationEvents.storedKeys(server) > live.size(); i++) {
            server.run(SLOW_CYCLE);
        }

        assertNoneDeleted(live, server);
        assertThat(server.expiredKeys()).as("the expired keys after %s more slow cycles", MAX_CYCLES).isEmpty();
    }

    private static void assertNoneDeleted(Set<String> live, ScenarioServer server) {
        Set<String> deleted = new TreeSet<>(live);
        deleted.removeAll(server.liveKeys());
        assertThat(deleted).as("the unexpired keys that active expiry deleted").isEmpty();
    }

    /// Before each cycle, more keys or fields expire in database 1 than the cycle has time for.
    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("EXP-8")
    void aBusyDatabaseStarvesNoKey(@ForAll("loads") String beforeEachCycle, @ForAll @IntRange(max = 2) int database) {
        ScenarioServer server = ExpirationEvents.newServer();
        List.of(SLOW_CPU, "SELECT " + database, "SET a x PX 1", "SELECT 1").forEach(server::run);
        for (int i = 0; i < CYCLES_UNDER_LOAD; i++) {
            List.of(beforeEachCycle, "-- 2 ms pass --", SLOW_CYCLE).forEach(server::run);
        }

        assertThat(server.expiredKeys().contains(database + ":a")).withFailMessage(
                "SET a x PX 1 in database %s: the key is still stored after %s cycles that ran out of time in database 1",
                database, CYCLES_UNDER_LOAD).isFalse();
    }

    @Provide
    Arbitrary<String> loads() {
        return Arbitraries.of("SET k{1..150} x PX 1", "HSETEX h{1..20} PX 1 FIELDS 1 f x");
    }

    /// A cycle normally visits 16 databases.
    @Provide
    Arbitrary<Integer> counts() {
        return Arbitraries.of(16, 1, 2, 17, 32, 40);
    }

    /// Each hash keeps the field `g`, so that only its own TTL can delete it.
    @Provide
    Arbitrary<List<String>> scenarios() {
        Combinations select = Combinations.of("SELECT").thenOneOf(List.of(0, 1, 15, 16, 31, 39));
        Combinations settings = Combinations.of(SLOW_CPU, SLOW_CPU, "CONFIG SET active-expire-effort 10",
                "CONFIG SET active-expire-effort 4", "CONFIG SET hz 1", "CONFIG SET hz 500");
        Combinations sets = Combinations.of("SET a x", "SET k{1..5} x", "SET k{1..40} x", "SET t{1..140} x")
                .thenOneOf("", "PX 4", "PX 4", "PX 5", "PX 6", "EX 1000", "PXAT 9223372036854775807");
        Combinations time = Combinations.of("-- 5 ms pass --", "-- 5 ms pass --", "-- 1 ms pass --", "-- 9000 ms pass --");
        return Scenarios.of(List.of(settings, select, sets), 20, List.of(select, sets, sets, time, time,
                Combinations.of(SLOW_CYCLE, SLOW_CYCLE, SLOW_CYCLE, FAST_CYCLE, FULL_EXPIRY, ScenarioServer.REHASH),
                Combinations.of("HSET h f x g x", "HPEXPIRE h 4 FIELDS 1 f", "PEXPIRE h 4"),
                Combinations.of("PERSIST k{1..5}", "PEXPIRE k{1..5} 9000", "DEL t{1..139}", "RENAME k1 a", "MOVE k2 1",
                        "SWAPDB 0 1", "SWAPDB 0 15", "FLUSHDB")));
    }
}
