package readis.server.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import readis.laws.Law;

/// When the cached clock follows the wall clock.
class LoopClockProperties {

    private static final long MILLISECOND = 1_000_000;

    @Provide
    Arbitrary<List<Long>> durations() {
        return Arbitraries.of(1L, MILLISECOND / 2, MILLISECOND - 1, MILLISECOND).list().ofMaxSize(8);
    }

    @Property(tries = 100)
    @Law("SRV-3")
    void theClockIsReadAgainAfterEachMillisecondOfCommands(@ForAll("durations") List<Long> nanos) {
        ManualTime wall = new ManualTime();
        LoopClock clock = new LoopClock(wall);
        long expected = 0;
        long spent = 0;
        for (long duration : nanos) {
            wall.millis++;
            spent += duration;
            if (spent >= MILLISECOND) {
                expected = wall.millis;
                spent = 0;
            }

            clock.advance(duration);

            assertThat(clock.instant()).isEqualTo(Instant.ofEpochMilli(expected));
        }
    }

    @Property(tries = 100)
    @Law("SRV-3")
    void aScriptSeesOneInstantAndTheClockCatchesUpAfterIt(@ForAll("durations") List<Long> nanos) {
        ManualTime wall = new ManualTime();
        LoopClock clock = new LoopClock(wall);
        assertThat(clock.holdInstant()).as("whether the script is the outermost").isTrue();
        for (long duration : nanos) {
            wall.millis++;
            clock.advance(duration);

            assertThat(clock.holdInstant()).as("whether a nested call is the outermost").isFalse();
            assertThat(List.of(clock.instant(), clock.reported())).containsOnly(Instant.EPOCH);
        }

        clock.releaseInstant();

        boolean isDue = nanos.stream().mapToLong(Long::longValue).sum() >= MILLISECOND;
        assertThat(clock.millis()).as("the time for expiry").isEqualTo(isDue ? wall.millis : 0);
        assertThat(clock.reported()).isEqualTo(wall.instant());
    }

    @Example
    void aHeldClockIgnoresRefreshesButTheMonotonicOneRuns() {
        ManualTime wall = new ManualTime();
        LoopClock clock = new LoopClock(wall);
        wall.millis = 5;

        clock.hold(true);
        clock.sleep(7);
        clock.refresh();
        assertThat(List.of(clock.millis(), clock.nanoTime())).containsExactly(0L, 7L);

        clock.hold(false);
        clock.refresh();
        assertThat(clock.millis()).isEqualTo(5);
    }
}
