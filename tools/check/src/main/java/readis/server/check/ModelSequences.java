package readis.server.check;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.IntPredicate;
import java.util.random.RandomGenerator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import readis.server.check.model.Model;

/// Model-based testing: draws a sequence of requests and faults, lets the [Model] write the transcript that a correct
/// server gives, and runs it. Every attempt starts the program again in an empty folder, so a shrunk failure is complete.
///
/// @param shrinkingTime how long to look for a shorter sequence that fails
/// @param advice what a report says about the steps that led to the failure
record ModelSequences(Runner runner, Duration shrinkingTime, Function<List<Step>, String> advice) {

    private static final String DEFINITIONS = "-- define --";
    private static final String NOT_SHRUNK = "-- a random sequence, not shrunk --\n";
    private static final Pattern COMPARISON = Pattern.compile("-- compare a random sequence with the model of (.*) --");

    interface Runner {
        Optional<Failure> run(List<Step> steps) throws IOException;
    }

    /// A sequence on which the program differs from the model.
    ///
    /// @param comparison the index of the stage's step that has drawn it
    /// @param setUpSteps how many steps of the failed run come before the sequence
    /// @param summary a line that says how far it was shrunk; empty if the set-up has failed
    record Mismatch(int comparison, int setUpSteps, String summary, Failure failure, String advice) {
    }

    /// @param setUp starts the server in that role
    private record Subject(int comparison, List<Step> setUp, String role) {

        boolean lacksPrerequisite(Difference difference) {
            int failed = difference.failure().step();
            return failed < setUp.size() && setUp.get(failed).line().equals(ConditionalSteps.PREREQUISITES);
        }

        Mismatch mismatch(String summary, Difference difference) {
            return new Mismatch(comparison, setUp.size(), summary, difference.failure(), difference.advice());
        }
    }

    /// @param sequence the steps that were performed, of which the last has failed; empty if the set-up has
    private record Difference(List<String> sequence, Failure failure, String advice) {
    }

    /// The steps of a stage that come before its random sequences.
    static List<Step> fixedSteps(List<Step> stage) {
        return stage.stream().takeWhile(step -> !step.line().equals(DEFINITIONS)).toList();
    }

    /// Runs the rest of a stage: definitions, and then comparisons, each after the steps that set it up.
    ///
    /// @param isDone whether to leave out the comparison with this index
    /// @param onSkip gets the index of each comparison that needs a command which the program lacks
    Optional<Mismatch> check(List<Step> stage, RandomGenerator random, IntPredicate isDone, IntConsumer onSkip)
            throws IOException {
        int definitions = fixedSteps(stage).size();
        int from = definitions + 1;
        for (int i = from; i < stage.size(); i++) {
            Matcher comparison = COMPARISON.matcher(stage.get(i).line());
            if (comparison.matches()) {
                List<String> sequence = new Templates(stage.get(definitions).body(), random).draw(stage.get(i).body());
                List<Step> setUp = stage.subList(from, i).stream().filter(step -> !step.isHeading()).toList();
                Optional<Mismatch> mismatch = isDone.test(i) ? Optional.empty()
                        : compare(new Subject(i, setUp, comparison.group(1)), sequence, onSkip);
                if (mismatch.isPresent()) {
                    return mismatch;
                }
                from = i + 1;
            }
        }
        return Optional.empty();
    }

    private Optional<Mismatch> compare(Subject subject, List<String> sequence, IntConsumer onSkip) throws IOException {
        try {
            Optional<Difference> difference = attempt(subject, sequence);
            if (difference.filter(subject::lacksPrerequisite).isPresent()) {
                onSkip.accept(subject.comparison());
                return Optional.empty();
            }
            return difference.map(first -> first.sequence().isEmpty() ? subject.mismatch("", first)
                    : shrinkingTime.isZero() ? subject.mismatch(NOT_SHRUNK, first) : shrink(subject, first));
        } catch (UncheckedIOException failed) {
            throw failed.getCause();
        }
    }

    private Mismatch shrink(Subject subject, Difference first) {
        Deadline budget = Deadline.after(shrinkingTime);
        Function<List<String>, Optional<Difference>> retry =
                shorter -> budget.isOver() ? Optional.empty() : sameFailure(subject, shorter, first);
        List<String> all = first.sequence();
        // An attempt costs a start of the program, and the cause is usually near the end.
        Optional<Difference> atTheEnd = Optional.empty();
        for (int length = 2; length < all.size() && atTheEnd.isEmpty(); length *= 2) {
            atTheEnd = retry.apply(all.subList(all.size() - length, all.size()));
        }
        Difference shortest = Shrinker.shrink(atTheEnd.orElse(first), Difference::sequence, retry);
        String summary = "-- a random sequence, shrunk from %s steps to %s%s --\n".formatted(all.size(),
                shortest.sequence().size(), budget.isOver() ? ", when shrinking timed out" : "");
        return subject.mismatch(summary, shortest);
    }

    /// The same step must fail, so that a slow start of the program cannot replace the failure that was found.
    private Optional<Difference> sameFailure(Subject subject, List<String> shorter, Difference first) {
        String failed = first.sequence().getLast();
        return !shorter.contains(failed) ? Optional.empty() : attempt(subject, shorter)
                .filter(next -> !next.sequence().isEmpty() && next.sequence().getLast().equals(failed));
    }

    private Optional<Difference> attempt(Subject subject, List<String> sequence) {
        List<Step> steps = new ArrayList<>(subject.setUp());
        Model model = new Model(subject.role(), steps.stream().filter(Step::startsProgram).findFirst().orElseThrow().line());
        List<Integer> firstSteps = new ArrayList<>();
        for (String step : sequence) {
            firstSteps.add(steps.size());
            steps.addAll(Step.parse(model.apply(step)));
        }
        try {
            return runner.run(steps).map(failure -> new Difference(
                    sequence.subList(0, (int) firstSteps.stream().filter(first -> first <= failure.step()).count()),
                    failure,
                    advice.apply(steps.stream().limit(failure.step() + 1L).skip(subject.setUp().size()).toList())));
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
