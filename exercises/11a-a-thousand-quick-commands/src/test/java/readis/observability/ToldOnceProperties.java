package readis.observability;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import readis.kit.Task;

/// A command that is reported as slow is not counted in a burst too.
@Task(3)
class ToldOnceProperties {

    private static final long THRESHOLD = 10;

    /// A command and its nested commands.
    ///
    /// @param own its duration in µs, excluding the nested commands
    record Call(long own, List<Call> inside) {

        long micros() {
            return own + inside.stream().mapToLong(Call::micros).sum();
        }

        void in(Cycles cycles) {
            cycles.run(inside.isEmpty() ? "get" : "exec", micros(), () -> inside.forEach(call -> call.in(cycles)));
        }

        @Override
        public String toString() {
            return micros() + " µs" + (inside.isEmpty() ? "" : ", inside it " + inside);
        }
    }

    @Example
    void aSlowCommandIsKnownAlready() {
        Cycles cycles = new Cycles(THRESHOLD);
        cycles.run("keys", 15_000);
        cycles.quick("get", 4);
        cycles.end();
        assertThat(cycles.bursts()).isEmpty();
    }

    @Example
    void whatRanWhileLatencyWasOffIsNotCounted() {
        Cycles cycles = new Cycles(0);
        cycles.quick("get", 50);
        cycles.end();
        cycles.quick("get", 50);
        cycles.threshold(THRESHOLD);
        cycles.quick("get", 3);
        cycles.end();
        assertThat(cycles.bursts()).isEmpty();
    }

    @Example
    void aCycleThatEndsWithTheMonitorOffIsForgotten() {
        Cycles cycles = new Cycles(THRESHOLD);
        cycles.quick("get", 8);
        cycles.threshold(0);
        cycles.end();
        cycles.threshold(THRESHOLD);
        cycles.quick("get", 3);
        cycles.end();
        assertThat(cycles.bursts()).as("8 ms in a cycle that disabled the monitor, then 3 ms").isEmpty();
    }

    @Property(tries = 500)
    void whatIsLeftIsToldAsItIs(@ForAll("days") List<List<Call>> day) {
        Cycles cycles = new Cycles(THRESHOLD);
        List<Long> expected = new ArrayList<>();
        for (List<Call> cycle : day) {
            cycle.forEach(call -> call.in(cycles));
            cycles.end();
            long quick = cycle.stream().mapToLong(Call::micros).filter(micros -> micros < THRESHOLD * 1000).sum();
            if (quick >= THRESHOLD * 1000) {
                expected.add(quick / 1000);
            }
        }
        assertThat(cycles.bursts()).isEqualTo(expected);
    }

    @Provide
    static Arbitrary<List<List<Call>>> days() {
        Arbitrary<Long> durations = Arbitraries.of(0L, 400L, 3000L, 6000L, 9999L, 10_000L);
        Arbitrary<Call> alone = durations.map(own -> new Call(own, List.of()));
        Arbitrary<Call> calls = Combinators.combine(durations, alone.list().ofMaxSize(3)).as(Call::new);
        return Arbitraries.oneOf(alone, calls).list().ofMaxSize(5).list().ofMaxSize(4);
    }
}
