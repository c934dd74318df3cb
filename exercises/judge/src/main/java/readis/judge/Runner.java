package readis.judge;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import readis.simulation.Shrinking;

/// Runs one protocol many times, and explains a failure.
final class Runner {

    static final String NOT_REPEATABLE = """
            The run is not deterministic, so a replay may show something else. The usual causes are static state, the real
            clock (use host.now), your own randomness (use host.random) and the order of identity hash codes.""";

    /// Shrinking stops after this many runs or calls, so that a slow protocol still gets its card.
    private static final int MAX_SHRINKING_RUNS = 600;
    private static final long MAX_SHRINKING_CALLS = 600_000;

    private final Function<Host, Protocol> protocol;
    private Optional<Verdict> first = Optional.empty();

    Runner(Function<Host, Protocol> protocol) {
        this.protocol = protocol;
    }

    Verdict run(Plan plan) {
        Verdict verdict = Verdict.of(plan, protocol, false);
        first = first.or(() -> Optional.of(verdict));
        return verdict;
    }

    /// Also repeats the first run of all, because static state may have settled since then.
    boolean isRepeatable(Verdict verdict) {
        return runsAgain(verdict) && first.stream().allMatch(this::runsAgain);
    }

    private boolean runsAgain(Verdict verdict) {
        return verdict.isEndless() || Verdict.of(verdict.script(), protocol, false).repeats(verdict);
    }

    /// The same failure with a trace and notes. An endless loop is not run again.
    Verdict explain(Verdict failure, boolean shrinks) {
        if (failure.isEndless()) {
            return failure;
        }
        boolean isRepeatable = isRepeatable(failure);
        Verdict shortest = isRepeatable && shrinks ? new Shrinker(failure).shrink() : failure;
        Verdict traced = Verdict.of(shortest.script(), protocol, true);
        if (!isRepeatable || !traced.repeats(shortest)) {
            return (traced.violation().isPresent() ? traced : failure).withNote(NOT_REPEATABLE);
        }
        return traced.snapshot().map(use -> traced.withNote("A snapshot was involved: " + use + ".")).orElse(traced);
    }

    /// Finds a shorter script that fails the same check.
    private final class Shrinker {

        private Verdict best;
        private int runs;
        private long calls;

        Shrinker(Verdict failure) {
            best = failure;
        }

        Verdict shrink() {
            for (int before = Integer.MAX_VALUE; best.script().steps().size() < before; ) {
                before = best.script().steps().size();
                Shrinking.minimize(best.script().steps(), this::stillFails);
            }
            return best;
        }

        private boolean stillFails(List<String> steps) {
            if (runs++ >= MAX_SHRINKING_RUNS || calls >= MAX_SHRINKING_CALLS) {
                return false;
            }
            Verdict verdict = Verdict.of(best.script().with(steps), protocol, false);
            calls += verdict.isEndless() ? MAX_SHRINKING_CALLS : verdict.calls();
            boolean fails = verdict.check().equals(best.check());
            if (fails && verdict.script().steps().size() < best.script().steps().size()) {
                best = verdict;
            }
            return fails;
        }
    }
}
