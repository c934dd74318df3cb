package readis.kit;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import readis.kit.Exercise.ExerciseTask;
import readis.kit.RowResult.Status;
import readis.report.Student;
import readis.report.Student.Part;

/// Grades one exercise in a student's repository. An untouched starter earns nothing, so its tests are not run.
///
/// @param results the folder of its card
record WeekExercise(Grading grading, Path repository, Path results) {

    /// @param beforeTests called if there is work to grade
    RowResult grade(Runnable beforeTests) throws IOException {
        Grading.clear(results);
        Student student = student();
        Path work = grading.newWorkspace();
        Intake intake = grading.intake(work);
        try {
            intake.accept(student);
        } catch (Intake.Rejected rejected) {
            return Files.isDirectory(repository.resolve(exercise().workFolder()))
                    ? untested(Status.NOT_GRADED, "Your work was rejected: " + rejected.getMessage() + ".")
                    : untested(Status.MISSING, "There is no folder %s. Copy it from the course, or unpack its handout."
                            .formatted(exercise().workFolder()));
        } finally {
            Sources.delete(work);
        }
        if (intake.isUntouched() && intake.notes().isEmpty()) {
            return notBegun();
        }
        beforeTests.run();
        // The result is also read on a CI job's page, where a path to a replay would lead nowhere.
        return result(grading.grade(student, results, Path::getFileName), intake);
    }

    /// The places where the exercise can be written, under their names in the repository. With the manifest, they have the
    /// course's layout, so they are read as an instructor's command would read the whole repository.
    private Student student() {
        List<Part> parts = new ArrayList<>();
        parts.add(new Part(exercise().folder().resolve(Manifest.FILE), folder() + Manifest.FILE));
        parts.add(new Part(repository.resolve(exercise().workFolder()), exercise().workFolder()));
        if (exercise().isOnTinyRedis()) {
            parts.add(new Part(repository.resolve(CourseCopy.TINY), CourseCopy.TINY));
        }
        return new Student("", parts.stream().filter(part -> Files.exists(part.path())).toList(), List.of());
    }

    private RowResult result(ScoreCard card, Intake intake) {
        if (card.isStarter() && card.errors().isEmpty() && card.notes().isEmpty()) {
            return notBegun();
        }
        CardText text = grading.text(card);
        return new RowResult(name(), exercise().heading(), card.errors().isEmpty() ? Status.GRADED : Status.DOES_NOT_COMPILE,
                text.report().items(), text.firstFailure(),
                card.errors().stream().map(error -> inRepository(error, intake)).toList());
    }

    private CompileError inRepository(CompileError error, Intake intake) {
        String path = error.relativeTo(exercise().folder()).file();
        String file = intake.origin(path).orElse(path.startsWith("src/") ? folder() + path : path);
        return new CompileError(file, error.line(), error.column(), error.message(), error.source());
    }

    private RowResult notBegun() {
        return untested(Status.NOT_BEGUN, "Not begun. The tasks are in %sREADME.md.".formatted(folder()));
    }

    private RowResult untested(Status status, String advice) {
        return RowResult.untested(name(), exercise().heading(), status,
                exercise().tasks().stream().mapToInt(ExerciseTask::points).sum(), advice);
    }

    private String name() {
        return results.getFileName().toString();
    }

    private String folder() {
        return "exercises/" + exercise().folder().getFileName() + "/";
    }

    private Exercise exercise() {
        return grading.exercise();
    }
}
