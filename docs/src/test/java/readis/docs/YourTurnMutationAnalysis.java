package readis.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import readis.server.check.OneStage;

/// Runs each task's stage on every [YourTurnMutant] of its solution, and prints where each fails. It is a report, and runs
/// only when it is named; `docs/reference/test-strength.md` has the command.
class YourTurnMutationAnalysis {

    /// A missing reply counts as a kill, so it must not be missing merely because the machine is busy.
    private static final Duration TIMEOUT = Duration.ofSeconds(8);
    /// Stages mostly wait.
    private static final int PARALLEL_STAGES = 4;
    private static final long SEED = 1;

    private enum Outcome { KILLED, SURVIVED, UNCOMPILABLE }

    @TempDir
    static Path folder;

    @TestFactory
    Stream<DynamicTest> tasks() {
        String wanted = System.getProperty("stage", "");
        return YourTurnTask.all().stream().filter(task -> wanted.isEmpty() || wanted.contains(task.id()))
                .map(task -> DynamicTest.dynamicTest(task.id(), () -> analyze(task)));
    }

    static void analyze(YourTurnTask task)
            throws IOException, ReflectiveOperationException, InterruptedException, ExecutionException {
        TinyProgram solved = TinyProgram.compile(task.solvedAlone(folder), folder.resolve(task.id()));
        assertThat(OneStage.firstFailure(task.id(), solved.command(), TIMEOUT, SEED)).isEmpty();
        List<Outcome> outcomes = new ArrayList<>();
        try (ExecutorService pool = Executors.newFixedThreadPool(PARALLEL_STAGES)) {
            for (Future<Outcome> outcome : YourTurnMutant.of(task, folder).stream()
                    .map(mutant -> pool.submit(() -> run(task, solved, mutant))).toList()) {
                outcomes.add(outcome.get());
            }
        }
        int killed = Collections.frequency(outcomes, Outcome.KILLED);
        System.out.printf("%s: %s of %s mutants killed%n", task.id(), killed,
                killed + Collections.frequency(outcomes, Outcome.SURVIVED));
    }

    private static Outcome run(YourTurnTask task, TinyProgram solved, YourTurnMutant mutant) throws IOException {
        Optional<TinyProgram> program = solved.with(mutant.file(), mutant.source(), folder);
        if (program.isEmpty()) {
            return Outcome.UNCOMPILABLE;
        }
        // The solution of yt01 also moves the commands of yt00 into MoreStrings, as its chapter asks.
        String stage = mutant.name().contains("MoreStrings") ? "yt00" : task.id();
        Optional<String> failure = OneStage.firstFailure(stage, program.get().command(), TIMEOUT, SEED);
        Outcome outcome = failure.isPresent() ? Outcome.KILLED : Outcome.SURVIVED;
        System.out.printf("  %s %-8s %s%s%n", task.id(), outcome, mutant.name(), failure.map(report ->
                " | " + report.lines().filter(line -> line.matches("\\S.*")).findFirst().orElse("")).orElse(""));
        return outcome;
    }
}
