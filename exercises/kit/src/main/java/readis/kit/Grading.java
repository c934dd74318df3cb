package readis.kit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import readis.report.ReportFiles;

/// Grades submissions of one exercise, each in a new workspace and a new JVM, and writes their cards.
///
/// @param exercise with the tasks to run
record Grading(Course course, Exercise exercise, Optional<Overlay> overlay, long seed) {

    /// Grades the folder, zip or Java file `upload`, and replaces the card in `results`.
    ScoreCard grade(Path upload, Path results) throws IOException {
        clear(results);
        if (!Files.exists(upload)) {
            throw new KitException("there is no submission at " + upload);
        }
        Path work = Files.createTempDirectory(Files.createDirectories(exercise.folder().resolve("target")), "grading-");
        try {
            ScoreCard graded = gradeIn(work, upload);
            ScoreCard card = graded.withReplays(Replays.collect(graded, work, work.resolve("classes"), results));
            ReportFiles.write(text(card).report(), results);
            return card;
        } finally {
            Sources.delete(work);
        }
    }

    CardText text(ScoreCard card) {
        return new CardText(card, new LawTexts(course.root()), seed);
    }

    /// Deletes an earlier card, which must not be mistaken for the result of a run that fails.
    static void clear(Path results) {
        try {
            ReportFiles.delete(results);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
        Replays.in(results).forEach(Sources::delete);
    }

    Intake intake(Path work) {
        Submission tests = Submission.testsOf(exercise, work);
        return new Intake(course, overlay.map(hidden -> tests.with(exercise, hidden.folder())).orElse(tests));
    }

    private ScoreCard gradeIn(Path work, Path upload) {
        Intake intake = intake(work);
        try (Grader grader = new Grader(ClassPath.current(), work, seed)) {
            ScoreCard card = grader.grade(intake.accept(upload));
            List<CompileError> errors = card.errors().stream()
                    .map(error -> error.relativeTo(work.resolve(Intake.FOLDER))).toList();
            return new ScoreCard(exercise, card.tasks(), errors, intake.notes());
        } catch (Intake.Rejected rejected) {
            return ScoreCard.rejected(exercise, rejected.getMessage());
        }
    }
}
