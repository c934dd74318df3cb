package readis.report.run;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// The two sentences about a hidden task that results store, and that later runs read back. So their wording must stay.
/// A task's name is `task 4`, and its column is `task_4`.
public final class TaskNotes {

    /// A result's note has this between `Task 4: ` and the compiler's error.
    public static final String UNCOMPILED = "a hidden test does not compile";

    private static final Pattern NOTE = Pattern.compile("Task (\\d+): " + UNCOMPILED + ": ");
    private static final Pattern REASON =
            Pattern.compile("The hidden test of task (\\d+) has compiled for no submission\\.");

    private TaskNotes() {
    }

    /// Why a student is not graded while the task is in doubt.
    static String reason(String task) {
        return "The hidden test of %s has compiled for no submission.".formatted(task);
    }

    /// The tasks whose [#reason] is part of a doubt's.
    static Set<String> tasksInDoubt(String reason) {
        return tasks(REASON, reason);
    }

    /// The tasks whose test has not compiled, according to a line's notes.
    static Set<String> uncompiledTasks(String notes) {
        return tasks(NOTE, notes);
    }

    private static Set<String> tasks(Pattern sentence, String text) {
        return sentence.matcher(text).results().map(found -> "task " + found.group(1)).collect(Collectors.toSet());
    }

    /// By task, the compiler's first error in the notes of a result.
    static Map<String, String> compileErrors(List<String> notes) {
        Map<String, String> errors = new HashMap<>();
        for (String note : notes) {
            Matcher start = NOTE.matcher(note);
            if (start.lookingAt()) {
                errors.putIfAbsent("task " + start.group(1), note.substring(start.end()).replaceFirst("\\.$", ""));
            }
        }
        return errors;
    }

    static String task(String column) {
        return column.replace('_', ' ');
    }

    static String column(String task) {
        return task.replace(' ', '_');
    }
}
