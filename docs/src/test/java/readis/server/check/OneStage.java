package readis.server.check;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import readis.server.process.ServerCommandLine;

/// Runs a stage in the test's JVM. `readis check` would cost a JVM per stage, and kills all child processes when it ends.
public final class OneStage {

    public static final List<String> FINAL_STAGES = Selection.FINAL_STAGES;
    public static final List<String> DEFERRED_TASKS = Selection.DEFERRED_TASKS;

    private static final long SEED = 1;

    /// The texts are empty if the stage has passed.
    ///
    /// @param parts the card's table
    /// @param brokenRule of the first part that has failed, on one line
    public record Mark(double points, String parts, String brokenRule, String firstFailure) {
    }

    private OneStage() {
    }

    /// The stages that `--track` chooses.
    public static List<String> idsOfTrack(String track) {
        return Catalog.stages().stream().filter(stage -> stage.track().name().equals(track)).map(Stage::id)
                .filter(Selection::isChosenWithTrack).toList();
    }

    /// Returns the checker's report of the failure, or nothing if the program that `command` starts passes.
    public static Optional<String> failure(String id, List<String> command, Duration timeout) throws IOException {
        return failure(id, command, timeout, SEED);
    }

    public static Optional<String> failure(String id, List<String> command, Duration timeout, long seed) throws IOException {
        return checker(command, timeout, seed).check(new Selection().stage(id)).map(FailureReport::text);
    }

    /// Like [#failure], without the time that shrinking a random sequence takes. Returns what was wrong, then the rule, and
    /// then all steps.
    public static Optional<String> firstFailure(String id, List<String> command, Duration timeout, long seed)
            throws IOException {
        return checker(command, timeout, seed).check(new Selection().stage(id), _ -> { }, Duration.ZERO)
                .map(OneStage::describe);
    }

    /// Like [#firstFailure], with `--part-marks`.
    public static Mark withPartMarks(String id, List<String> command, Duration timeout, long seed) throws IOException {
        return checker(command, timeout, seed).withPartMarks(true).check(new Selection().stage(id), _ -> { }, Duration.ZERO)
                .map(report -> new Mark(report.share(), report.progress(), report.rule().replaceAll("\\s+", " "),
                        describe(report)))
                .orElse(new Mark(1, "", "", ""));
    }

    private static String describe(FailureReport report) {
        return report.outcome() + "\n" + report.rule() + "\n" + report.transcript();
    }

    private static Checker checker(List<String> command, Duration timeout, long seed) {
        return new Checker(ChildProcess.launcher(command), ChildProcess.launcher(ServerCommandLine.readis()), seed, timeout);
    }
}
