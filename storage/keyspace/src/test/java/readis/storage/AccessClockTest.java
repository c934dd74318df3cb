package readis.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import readis.laws.Law;
import readis.protocol.Bytes;
import readis.seed.Seed;

/// The 24 bits in which a value records its last access (LRU) or its access frequency (LFU).
class AccessClockTest {

    private static final long MINUTE = 60_000;

    private final TestDatabase database = new TestDatabase(StubCommands.ALL);
    private final AccessClock clock = database.keyspace().accessClock();
    private final Value value = new StubNumber(1);

    /// With a log factor of 0 every access counts.
    private static FrequencyCounter counter(long logFactor, long decayMinutes) {
        return new FrequencyCounter(() -> logFactor, () -> decayMinutes, Seed.random());
    }

    @Test
    void everyAccessCountsOnceAndOverwritingKeepsTheCount() {
        clock.count(counter(0, 1));

        assertThat(Stream.of("PUT a 1", "TOUCH a", "EXISTS a", "PUT a 2", "PUTEX a 1 9", "UPDATE a 3", "RENAME a a")
                .map(line -> database.given(line).text("OBJECT FREQ a")))
                .containsExactly("5", "6", "6", "7", "8", "9", "10");
        assertThat(database.given("RENAME a b").text("OBJECT FREQ b")).isEqualTo("5");
        clock.set(database.now() + 2 * MINUTE);
        assertThat(database.text("OBJECT FREQ b")).isEqualTo("3");
    }

    @Test
    void noTouchLeavesNoTrace() {
        database.given("PUT a 1").keyspace().leaveUntouched(true);
        clock.set(database.now() + 3000);
        assertThat(database.given("TOUCH a").text("OBJECT IDLETIME a")).isEqualTo("3");

        clock.count(counter(0, 0));
        assertThat(database.given("PUT b 1", "TOUCH b", "PUT b 2").text("OBJECT FREQ b")).isEqualTo("5");
    }

    @Test
    void objectReportsOnlyWhatIsTracked() {
        assertThat(database.given("PUT a 1").text("OBJECT FREQ a"))
                .startsWith("ERR An LFU maxmemory policy is not selected");
        clock.count(counter(0, 1));
        assertThat(database.text("OBJECT IDLETIME a")).startsWith("ERR An LFU maxmemory policy is selected");
        clock.countNoMore();
        assertThat(database.text("OBJECT IDLETIME a")).isEqualTo("0");
    }

    @Test
    void aLoadedValueRecallsWhatThePolicyTracks() {
        clock.set(((1L << 24) + 2) * 1000);
        clock.recallIdle(value, 7);
        clock.recallFrequency(value, 9);
        assertThat(clock.idleSeconds(value)).as("across the wrap-around").isEqualTo(7);
        assertThat(clock.stamp(value)).isEqualTo((1 << 24) - 5);

        clock.count(counter(0, 1));
        clock.recallFrequency(value, 9);
        clock.recallIdle(value, 7);
        assertThat(clock.frequency(value)).isEqualTo(9);
    }

    @Test
    void aSharedValueIsCopiedOnlyWhenAccessesMatter() {
        Database first = database.keyspace().databases().getFirst();
        Value shared = StubNumber.shared(1);
        first.set(Bytes.of("a"), shared);
        clock.makePersonal(true);
        first.set(Bytes.of("b"), shared);

        assertThat(Stream.of("OBJECT REFCOUNT a", "OBJECT REFCOUNT b").map(database::text))
                .containsExactly("2147483647", "1");
        assertThat(clock.own(value)).isSameAs(value);
    }

    @Test
    @Law("EXP-15")
    void theCounterSaturatesAndDecaysToZero() {
        FrequencyCounter counter = counter(0, 2);
        for (int count = 0; count <= 255; count++) {
            int stamp = FrequencyCounter.stamp(70_000, count);
            assertThat(counter.count(counter.used(stamp, 70_000), 70_000)).isEqualTo(Math.min(255, count + 1));
            assertThat(counter.count(stamp, 70_007)).isEqualTo(Math.max(0, count - 3));
            assertThat(counter(0, 0).count(stamp, 80_000)).isEqualTo(count);
        }
        assertThat(counter(0, 1).count(FrequencyCounter.stamp(65_533, 100), 65_539))
                .as("as in Redis, a wrap-around loses a minute")
                .isEqualTo(95);
    }

    /// At count 8 and factor 10, an access counts with probability 1 / ((8 - 5) * 10 + 1), which is 0.032.
    @Test
    @Law("EXP-15")
    void anAccessCountsWithTheProbabilityOfRedis() {
        assertThat(Stream.of(0.032, 0.033).map(draw -> new FrequencyCounter(() -> 10, () -> 0, () -> (long) (draw * 0x1p64))
                .used(8, 0))).containsExactly(9, 8);
    }
}
