package readis.expiration;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.InstantSource;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import readis.laws.Law;
import readis.protocol.command.Errors;
import readis.protocol.command.Gate;
import readis.protocol.command.InfoPage;
import readis.seed.Seed;
import readis.storage.DeadlinePolicy;
import readis.storage.HiddenExpiry;
import readis.storage.KeyspaceEvent;
import readis.storage.TestDatabase;

/// When eviction runs and for how long. Only evicting a key takes time here: 10 microseconds.
class EvictionScheduleTest {

    private static final int KEYS = 400;

    private TestDatabase database;
    private Eviction eviction;
    private long nanos;
    private long clientBuffers;

    private void start(String policy, Function<InstantSource, DeadlinePolicy> expiry) {
        database = new TestDatabase(Mortality.ROOMS, expiry);
        database.keyspace().listen(event -> nanos += event.kind() == KeyspaceEvent.Kind.EVICTED ? 10_000 : 0);
        eviction = new Eviction(database.keyspace(), () -> clientBuffers, () -> nanos, Seed.random());
        set("maxmemory-policy", policy);
        IntStream.range(0, KEYS).forEach(i -> database.given("SET " + i + " x EX " + (100 + i)));
    }

    private void set(String name, Object value) {
        eviction.directives().stream().filter(directive -> directive.name().equals(name)).findFirst().orElseThrow()
                .set(String.valueOf(value));
    }

    private int evicted() {
        return KEYS - database.keyspace().databases().getFirst().size();
    }

    /// Redis's budgets: 50 microseconds for each step up to 10, then 15% more for each. The time is read every 16 keys.
    @ParameterizedTest
    @CsvSource({"0, 16", "5, 32", "10, 64", "20, 208", "100, 400"})
    @Law("EXP-17")
    void theBudgetGrowsWithTheTenacityAndTheRestFollowsBeforeSleep(int tenacity, int keysInOneGo) {
        start("allkeys-random", ClockDeadlines::new);
        set("maxmemory-eviction-tenacity", tenacity);
        set("maxmemory", 1);

        assertThat(eviction.check(true) == Gate.Verdict.PASS).isEqualTo(keysInOneGo < KEYS);
        assertThat(evicted()).isEqualTo(keysInOneGo);
        assertThat(eviction.isUnfinished()).isEqualTo(keysInOneGo < KEYS);
        eviction.beforeSleep();
        assertThat(evicted()).isEqualTo(Math.min(KEYS, 2 * keysInOneGo));
    }

    /// The budget suffices for 64 keys, and each write adds 200.
    @Test
    @Law("EXP-17")
    void largeWritesDoNotOutrunEviction() {
        start("allkeys-random", ClockDeadlines::new);
        set("maxmemory", 1);
        eviction.check(true);

        for (String prefix : List.of("a", "b", "c")) {
            long usedBeforeTheWrite = eviction.usedMemory();
            IntStream.range(0, 200).forEach(i -> database.given("SET " + prefix + i + " x EX 100"));
            eviction.check(true);

            assertThat(eviction.usedMemory()).isLessThanOrEqualTo(usedBeforeTheWrite);
            assertThat(eviction.isUnfinished()).as("the older excess is left for later").isTrue();
        }
    }

    @Test
    @Law("EXP-17")
    void loweringTheLimitAgainIsNoGrowth() {
        start("allkeys-random", ClockDeadlines::new);
        set("maxmemory", eviction.usedMemory() / 2);
        eviction.check(true);
        set("maxmemory", 1);
        eviction.check(true);

        assertThat(evicted()).isEqualTo(2 * 64);
    }

    @Test
    @Law("EXP-12")
    void memoryExactlyAtTheLimitIsNoExcessButClientBuffersCount() {
        start("volatile-ttl", ClockDeadlines::new);
        set("maxmemory-samples", KEYS);
        set("maxmemory", eviction.usedMemory());
        eviction.check(true);
        assertThat(evicted()).isZero();

        clientBuffers = 1;
        eviction.check(true);

        assertThat(evicted()).isOne();
        assertThat(database.value("0")).as("the key that expires first").isEmpty();
        InfoPage info = new InfoPage();
        eviction.report(info);
        assertThat(info.sections().get("Stats")).containsEntry("evicted_keys", "1");
        assertThat(info.sections().get("Memory")).containsEntry("maxmemory", String.valueOf(eviction.limit()))
                .containsEntry("maxmemory_policy", "volatile-ttl");
    }

    @Test
    void loweringTheLimitEvictsWithoutACommandAndRemovingItStops() {
        start("allkeys-lru", ClockDeadlines::new);
        assertThat(eviction.hasLimit()).isFalse();
        set("maxmemory", 1);
        assertThat(eviction.hasLimit()).isTrue();
        eviction.beforeSleep();
        assertThat(evicted()).isEqualTo(64);

        set("maxmemory", 0);
        eviction.beforeSleep();

        assertThat(evicted()).isEqualTo(64);
    }

    @Test
    void aReplicaNeitherEvictsNorRefuses() {
        start("allkeys-lru", HiddenExpiry::new);
        set("maxmemory", 1);

        assertThat(eviction.check(true)).isEqualTo(Gate.Verdict.PASS);
        assertThat(evicted()).isZero();
    }

    @Test
    void aSimulatedShortageRefusesWritesAndEvictsNothing() {
        start("allkeys-lru", ClockDeadlines::new);
        eviction.simulateFull(true);

        assertThat(eviction.check(true)).isEqualTo(new Gate.Verdict.Answer(Errors.OUT_OF_MEMORY));
        assertThat(eviction.check(false)).isEqualTo(Gate.Verdict.PASS);
        assertThat(eviction.hasLimit() && eviction.isOutOfMemory()).isTrue();
        assertThat(evicted()).isZero();
    }

    @Test
    void thePolicyDecidesWhatAValueRecords() {
        start("noeviction", ClockDeadlines::new);
        for (String policy : EvictionPolicy.words()) {
            set("maxmemory-policy", policy);
            assertThat(database.keyspace().accessClock().isCounting()).as(policy).isEqualTo(policy.endsWith("lfu"));
            assertThat(database.keyspace().accessClock().watchesMoments()).as(policy).isEqualTo(policy.endsWith("lru"));
            assertThat(EvictionPolicy.named(policy).isForMortals()).as(policy).isEqualTo(policy.startsWith("volatile"));
        }
    }
}
