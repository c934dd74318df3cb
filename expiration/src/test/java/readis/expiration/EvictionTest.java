package readis.expiration;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import readis.protocol.Reply;
import readis.protocol.command.Gate;
import readis.protocol.command.InfoPage;
import readis.storage.Database;

class EvictionTest {

    private static final Gate.Verdict REFUSED = new Gate.Verdict.Answer(
            Reply.error("OOM command not allowed when used memory > 'maxmemory'."));

    @Test
    void usage() {
        Pressure pressure = withTenKeys(EvictionPolicy.ALLKEYS_LRU);
        IntStream.range(0, 9).forEach(i -> pressure.ask("GET key:" + i));
        allowOneByteLess(pressure);
        assertThat(pressure.ask("SET last x")).isEqualTo(Gate.Verdict.PASS);
        assertThat(pressure.talk().ask("EXISTS key:9")).isEqualTo(Reply.integer(0));
        assertThat(pressure.talk().ask("DBSIZE")).isEqualTo(Reply.integer(10));
        assertThat(figures(pressure)).contains("evicted_keys:1\r\n");
    }

    @Test
    void withoutEvictionCommandsAreRefusedUntilSomebodyHelps() {
        Pressure pressure = withTenKeys(EvictionPolicy.NOEVICTION);
        allowOneByteLess(pressure);
        assertThat(pressure.ask("SET last x")).isEqualTo(REFUSED);
        assertThat(pressure.ask("GET key:1")).isEqualTo(Gate.Verdict.PASS);
        assertThat(pressure.ask("DEL key:1")).isEqualTo(Gate.Verdict.PASS);
        assertThat(pressure.ask("SET last x")).isEqualTo(Gate.Verdict.PASS);
    }

    @Test
    void withoutALimitNothingIsLacking() {
        Pressure pressure = new Pressure(EvictionPolicy.NOEVICTION, -1, () -> 0);
        assertThat(pressure.ask("SET key x")).isEqualTo(REFUSED);
        assertThat(pressure.eviction().isOutOfMemory()).isTrue();
        pressure.set("maxmemory", "0");
        assertThat(pressure.eviction().isOutOfMemory()).isFalse();
    }

    @Test
    void volatileRandomCanEvictAnyKeyWithATtl() {
        Set<String> events = new TreeSet<>();
        for (int i = 0; i < 200; i++) {
            Pressure pressure = new Pressure(EvictionPolicy.VOLATILE_RANDOM, 1 << 20, () -> 0);
            List.of("SET persistent x", "SET a x EX 100", "SET b x EX 900", "SET c x EX 900").forEach(pressure::ask);
            allowOneByteLess(pressure);
            pressure.talk().heardEvents();
            pressure.ask("DBSIZE");
            events.add(String.join(", ", pressure.talk().heardEvents()));
        }
        assertThat(events).containsExactly("evicted a", "evicted b", "evicted c");
    }

    @Test
    void byChanceOneDatabaseAfterTheOtherHasToGive() {
        Pressure pressure = withTenKeys(EvictionPolicy.ALLKEYS_RANDOM);
        IntStream.range(0, 5).forEach(i -> pressure.ask("MOVE key:" + i + " 1"));
        for (int i = 0; i < 4; i++) {
            allowOneByteLess(pressure);
            pressure.ask("DBSIZE");
        }
        assertThat(pressure.talk().keyspace().databases()).extracting(Database::size).startsWith(3, 3);
    }

    @Test
    void theTimeOverTheLimitIsAddedUp() {
        long[] nanos = {Duration.ofHours(1).toNanos()};
        Pressure pressure = new Pressure(EvictionPolicy.NOEVICTION, -1, () -> nanos[0]);
        pressure.ask("DBSIZE");
        nanos[0] += Duration.ofMillis(5).toNanos();
        assertThat(figures(pressure)).contains("total_eviction_exceeded_time:5\r\n", "current_eviction_exceeded_time:5\r\n");
        pressure.set("maxmemory", "1gb");
        pressure.ask("DBSIZE");
        nanos[0] += Duration.ofMillis(5).toNanos();
        assertThat(figures(pressure)).contains("total_eviction_exceeded_time:5\r\n", "current_eviction_exceeded_time:0\r\n");
        pressure.eviction().resetFigures();
        assertThat(figures(pressure)).contains("total_eviction_exceeded_time:0\r\n");
    }

    @Test
    void sharedNumbersAreOfNoUseWhereUseMatters() {
        Pressure pressure = withTenKeys(EvictionPolicy.ALLKEYS_LFU);
        pressure.ask("SET number 5");
        assertThat(pressure.talk().ask("OBJECT REFCOUNT number")).isEqualTo(Reply.integer(1));
        assertThat(pressure.talk().ask("OBJECT FREQ number")).isEqualTo(Reply.integer(5));
        pressure.ask("INCR number");
        assertThat(pressure.talk().ask("OBJECT FREQ number")).isEqualTo(Reply.integer(6));
        assertThat(pressure.talk().ask("OBJECT IDLETIME number").toString()).contains("An LFU maxmemory policy is selected");
        pressure.set("maxmemory-policy", "allkeys-random");
        pressure.ask("SET number 6");
        assertThat(pressure.talk().ask("OBJECT REFCOUNT number")).isEqualTo(Reply.integer(Integer.MAX_VALUE));
        assertThat(pressure.talk().ask("OBJECT IDLETIME number")).isEqualTo(Reply.integer(0));
    }

    /// Ten keys of equal size, unused for a minute, and a sample that sees all of them.
    private static Pressure withTenKeys(EvictionPolicy policy) {
        Pressure pressure = new Pressure(policy, 1 << 20, () -> 0);
        pressure.set("maxmemory-samples", "20");
        IntStream.range(0, 10).forEach(i -> pressure.ask("SET key:" + i + " x"));
        passMinutes(pressure, 1);
        return pressure;
    }

    private static void passMinutes(Pressure pressure, int minutes) {
        pressure.talk().pass(Duration.ofMinutes(minutes).toMillis());
        pressure.talk().keyspace().accessClock().set(pressure.talk().clock().millis());
    }

    private static void allowOneByteLess(Pressure pressure) {
        pressure.set("maxmemory", String.valueOf(pressure.eviction().usedMemory() - 1));
    }

    private static String figures(Pressure pressure) {
        InfoPage page = new InfoPage();
        pressure.eviction().report(page);
        return page.text("Stats");
    }
}
