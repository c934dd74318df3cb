package readis.kit;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import readis.kit.Exercise.ExerciseTask;
import readis.kit.ScoreCard.TaskResult;
import readis.report.run.TaskNotes;

/// Grades with those files of an overlay that compile with the student's code. A student who skips a hidden task lacks the
/// method that its tests call, and that must cost no other task.
///
/// **A task that needs a file which is left out does not run at all,** so neither its remaining tests nor the public test
/// that the file replaces can earn its points.
record OverlayGrader(Overlay overlay, Grader grader) {

    private static final String SHARED_ERROR = "a file that several hidden tasks need does not compile";

    ScoreCard grade(Submission whole) {
        ScoreCard card = grader.grade(whole);
        return areAllInOverlay(card.errors()) ? gradeWhatCompiles(whole, card) : card;
    }

    /// Says which tasks the student may have solved, although they did not run.
    static Optional<String> doubt(List<TaskResult> results) {
        List<String> blocked = results.stream().filter(result -> result.trouble().startsWith(SHARED_ERROR))
                .map(result -> "task " + result.task().number()).toList();
        return blocked.isEmpty() ? Optional.empty()
                : Optional.of("%s, so %s did not run".formatted(SHARED_ERROR, String.join(" and ", blocked)));
    }

    /// The compiler reports only its first errors, so this may take several passes.
    private ScoreCard gradeWhatCompiles(Submission whole, ScoreCard uncompiled) {
        Exercise exercise = whole.exercise();
        TestFiles files = new TestFiles(overlay, whole);
        Map<String, Path> rest = new TreeMap<>(whole.files());
        Map<Integer, String> troubles = new HashMap<>();
        ScoreCard card = uncompiled;
        while (areAllInOverlay(card.errors())) {
            for (CompileError error : card.errors()) {
                recordTroubles(files, error, troubles);
                files.withUsers(files.fileOf(error)).forEach(file -> rest.remove(file.name()));
            }
            List<ExerciseTask> runnable = exercise.tasks().stream().filter(task -> !troubles.containsKey(task.number()))
                    .toList();
            card = runnable.isEmpty() ? new ScoreCard(exercise, List.of(), List.of())
                    : grader.grade(new Submission(exercise.withTasks(runnable), new TreeMap<>(rest), whole.work()));
        }
        return card.wasTested() ? withLeftOutTasks(exercise, card.tasks(), troubles) : card.failingAllOf(exercise);
    }

    /// An error in a file of the task's own makes its 0 certain, whatever else is wrong.
    private void recordTroubles(TestFiles files, CompileError error, Map<Integer, String> troubles) {
        // Gradescope shows this after the due date, so it must not quote the test's source.
        String text = new CompileError(error.file(), error.line(), 0, error.message(), "")
                .text(overlay.folder().toString());
        StudentFile file = files.fileOf(error);
        Set<Integer> needing = files.tasksThatNeed(file);
        for (int task : needing) {
            boolean isOwn = needing.size() == 1 || files.tasksTestedBy(file).equals(Set.of(task));
            String trouble = (isOwn ? TaskNotes.UNCOMPILED : SHARED_ERROR) + ": " + text;
            troubles.merge(task, trouble, (first, next) -> isOwn && first.startsWith(SHARED_ERROR) ? next : first);
        }
    }

    private static ScoreCard withLeftOutTasks(Exercise exercise, List<TaskResult> ran, Map<Integer, String> troubles) {
        List<TaskResult> all = exercise.tasks().stream().flatMap(task -> troubles.containsKey(task.number())
                ? Stream.of(new TaskResult(task, List.of(), troubles.get(task.number())))
                : ran.stream().filter(result -> result.task().equals(task))).toList();
        List<String> notes = new ArrayList<>();
        all.stream().filter(result -> result.trouble().startsWith(TaskNotes.UNCOMPILED))
                .forEach(result -> notes.add("Task %s did not run, because %s with your code."
                        .formatted(result.task().number(), TaskNotes.UNCOMPILED)));
        doubt(all).ifPresent(reason -> notes.add("This score may be too low, because " + reason + "."));
        return new ScoreCard(exercise, all, List.of(), notes);
    }

    private boolean areAllInOverlay(List<CompileError> errors) {
        String sources = overlay.folder().resolve("src").toString();
        return !errors.isEmpty() && errors.stream().allMatch(error -> error.file().startsWith(sources));
    }
}
