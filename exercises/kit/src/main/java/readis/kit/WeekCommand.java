package readis.kit;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import readis.kit.RowResult.Status;
import readis.report.Markdown;

/// `grade --week`: chooses the week, and reports its result to the terminal, in `junit.xml` and on a CI job's page.
record WeekCommand(WeekGrading grading, PrintStream out) {

    /// Returns whether a CI job should pass.
    ///
    /// @param week the option's value, which may be empty
    boolean run(String week) throws IOException, InterruptedException {
        Path junit = grading.results().resolve("junit.xml");
        Files.deleteIfExists(junit);
        WeekReport report;
        try {
            report = grade(week);
        } catch (KitException mistake) {
            JobSummary.append("Nothing was graded:\n\n" + Markdown.codeBlock(mistake.getMessage()));
            throw mistake;
        }
        Sources.write(junit, report.junit());
        boolean hasCards = report.rows().stream().anyMatch(row -> row.status() == Status.GRADED);
        JobSummary.append(report.markdown() + (hasCards ? "\nThe full score cards are in this run's artifacts.\n" : ""));
        WorkflowCommands log = WorkflowCommands.on(out);
        log.printText(report.text() + (hasCards ? "\nThe full score cards are in " + grading.results() + ".\n" : ""));
        report.errors().forEach(log::annotate);
        return report.isSuccess();
    }

    private WeekReport grade(String week) throws IOException, InterruptedException {
        Path repository = grading.repository();
        if (!Files.isDirectory(repository.resolve("exercises")) && !Files.isDirectory(repository.resolve(CourseCopy.TINY))) {
            throw new KitException("with --week, --submission names the folder that has 'exercises' and 'tiny' in it");
        }
        Optional<WeekName> name = week.isEmpty() ? WeekName.read(repository, Weeks.read(grading.course()))
                : Optional.of(WeekName.parse(week, "--week"));
        return name.isPresent() ? grading.grade(name.get()) : grading.gradeBegunWork();
    }
}
