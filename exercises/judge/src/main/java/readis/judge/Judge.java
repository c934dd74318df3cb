package readis.judge;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/// Grades a protocol. A task includes the scenarios of the tasks that it needs, and each scenario runs only once.
public final class Judge {

    /// @param steps how many there were before shrinking
    private record Failure(Verdict verdict, int steps) {
    }

    private static final int TRIES_PER_RUN = 3;

    /// Not 0 only in the kit's gates, which grade many mutants and limit the tries of properties.
    private final int tries = Integer.getInteger("readis.kit.tries", 0);
    private final Lab lab;
    private final Runner runner;
    private final long seed;
    private final Map<Scenario, Optional<Failure>> failures = new EnumMap<>(Scenario.class);

    /// @param seed 1 selects the first seeds of each scenario, 2 the next ones, and so on
    public Judge(Function<Host, Protocol> protocol, long seed) {
        this(Lab.CONSENSUS, protocol, seed);
    }

    Judge(Lab lab, Function<Host, Protocol> protocol, long seed) {
        this.lab = lab;
        runner = new Runner(protocol);
        this.seed = seed;
    }

    /// A failure leaves a replay: in `target` if there is such a folder, as under Maven, and otherwise in the working
    /// directory, where the grader collects it.
    public void assertPasses(int task) {
        for (Scenario scenario : lab.scenarios(task)) {
            failures.computeIfAbsent(scenario, this::firstFailure).ifPresent(failure -> fail(task, scenario, failure));
        }
    }

    private Optional<Failure> firstFailure(Scenario scenario) {
        return scenario.graded(seed).limit(tries == 0 ? scenario.runs : Math.ceilDiv(tries, TRIES_PER_RUN)).map(runner::run)
                .filter(verdict -> verdict.violation().isPresent()).findFirst()
                .map(verdict -> new Failure(runner.explain(verdict, tries == 0), verdict.script().steps().size()));
    }

    private void fail(int task, Scenario scenario, Failure found) {
        Verdict failure = found.verdict();
        Script script = failure.script();
        String text = "%s\nRepeat: ../../readis simulate %s --seed %s --exercise %s"
                .formatted(failure.violation().orElseThrow(), scenario.word(), script.seed(), lab.id);
        if (failure.events().isEmpty()) {
            throw new AssertionError(text);
        }
        Path folder = Path.of(Files.isDirectory(Path.of("target")) ? "target" : "");
        try {
            failure.writePage(folder.resolve("replay-" + task + "-" + scenario.word() + ".html"));
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
        int steps = script.steps().size();
        String shrunk = steps < found.steps() ? ", shrunk from %s steps to %s".formatted(found.steps(), steps) : "";
        throw new AssertionError("%s --html run.html\nThe script for %s nodes%s:\n%s".formatted(text, script.size(), shrunk,
                String.join("; ", script.steps()).replaceAll("(.{80,}?;) ", "$1\n")));
    }
}
