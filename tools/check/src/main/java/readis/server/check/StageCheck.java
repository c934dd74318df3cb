package readis.server.check;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Consumer;
import readis.server.check.Parts.Part;

/// The runs of the program that check one stage: its fixed steps, and then each random sequence. The first failure ends
/// the check. With part marks, it resumes after each failed part instead, for as long as the stage can reach half.
final class StageCheck {

    private final Checker checker;
    private final Stage stage;
    private final Consumer<Target> afterPassing;
    private final Random random;
    private final PartResults results;
    private boolean hasInspected;

    /// @param afterPassing may inspect the program while it still runs
    StageCheck(Checker checker, Stage stage, Consumer<Target> afterPassing) {
        this.checker = checker;
        this.stage = stage;
        this.afterPassing = afterPassing;
        random = new Random(seed());
        results = new PartResults(Parts.of(stage.steps()));
    }

    /// @param shrinkingTime how long to shrink a sequence that is the first failure
    Optional<FailureReport> check(Duration shrinkingTime) throws IOException {
        Optional<FailureReport> failure = attempt(Step.Indexed.all(ModelSequences.fixedSteps(stage.steps())), shrinkingTime);
        if (failure.isEmpty()) {
            return failure;
        }
        FailureReport first = failure.get();
        if (stage.isFinal()) {
            MissingTasks missing = new MissingTasks(steps -> run(steps, _ -> { }));
            return Optional.of(first.beginningWith(missing.advice()));
        }
        // A program that does not listen would only let every other part wait for it.
        boolean resumes = checker.givesPartMarks() && !first.progress().isEmpty()
                && !first.noStart().equals(Optional.of(NoStart.NOT_LISTENING));
        return resumes ? Optional.of(resumeAfter(first)) : failure;
    }

    /// Later sequences are not shrunk. That takes many starts, and their cause is usually the part that has failed already.
    private FailureReport resumeAfter(FailureReport first) throws IOException {
        List<FailureReport> later = new ArrayList<>();
        // How many numbers the shrinking has drawn depends on its budget of time, and the mark must not.
        random.setSeed(seed());
        results.blockDependents();
        while (results.isWorthResuming() && !Thread.currentThread().isInterrupted()) {
            attempt(results.remainingSteps(), Duration.ZERO).ifPresent(later::add);
            results.blockDependents();
        }
        // Every run may have failed, but no program earns a share without the inspection.
        if (results.share() > 0 && !hasInspected) {
            run(List.of(), this::inspect);
        }
        return first.withPartMarks(results, later);
    }

    /// Runs the fixed steps, and then the open sequences, up to the next failure.
    private Optional<FailureReport> attempt(List<Step.Indexed> fixed, Duration shrinkingTime) throws IOException {
        Transcript transcript = new Transcript();
        Optional<Failure> failure = fixed.isEmpty() ? Optional.empty()
                : checker.run(fixed, transcript, random, this::inspect);
        if (failure.isPresent()) {
            Optional<Part> failed = failAt(failure.get().step(), transcript);
            return Optional.of(FailureReport.of(stage, failed, results.table(), failure.get()));
        }
        Optional<ModelSequences.Mismatch> mismatch = new ModelSequences(steps -> run(steps, this::inspect), shrinkingTime,
                stage.isFinal() ? Chapters::of : _ -> "").check(stage.steps(), random, results::isDecided, results::skip);
        if (mismatch.isPresent()) {
            Optional<Part> failed = failAt(mismatch.get().comparison(), transcript);
            return Optional.of(FailureReport.of(stage, failed, results.table(), transcript, mismatch.get()));
        }
        results.passBefore(Integer.MAX_VALUE, transcript::wasSkipped);
        return Optional.empty();
    }

    private Optional<Part> failAt(int step, Transcript transcript) {
        results.passBefore(step, transcript::wasSkipped);
        return results.fail(step);
    }

    private Optional<Failure> run(List<Step> steps, Consumer<Target> inspection) throws IOException {
        return checker.run(Step.Indexed.all(steps), new Transcript(), random, inspection);
    }

    private long seed() {
        return 31 * checker.seed() + stage.id().hashCode();
    }

    private void inspect(Target target) {
        hasInspected = true;
        afterPassing.accept(target);
    }
}
