package readis.server.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import readis.laws.Law;

/// Law SRV-3: a command sees one instant, the next command a later one.
class InstantProperties {

    /// A clock that goes on each time somebody looks.
    private static final class RestlessClock implements InstantSource {
        private long millis;

        @Override
        public long millis() {
            return millis++;
        }

        @Override
        public Instant instant() {
            return Instant.ofEpochMilli(millis());
        }
    }

    @Property
    @Law("SRV-3")
    void timeStandsStillWhileACommandRuns(@ForAll("looks") List<Integer> looksOfEach) {
        LoopClock clock = new LoopClock(new RestlessClock());
        List<Long> instants = new ArrayList<>();
        for (int looks : looksOfEach) {
            clock.refresh();
            List<Long> seen = new ArrayList<>();
            for (int i = 0; i < looks; i++) {
                seen.add(clock.millis());
            }
            assertThat(seen).containsOnly(seen.getFirst());
            instants.add(seen.getFirst());
        }
        assertThat(instants).doesNotHaveDuplicates().isSorted();
    }

    @Provide
    static Arbitrary<List<Integer>> looks() {
        return Arbitraries.integers().between(1, 5).list().ofMinSize(1).ofMaxSize(5);
    }
}
