package readis.server.sentinel;

import static org.assertj.core.api.Assertions.assertThat;
import static readis.server.TestWorld.afterCrash;
import static readis.server.TestWorld.ask;
import static readis.server.TestWorld.assertOk;
import static readis.server.TestWorld.numberAfter;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import readis.laws.Law;
import readis.server.InMemoryServer;
import readis.server.TestWorld;
import readis.server.process.ServerMode;

/// A sentinel's tick rate, and the clock by which it times replies.
class SentinelTimerProperties {

    private static final int DEFAULT_HZ = 10;
    /// Twenty draws from ten rates are practically never all the same.
    private static final int SAMPLES = 20;
    /// Longer than a tick, and no multiple of one.
    private static final int SAMPLE_PERIOD_MS = 230;

    private TestWorld world;
    private InMemoryServer master;
    private InMemoryServer sentinel;

    @Property
    @Law("SRV-82")
    void theTickRateVariesWhateverIsConfigured(@ForAll("configuredRates") int configured) {
        start(configured);
        Set<Integer> rates = new HashSet<>();
        atEachSample(() -> rates.add(Integer.valueOf(sentinel.inspector().setting("hz"))));
        assertThat(rates).hasSizeGreaterThan(1).allSatisfy(hz -> assertThat(hz).isBetween(10, 19));
    }

    /// Below, at and above the default.
    @Provide
    Arbitrary<Integer> configuredRates() {
        return Arbitraries.of(5, DEFAULT_HZ, 100);
    }

    @Example
    @Law("SRV-82")
    void theRandomTickRateIsNeverSaved() {
        start(DEFAULT_HZ);
        atEachSample(() -> {
            assertOk(sentinel, "SENTINEL FLUSHCONFIG");
            assertThat(afterCrash(sentinel, "redis.conf")).as("the file, which omits defaults").doesNotContain("\nhz ");
        });
    }

    @Example
    void aReplyIsTimedWhenItArrives() {
        start(DEFAULT_HZ);
        world.link(master, sentinel).delay(20); // ms: a reply arrives between two ticks
        List<Long> arrivals = new ArrayList<>();
        world.servers.network().tap(_ -> arrivals.add(world.servers.millis()));
        atEachSample(() -> {
            long age = numberAfter("last-ok-ping-reply ", ask(sentinel, "SENTINEL MASTER m"));
            assertThat(world.servers.millis() - age).as("the time of the last PONG").isIn(arrivals);
        });
    }

    private void start(int hz) {
        world = new TestWorld();
        sentinel = world.servers.start(ServerMode.SENTINEL, "192.0.2.10", "sentinel monitor m 192.0.2.1 6379 2", "hz " + hz);
        master = world.servers.start("192.0.2.1");
    }

    private void atEachSample(Runnable observation) {
        for (int i = 0; i < SAMPLES; i++) {
            world.run(SAMPLE_PERIOD_MS);
            observation.run();
        }
    }
}
