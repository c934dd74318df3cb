package readis.kit;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import readis.kit.Exercise.ExerciseTask;

/// What came of grading one exercise.
///
/// @param tasks a result for each task, in order
/// @param errors why nothing could be run; empty when it could
/// @param notes what the student should know about the submitted files
/// @param replays the pages that show failed tasks in the simulator's viewer
/// @param isStarter whether the submission changes no class of the starter
public record ScoreCard(Exercise exercise, List<TaskResult> tasks, List<CompileError> errors, List<String> notes,
        List<Path> replays, boolean isStarter) {

    private static final String REJECTED = "rejected";

    public ScoreCard(Exercise exercise, List<TaskResult> tasks, List<CompileError> errors) {
        this(exercise, tasks, errors, List.of());
    }

    public ScoreCard(Exercise exercise, List<TaskResult> tasks, List<CompileError> errors, List<String> notes) {
        this(exercise, tasks, errors, notes, List.of());
    }

    public ScoreCard(Exercise exercise, List<TaskResult> tasks, List<CompileError> errors, List<String> notes,
            List<Path> replays) {
        this(exercise, tasks, errors, notes, replays, false);
    }

    ScoreCard withReplays(List<Path> pages) {
        return new ScoreCard(exercise, tasks, errors, notes, pages, isStarter);
    }

    /// For the card of some tasks of `whole` that was not tested: the same result for all its tasks.
    ScoreCard failingAllOf(Exercise whole) {
        String trouble = errors.isEmpty() ? REJECTED : "does not compile";
        return new ScoreCard(whole, whole.tasks().stream().map(task -> new TaskResult(task, List.of(), trouble)).toList(),
                errors, notes, List.of(), isStarter);
    }

    /// The same points, without anything that could give away a hidden test: its name, its input, or output that it caused.
    ScoreCard withoutHiddenTests() {
        List<TaskResult> shown = tasks.stream()
                .map(result -> wasTested() && result.task().hidden() ? result.withoutDetails() : result).toList();
        List<CompileError> shownErrors = errors.stream().map(error -> isPublic(error) ? error
                : new CompileError("", 0, 0, "a hidden test does not compile with your code", "")).distinct().toList();
        return new ScoreCard(exercise, shown, shownErrors, notes, replays, isStarter);
    }

    /// Whether the error is in a file of the student's or of the exercise, and not in an overlay.
    boolean isPublic(CompileError error) {
        return error.file().isEmpty() || error.relativeTo(exercise.folder()).file().startsWith("src/");
    }

    /// The card of a submission that did not reach the compiler.
    static ScoreCard rejected(Exercise exercise, String reason, List<String> notes) {
        List<TaskResult> tasks = exercise.tasks().stream().map(task -> new TaskResult(task, List.of(), REJECTED)).toList();
        return new ScoreCard(exercise, tasks, List.of(),
                Stream.concat(Stream.of("The submission was rejected: " + reason + "."), notes.stream()).toList());
    }

    static ScoreCard uncompiled(Exercise exercise, List<CompileError> errors) {
        return new ScoreCard(exercise,
                exercise.tasks().stream().map(task -> new TaskResult(task, List.of(), "does not compile")).toList(), errors);
    }

    /// What came of one task: all its points, or none.
    ///
    /// @param trouble what went wrong beside the tests; empty when nothing did
    /// @param printed the end of what the student's code printed
    record TaskResult(ExerciseTask task, List<Outcome> outcomes, String trouble, List<String> printed) {

        TaskResult(ExerciseTask task, List<Outcome> outcomes, String trouble) {
            this(task, outcomes, trouble, List.of());
        }

        boolean isPassed() {
            return trouble.isEmpty() && !outcomes.isEmpty() && outcomes.stream().allMatch(Outcome::passed);
        }

        int score() {
            return isPassed() ? task.points() : 0;
        }

        List<Outcome> failures() {
            return outcomes.stream().filter(outcome -> !outcome.passed()).toList();
        }

        /// What a method said that is not written yet, if the task failed of that alone; otherwise empty.
        String stub() {
            boolean allStubs = trouble.isEmpty() && !failures().isEmpty()
                    && failures().stream().noneMatch(failure -> failure.stub().isEmpty());
            return allStubs ? failures().getFirst().stub() : "";
        }

        /// The student's code chooses the message of a stub too.
        private TaskResult withoutDetails() {
            return isPassed() ? new TaskResult(task, outcomes, trouble) : new TaskResult(task, List.of(),
                    "%s. Task %s uses hidden tests, so ask your instructor for details"
                            .formatted(stub().isEmpty() ? "failed" : "not written yet", task.number()));
        }

        long millis() {
            return outcomes.stream().mapToLong(Outcome::millis).sum();
        }
    }

    /// The points.
    public int score() {
        return tasks.stream().mapToInt(TaskResult::score).sum();
    }

    /// The most points there are.
    public int most() {
        return exercise.tasks().stream().mapToInt(ExerciseTask::points).sum();
    }

    /// Whether the submission got as far as the tests.
    boolean wasTested() {
        return errors.isEmpty() && tasks.stream().noneMatch(result -> result.trouble().equals(REJECTED));
    }

    /// A word or two for the list of a class.
    String status() {
        if (!wasTested()) {
            return errors.isEmpty() ? REJECTED : "compile error";
        }
        return tasks.stream().anyMatch(result -> result.trouble().startsWith(Examination.TIMED_OUT)) ? "timeout" : "graded";
    }

    /// For the list of a class: the notes, and why points were lost other than by a failed test.
    List<String> remarks() {
        Stream<String> uncompiled = errors.stream().limit(1)
                .map(error -> error.text(exercise.folder().toString()).lines().findFirst().orElse(""));
        return Stream.of(uncompiled, troubles(), notes.stream()).flatMap(lines -> lines).toList();
    }

    /// Why no code of the student's was tested, without the paths and line numbers in which students differ.
    List<String> causes() {
        Stream<String> rejected = notes.stream().limit(status().equals(REJECTED) ? 1 : 0);
        Stream<String> starter = isStarter ? Stream.of("No class of the starter is changed.") : Stream.empty();
        Stream<String> uncompiled = errors.stream().map(error -> "The code does not compile: "
                + error.message().lines().findFirst().orElse("")
                + (error.source().isBlank() ? "" : ", in: " + error.source().strip()));
        return Stream.of(rejected, starter, uncompiled).flatMap(lines -> lines).toList();
    }

    /// Why tasks that ran were lost other than by a failed test.
    Stream<String> troubles() {
        return tasks.stream().filter(result -> wasTested() && !result.trouble().isEmpty())
                .map(result -> "Task %s: %s.".formatted(result.task().number(), result.trouble()));
    }

    /// What the tests of the lost tasks have reported, and what the student's code has printed in them.
    String failureMessages() {
        return tasks.stream().filter(result -> !result.isPassed())
                .flatMap(result -> Stream.concat(result.failures().stream().map(Outcome::message),
                        result.printed().stream()))
                .collect(Collectors.joining("\n"));
    }

    /// Whether anything is written yet: a starter as it came fails of nothing but blanked methods.
    boolean isBegun() {
        return !errors.isEmpty() || tasks.stream().anyMatch(result -> result.stub().isEmpty());
    }

    /// The numbers of the tasks that are lost.
    List<Integer> lost() {
        return tasks.stream().filter(result -> !result.isPassed()).map(result -> result.task().number()).toList();
    }
}
