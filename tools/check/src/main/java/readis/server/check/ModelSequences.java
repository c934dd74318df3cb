package readis.server.check;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import readis.server.check.model.Model;

/// Model-based testing: draws a sequence of requests and faults, lets the [Model] write the transcript that a correct
/// server gives, and runs it. Every attempt starts the program again in an empty folder, so a shrunk failure is complete.
final class ModelSequences {

    private static final String DEFINITIONS = "-- define --";
    private static final Pattern COMPARISON = Pattern.compile("-- compare a random sequence with the model of (.*) --");
    /// Shrinking may take this many times as long as a reply.
    private static final int SHRINKING_TIMEOUTS = 8;

    interface Runner {
        Optional<Checker.Failure> run(List<Step> steps) throws IOException;
    }

    /// @param sequence the steps that were performed, of which the last has failed; empty if the set-up has
    private record Difference(List<String> sequence, String report) {
    }

    private final Runner runner;
    private final Duration timeout;
    private final List<Step> setUp;
    private final String role;

    private ModelSequences(Runner runner, Duration timeout, List<Step> setUp, String role) {
        this.runner = runner;
        this.timeout = timeout;
        this.setUp = setUp;
        this.role = role;
    }

    static boolean areIn(List<Step> stage) {
        return stage.getFirst().line().equals(DEFINITIONS);
    }

    /// Runs a stage that consists of definitions, and then of comparisons, each after the steps that set it up.
    static Optional<String> check(List<Step> stage, RandomGenerator random, Duration timeout, Runner runner)
            throws IOException {
        Templates templates = new Templates(stage.getFirst().body(), random);
        int from = 1;
        for (int i = 1; i < stage.size(); i++) {
            Matcher comparison = COMPARISON.matcher(stage.get(i).line());
            if (comparison.matches()) {
                ModelSequences search = new ModelSequences(runner, timeout, stage.subList(from, i), comparison.group(1));
                Optional<String> failure = search.compare(templates.draw(stage.get(i).body()));
                if (failure.isPresent()) {
                    return failure;
                }
                from = i + 1;
            }
        }
        return Optional.empty();
    }

    private Optional<String> compare(List<String> sequence) throws IOException {
        try {
            return attempt(sequence).map(first -> first.sequence().isEmpty() ? first.report() : shrink(first));
        } catch (UncheckedIOException failed) {
            throw failed.getCause();
        }
    }

    private String shrink(Difference first) {
        Deadline budget = Deadline.after(timeout.multipliedBy(SHRINKING_TIMEOUTS));
        List<Difference> found = new ArrayList<>(List.of(first));
        List<String> all = first.sequence();
        // An attempt costs a start of the program, and the cause is usually near the end.
        for (int length = 2; length < all.size() && found.size() == 1; length *= 2) {
            failsAlike(all.subList(all.size() - length, all.size()), found, budget);
        }
        Shrinker.shrink(found.getLast().sequence(), shorter -> failsAlike(shorter, found, budget));
        Difference shortest = found.getLast();
        return "  -- shrunk from %s steps to %s%s --\n".formatted(all.size(), shortest.sequence().size(),
                budget.isOver() ? ", until the time for that ran out" : "") + shortest.report();
    }

    /// The same step must fail, so that a slow start of the program cannot replace the failure that was found.
    private boolean failsAlike(List<String> shorter, List<Difference> found, Deadline budget) {
        String failed = found.getFirst().sequence().getLast();
        return !budget.isOver() && shorter.contains(failed) && attempt(shorter)
                .filter(next -> !next.sequence().isEmpty() && next.sequence().getLast().equals(failed))
                .map(found::add).orElse(false);
    }

    private Optional<Difference> attempt(List<String> sequence) {
        Model model = new Model(role, setUp.stream().filter(Step::startsProgram).findFirst().orElseThrow().line());
        List<Step> steps = new ArrayList<>(setUp);
        List<Integer> firstSteps = new ArrayList<>();
        for (String step : sequence) {
            firstSteps.add(steps.size());
            steps.addAll(Step.parse(model.apply(step)));
        }
        try {
            return runner.run(steps).map(failure -> new Difference(
                    sequence.subList(0, (int) firstSteps.stream().filter(first -> first <= failure.step()).count()),
                    failure.report(Chapters.of(steps.stream().limit(failure.step() + 1L).skip(setUp.size()).toList()))));
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
