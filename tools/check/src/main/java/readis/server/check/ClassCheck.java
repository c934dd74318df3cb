package readis.server.check;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import readis.report.ClassList;
import readis.report.ClassRun;
import readis.report.ClassRun.Marks;
import readis.report.GradeSheet;
import readis.report.Report;
import readis.report.ReportFiles;
import readis.report.Student;
import readis.server.nodes.TemporaryFolder;

/// Checks submitted work, each in a copy of its own: a class with `--class`, or one student with `--submission`.
///
/// @param checker whose program is replaced by each student's
/// @param build runs in each student's folder
record ClassCheck(Checker checker, Optional<Build> build, List<String> command, List<Stage> stages) {

    /// Writes `cards/STUDENT/` and `grades.csv` into `results`, and returns whether every submission has a score.
    boolean check(Path folder, Optional<Path> roster, Optional<String> column, boolean scales, int jobs, Path results,
            Consumer<String> out) throws IOException {
        GradeSheet.delete(results);
        ClassList list = ClassList.read(folder, _ -> Map.of(), roster, column, results).outOf(stages.size(), scales);
        return new ClassRun(stages.stream().map(stage -> "stage_" + stage.id()).toList(), checker.seed(), results, out)
                .run(list, jobs, (student, reports) -> marks(check(student, reports, _ -> { })));
    }

    Scorecard check(Student student, Path reports, Consumer<String> out) throws IOException {
        ReportFiles.delete(reports);
        try (TemporaryFolder copy = TemporaryFolder.create()) {
            // A file that the build names, such as `build.sh`, also shows where the project begins.
            List<String> words = Stream.concat(command.stream(), build.map(Build::command).stream()).toList();
            Workspace workspace = Workspace.create(student, copy.path(), words);
            List<String> skipped = JavaSources.prepare(workspace.folder(), command, build.map(Build::command).orElse(""));
            Checker own = new Checker(ChildProcess.launcher(command, workspace.folder()), checker.reference(),
                    checker.seed(), checker.timeout());
            Scorecard card = new Scorecard(stages, own, build.map(any -> any.in(workspace.folder())), command);
            card.describe(workspace, skipped);
            new CheckRun(own, true, true, reports, out, () -> { }).run(stages, card);
            return card;
        }
    }

    private Marks marks(Scorecard card) {
        String status = card.status();
        List<String> notes = new ArrayList<>(card.notes());
        if (!status.equals("graded")) {
            notes.add(card.startFailure().orElseGet(card::summary));
        }
        return new Marks(card.report().items().stream().map(Report.Item::score).toList(), stages.size(), status, notes);
    }
}
