package readis.report;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import readis.report.GradeSheet.Line;

/// Grades the students of a [ClassList], prints a line each, and writes `cards/STUDENT/`, `grades.csv` and the files for the
/// course platform into `results`. Nothing there changes before the last student is graded.
///
/// @param columns the heading of each item's column, such as `task_1`
public record ClassRun(List<String> columns, long seed, Path results, Consumer<String> out) {

    /// One student's result, with one number of `points` per column.
    ///
    /// @param notes the skipped files, and why points were lost other than by a failed test
    /// @param causes why points were lost other than by a failed test, in words that are the same for all students who
    ///     have the same fault
    public record Marks(List<Integer> points, int maxScore, String status, List<String> notes, List<String> causes) {

        /// For a result in which every note is a cause.
        public Marks(List<Integer> points, int maxScore, String status, List<String> notes) {
            this(points, maxScore, status, notes, notes);
        }

        /// For a student who is missing or could not be graded, which is not the same as 0 points.
        static Marks none(String status, List<String> notes) {
            return new Marks(List.of(), 0, status, notes);
        }

        boolean exist() {
            return !points.isEmpty();
        }

        String text() {
            return exist() ? "%3s / %s  %s%s".formatted(score(), maxScore, status, notes.isEmpty() ? "" : ", with notes")
                    : status + (notes.isEmpty() ? "" : ": " + notes.getFirst());
        }

        int score() {
            return points.stream().mapToInt(Integer::intValue).sum();
        }
    }

    public interface Grader {

        /// Grades one student, and writes the card into the folder `card`. That folder is moved afterwards, so the card
        /// must name its other files without a path.
        ///
        /// @throws IOException with the reason why the student is not graded
        Marks grade(Student student, Path card) throws IOException;
    }

    /// Returns whether every submission has a score and a student, and the set-up is not suspect. The order of lines and
    /// rows does not depend on `jobs`.
    public boolean run(ClassList list, int jobs, Grader grader) throws IOException {
        ResultsFolder folder = new ResultsFolder(results);
        folder.requireOnlyOwnFiles();
        boolean hasEarlierRun = Files.exists(folder.sheet());
        folder.deletePending();
        Files.createDirectories(folder.pending().cards());
        if (hasEarlierRun && list.earlier.isEmpty()) {
            println("This run replaces the one in %s when it ends. To continue that one instead, stop now and add --regrade."
                    .formatted(results));
        }
        if (list.earlier.isPresent() && list.matching.isPresent()) {
            println(list.round.isNew()
                    ? "This run begins a new round. If the last round's files in upload/ are not imported yet, stop now."
                    : "The roster is the same as in the last run, so this run amends that round. "
                            + "If you have imported its upload, use a fresh roster instead.");
        }
        list.matching.ifPresent(matching -> println(matching.summary()));
        list.upload.flatMap(Upload::warning).ifPresent(this::println);
        List<Outcome> outcomes = new GradingJobs(list, folder.pending(), grader, out).run(jobs);
        boolean isInterrupted = Thread.currentThread().isInterrupted();
        if (isInterrupted && hasEarlierRun) {
            folder.deletePending();
            println("The run was interrupted, so the earlier one in %s is unchanged.".formatted(results));
            return false;
        }
        printProblems(list, outcomes);
        boolean isAccepted = conclude(list, outcomes, folder);
        return isAccepted && !isInterrupted && list.matching.flatMap(Matching::advice).isEmpty()
                && submissions(outcomes).stream().allMatch(Marks::exist);
    }

    private void printProblems(ClassList list, List<Outcome> outcomes) {
        for (Outcome outcome : outcomes) {
            ClassList.Row row = outcome.row();
            row.problem().filter(_ -> outcome.kept().isEmpty()).ifPresent(problem ->
                    println((row.work().isEmpty() ? "missing " : "") + row.label() + ": " + problem));
        }
        list.matching.stream().flatMap(Matching::doubts).forEach(this::println);
        list.rows.forEach(row -> row.work().flatMap(list.folder::doubt).ifPresent(doubt ->
                println("check %s: %s".formatted(row.id(), doubt.text()))));
        list.matching.flatMap(Matching::advice).ifPresent(this::println);
    }

