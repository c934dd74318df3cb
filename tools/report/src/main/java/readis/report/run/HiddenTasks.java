package readis.report.run;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import readis.report.run.ClassRun.Marks;
import readis.report.run.GradeSheet.Line;

/// The doubt about a hidden task whose test compiles for no submission. Either the whole class has skipped the task, or the
/// test calls a method that the task's text does not ask for, and only the instructor can tell which.
///
/// **A task is in doubt if its test has failed to compile for three submissions, and has compiled for none.** The doubt ends
/// when the test compiles for one, or by `--settle 'task 4'`. Both hold until that task's test changes. While a task is in
/// doubt, a run gives no score to a student for whom its test does not compile.
///
/// @param columns the heading of each task's column, such as `task_4`
/// @param outcomes those of this run
/// @param fresh the lines of those outcomes
/// @param stored the earlier lines that stay, if the present tests gave their scores. Others are no evidence
record HiddenTasks(List<String> columns, List<Outcome> outcomes, List<Line> fresh, List<Line> stored) {

    /// Two students can skip the same task.
    private static final int MIN_SUBMISSIONS = 3;

    /// What the earlier runs and this run's decisions say about a task's present test.
    private enum Known {
        /// It has compiled, or its zeros are accepted.
        CLEARED,
        IN_DOUBT,
        /// Another version of the test is in doubt.
        CORRECTED,
        NOTHING
    }

    /// The state of each task after this run.
    ///
    /// @param before by task, with this run's decisions
    /// @param tests by column, the hash of each hidden task's present test
    Map<String, HiddenTask> after(Map<String, HiddenTask> before, Map<String, String> tests) {
        Map<String, HiddenTask> tasks = new TreeMap<>(before);
        for (Map.Entry<String, String> test : tests.entrySet()) {
            String task = TaskNotes.task(test.getKey());
            Known known = before.containsKey(task) ? known(before.get(task), test.getValue()) : Known.NOTHING;
            newState(task, test.getValue(), known).ifPresent(state -> tasks.put(task, state));
        }
        return tasks;
    }

    private static Known known(HiddenTask earlier, String test) {
        boolean isSameTest = earlier.test().equals(test);
        if (earlier.isInDoubt()) {
            return isSameTest ? Known.IN_DOUBT : Known.CORRECTED;
        }
        return isSameTest ? Known.CLEARED : Known.NOTHING;
    }

    /// Empty if the task's state stays as it is.
    private Optional<HiddenTask> newState(String task, String test, Known known) {
        Optional<HiddenTask> compiled = Optional.of(HiddenTask.compiled(test));
        if (known != Known.CLEARED && anyHasCompiled(fresh, task)) {
            return compiled;
        }
        return switch (known) {
            case CLEARED -> Optional.empty();
            // The stored lines do not count here: an older release may have kept those of an earlier test beside its doubt.
            case IN_DOUBT -> doubt(task, test);
            case CORRECTED -> anyHasCompiled(stored, task) ? compiled : doubt(task, test);
            case NOTHING -> isEnoughForADoubt(task) ? doubt(task, test) : Optional.empty();
        };
    }

    private boolean isEnoughForADoubt(String task) {
        return !anyHasCompiled(stored, task) && countUncompiled(task) >= MIN_SUBMISSIONS;
    }

    /// Empty unless the test has failed to compile in this run, because the doubt shows the compiler's error.
    private Optional<HiddenTask> doubt(String task, String test) {
        for (Outcome outcome : outcomes) {
            Map<String, String> errors = outcome.marks().compileErrors();
            if (errors.containsKey(task)) {
                return Optional.of(new HiddenTask(test, HiddenTask.State.IN_DOUBT, errors.get(task)));
            }
        }
        return Optional.empty();
    }

    private boolean anyHasCompiled(List<Line> lines, String task) {
        return lines.stream().anyMatch(line -> compilation(line, task) == Line.Compilation.COMPILED);
    }

    /// A team's submission counts once.
    private int countUncompiled(String task) {
        List<Line> lines = new ArrayList<>(fresh);
        lines.addAll(stored);
        Set<String> submissions = new HashSet<>();
        for (Line line : lines) {
            if (compilation(line, task) == Line.Compilation.FAILED) {
                submissions.add(line.submissionOrId());
            }
        }
        return submissions.size();
    }

    private Line.Compilation compilation(Line line, String task) {
        return line.compilation(task, columns.indexOf(TaskNotes.column(task)));
    }

    /// Turns the score into `not graded` if the test of a task that is in doubt has not compiled for the student.
    static Outcome withhold(Outcome outcome, Map<String, HiddenTask> tasks) {
        Set<String> uncompiled = outcome.marks().compileErrors().keySet();
        List<String> reasons = new ArrayList<>();
        for (Map.Entry<String, HiddenTask> task : tasks.entrySet()) {
            if (task.getValue().isInDoubt() && uncompiled.contains(task.getKey())) {
                reasons.add(TaskNotes.reason(task.getKey()));
            }
        }
        if (reasons.isEmpty()) {
            return outcome;
        }
        // That a score has once ended a doubt about this submission says nothing about the present test.
        return outcome.with(Marks.none(Status.NOT_GRADED, reasons)).withoutResolvedDoubt();
    }
}
