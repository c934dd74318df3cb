package readis.kit;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import readis.kit.Exercise.ExerciseTask;
import readis.kit.ScoreCard.TaskResult;
import readis.report.ClassList;
import readis.report.ClassRun;
import readis.report.ClassRun.Marks;
import readis.report.GradeSheet;
import readis.report.Student;

/// `grade --class`: grades each student, and writes `cards/STUDENT/` and `grades.csv` into `results`.
record ClassGrading(Grading grading, Path results, PrintStream out) {

    /// Returns whether every submission has a score and a student.
    boolean grade(Path folder, Optional<Path> roster, Optional<String> column, boolean scales, int jobs)
            throws IOException {
        List<String> columns = grading.exercise().tasks().stream().map(task -> "task_" + task.number()).toList();
        return new ClassRun(columns, grading.seed(), results, out::print)
                .run(list(folder, roster, column, scales), jobs, this::marks);
    }

    /// Call it first, so that a run that fails leaves no earlier sheet behind.
    static void deleteSheet(Path results) {
        try {
            GradeSheet.delete(results);
        } catch (IOException kept) {
            throw new KitException(kept.getMessage());
        }
    }

    private ClassList list(Path folder, Optional<Path> roster, Optional<String> column, boolean scales) {
        try {
            return ClassList.read(folder, new LooseJavaFiles(grading.exercise()), roster, column, results)
                    .outOf(grading.exercise().tasks().stream().mapToInt(ExerciseTask::points).sum(), scales);
        } catch (IOException mistake) {
            throw new KitException(mistake.getMessage());
        }
    }

    private Marks marks(Student student, Path folder) throws IOException {
        try {
            ScoreCard card = grading.grade(student, folder);
            return new Marks(card.tasks().stream().map(TaskResult::score).toList(), card.most(), card.status(),
                    card.remarks());
        } catch (KitException failure) {
            throw new IOException(failure.getMessage(), failure);
        }
    }
}