    /// Writes the results, and returns false if the set-up is suspect.
    private boolean conclude(ClassList list, List<Outcome> outcomes, ResultsFolder folder) throws IOException {
        CommonCause common = CommonCause.of(submissions(outcomes));
        if (list.upload.isPresent() && list.round.isNew()) {
            Files.deleteIfExists(list.upload.get().file());
        }
        // If such zeros became the earlier scores, the next run would replace every adjusted mark.
        boolean staysPending = common.makesSetUpSuspect() && list.earlier.isPresent();
        ResultsFolder written = staysPending ? folder.pending() : folder;
        if (!staysPending) {
            // The zeros of a suspect run must not reach a later upload of the round.
            List<ClassList.Row> graded = common.makesSetUpSuspect() ? List.of()
                    : outcomes.stream().filter(outcome -> outcome.marks().exist()).map(Outcome::row).toList();
            list.round.withGraded(graded).write(folder.round());
            replaceCards(list, outcomes, folder);
        }
        sheet(list, outcomes).write(written.path());
        println("written: %s, and a card per student in %s".formatted(written.sheet(), written.cards()));
        common.lines().forEach(this::println);
        if (common.makesSetUpSuspect()) {
            println("All submissions fail for the same reason, so the set-up is suspect and no upload was written."
                    + (staysPending ? " The earlier run's rows and cards are unchanged." : ""));
            println("If the set-up is at fault, fix it and run this again. If the submissions are, their marks are in %s."
                    .formatted(written.sheet()));
        } else {
            if (list.upload.isPresent()) {
                list.upload.get().write(outcomes, this::println);
            }
            new ReturnedCards(list, folder, this::println).write(outcomes);
            warnOfLostScores(outcomes, common);
        }
        if (!staysPending) {
            folder.deletePending();
        }
        return !common.makesSetUpSuspect();
    }

    /// In a new round with a fixed set-up, these students will have another score, as if they had handed in again.
    private void warnOfLostScores(List<Outcome> outcomes, CommonCause common) {
        for (Outcome outcome : outcomes) {
            int earlierScore = outcome.scoreBeforeRound().filter(score -> score > 0).or(outcome::earlierScore).orElse(0);
            if (earlierScore > 0 && common.explains(outcome.marks())) {
                println("check %s: the score fell from %s to 0. If the set-up is at fault, fix it and regrade with the "
                        .formatted(outcome.row().label(), earlierScore) + "same roster before you import.");
            }
        }
    }

    private static void replaceCards(ClassList list, List<Outcome> outcomes, ResultsFolder folder) throws IOException {
        if (list.round.isNew()) {
            Files.deleteIfExists(folder.returnedCards());
        }
        Files.createDirectories(folder.cards());
        for (Line line : list.earlier.map(EarlierRun::superseded).orElse(List.of())) {
            folder.deleteCard(line.encodedId());
        }
        for (Outcome outcome : outcomes) {
            if (outcome.kept().isEmpty()) {
                folder.replaceCard(outcome.row().encodedId());
            }
        }
    }

    private GradeSheet sheet(ClassList list, List<Outcome> outcomes) {
        GradeSheet sheet = new GradeSheet(columns, seed, list.matching.isPresent());
        for (Outcome outcome : outcomes) {
            sheet.add(outcome.kept().orElseGet(() -> line(sheet, outcome.row(), outcome.marks())));
        }
        list.earlier.ifPresent(earlier -> earlier.others().forEach(sheet::add));
        return sheet;
    }

    private static Line line(GradeSheet sheet, ClassList.Row row, Marks marks) {
        String notes = Stream.concat(row.problem().stream(), marks.notes().stream()).collect(Collectors.joining(" "));
        return new Line(row.id(), sheet.numbers(marks.points(), marks.maxScore()), marks.status(), notes, row.name(),
                row.work().map(Student::name).orElse(""));
    }

    /// The result of each submission. A team's counts once.
    private static List<Marks> submissions(List<Outcome> outcomes) {
        Map<Student, Marks> marks = new LinkedHashMap<>();
        outcomes.forEach(outcome -> outcome.row().work().ifPresent(work -> marks.put(work, outcome.marks())));
        return List.copyOf(marks.values());
    }

    private void println(String line) {
        out.accept(Report.printable(line) + "\n");
    }
}
