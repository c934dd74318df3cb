package readis.report.run;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import readis.report.run.ClassRun.Marks;
import readis.report.run.GradeSheet.Line;
import readis.report.run.HiddenTask.State;

/// The doubt about a hidden task whose test compiles for no submission. Either the whole class has skipped the task, or the
/// test calls a method that the task's text does not ask for, and only the instructor can tell which.
///
/// @param columns the heading of each task's column, such as `task_4`
/// @param tests by column, the hash of each hidden task's test
public record HiddenTasks(List<String> columns, Map<String, String> tests) {

    /// A result's note has this between `Task 4: ` and the compiler's error. Stored results have it too, so it must stay.
    public static final String UNCOMPILED = "a hidden test does not compile";

    /// Two students can skip the same task.
    private static final int MIN_SUBMISSIONS = 3;

    /// Why a student is not graded. Stored doubts are recognized by this text.
    ///
    /// @param task such as `task 4`
    static String reason(String task) {
        return "The hidden test of %s has compiled for no submission.".formatted(task);
    }

    /// What is known about each task after this run.
    ///
    /// @param before by task, with this run's decisions
    /// @param fresh the lines of this run's results
    /// @param stored the earlier lines that stay, if the present tests gave their scores. Others are no evidence
    Map<String, HiddenTask> after(Map<String, HiddenTask> before, List<Outcome> outcomes, List<Line> fresh,
            List<Line> stored) {
        Map<String, HiddenTask> tasks = new TreeMap<>(before);
        tests.forEach((column, test) -> {
            String task = task(column);
            HiddenTask known = before.get(task);
            boolean wasInDoubt = known != null && known.state() == State.IN_DOUBT;
            if (known != null && !wasInDoubt && known.test().equals(test)) {
                return;
            }
            // An older release may have stored results of an earlier test beside its doubt about the present one.
            boolean isListed = wasInDoubt && known.test().equals(test);
            boolean hasCompiledBefore = !isListed && anyHasCompiled(stored, column);
            if (anyHasCompiled(fresh, column) || (wasInDoubt && hasCompiledBefore)) {
                tasks.put(task, new HiddenTask(test, State.COMPILED, ""));
            } else if (wasInDoubt || (!hasCompiledBefore
                    && countUncompiled(Stream.concat(fresh.stream(), stored.stream()), task) >= MIN_SUBMISSIONS)) {
                outcomes.stream().flatMap(outcome -> error(outcome, task).stream()).findFirst()
                        .ifPresent(error -> tasks.put(task, new HiddenTask(test, State.IN_DOUBT, error)));
            }
        });
        return tasks;
    }

    /// Turns the score into `not graded` if it has a 0 for a task that is in doubt.
    static Outcome withhold(Outcome outcome, Map<String, HiddenTask> tasks) {
        List<String> reasons = tasks.keySet().stream()
                .filter(task -> tasks.get(task).state() == State.IN_DOUBT && error(outcome, task).isPresent())
                .map(HiddenTasks::reason).toList();
        // That a score has once ended a doubt about this submission says nothing about the present test.
        Optional<Doubt> doubt = outcome.doubt().filter(listed -> !listed.isSettled() || listed.isDecided());
        return reasons.isEmpty() ? outcome : new Outcome(outcome.row(), Marks.none(GradeSheet.NOT_GRADED, reasons),
                outcome.earlier(), outcome.round(), doubt);
    }

    private boolean anyHasCompiled(List<Line> lines, String column) {
        return lines.stream().anyMatch(line -> line.hasPoints(columns.indexOf(column))
                || (line.status().matches("graded|timeout") && !line.notes().contains(note(task(column)))));
    }

    /// A team counts once.
    private static long countUncompiled(Stream<Line> lines, String task) {
        return lines.filter(line -> line.notes().contains(note(task)))
                .map(line -> line.submission().isEmpty() ? line.id() : line.submission()).distinct().count();
    }

    private static Optional<String> error(Outcome outcome, String task) {
        return outcome.marks().notes().stream().filter(note -> note.startsWith(note(task))).findFirst()
                .map(note -> note.substring(note(task).length()).replaceFirst("\\.$", ""));
    }

    private static String note(String task) {
        return "%s: %s: ".formatted(task.replace("task", "Task"), UNCOMPILED);
    }

    private static String task(String column) {
        return column.replace('_', ' ');
    }

    static String column(String task) {
        return task.replace(' ', '_');
    }
}
