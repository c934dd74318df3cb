package readis.report;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.stream.Stream;
import readis.report.ClassList.Row;

/// Grades the students of a [ClassList], prints a line each, and writes `cards/STUDENT/`, `grades.csv` and the
/// [Upload], if there is one, into `results`.
///
/// @param columns the heading of each item's column, such as `task_1`
public record ClassRun(List<String> columns, long seed, Path results, Consumer<String> out) {

    /// One student's result, with one number of `points` per column.
    ///
    /// @param notes the skipped files, and why points were lost other than by a failed test
    public record Marks(List<Integer> points, int maxScore, String status, List<String> notes) {

        int score() {
            return points.stream().mapToInt(Integer::intValue).sum();
        }
    }

    public interface Grader {

        /// Grades one student, and writes the card into the folder `card`.
        ///
        /// @throws IOException with the reason why the student is not graded
        Marks grade(Student student, Path card) throws IOException;
    }

    /// Returns whether every submission has a score and a student. The order of lines and rows does not depend on `jobs`.
    public boolean run(ClassList list, int jobs, Grader grader) throws IOException {
        List<Row> rows = list.rows();
        GradeSheet sheet = new GradeSheet(columns, seed, list.matching().isPresent());
        Path cards = Files.createDirectories(results.resolve("cards"));
        list.matching().ifPresent(matching -> println(matching.summary()));
        Map<Row, Marks> graded = new HashMap<>();
        try (ExecutorService workers = Executors.newFixedThreadPool(Math.min(jobs, rows.size()))) {
            Map<Student, Future<Marks>> pending = submit(rows, cards, grader, workers);
            for (int i = 0; i < rows.size() && !Thread.currentThread().isInterrupted(); i++) {
                Row row = rows.get(i);
                out.accept("[%s/%s] %-40s ".formatted(i + 1, rows.size(), label(row)));
                if (row.work().isEmpty()) {
                    sheet.addWithoutScores(row, "missing", row.problem().orElseThrow());
                    println("missing");
                } else {
                    record(row, pending.get(row.work().get()), sheet).ifPresent(marks -> graded.put(row, marks));
                }
            }
        }
        sheet.write(results);
        boolean isMatched = listProblems(list);
        println("written: %s, and a card per student in %s".formatted(results.resolve(GradeSheet.FILE), cards));
        if (list.upload().isPresent()) {
            println(list.upload().get().write(graded));
        }
        return isMatched && rows.stream().allMatch(row -> row.work().isEmpty() || graded.containsKey(row));
    }

    /// Returns whether every submission has a student.
    private boolean listProblems(ClassList list) {
        List<Row> problems = list.rows().stream().filter(row -> row.problem().isPresent()).toList();
        problems.forEach(row ->
                println((row.work().isEmpty() ? "missing " : "") + label(row) + ": " + row.problem().orElseThrow()));
        boolean isMatched = problems.stream().allMatch(row -> row.work().isEmpty());
        list.matching().filter(_ -> !isMatched).ifPresent(matching -> println(matching.advice()));
        return isMatched;
    }

    private void println(String line) {
        out.accept(Report.printable(line) + "\n");
    }

    private static String label(Row row) {
        return Report.printable((row.id() + " " + row.name()).strip());
    }

    /// A team's work is graded once, so that its members get the same mark even if the code is random.
    private static Map<Student, Future<Marks>> submit(List<Row> rows, Path cards, Grader grader, ExecutorService workers)
            throws IOException {
        Map<Student, List<Path>> folders = new LinkedHashMap<>();
        for (Row row : rows) {
            // An ID from a roster may be any text, so it is kept from naming another folder.
            Path card = Path.of(URI.create(cards.toUri() + row.encodedId().replaceAll("%2F|%00|^\\.", "_")));
            ReportFiles.delete(card);
            row.work().ifPresent(work -> folders.computeIfAbsent(work, _ -> new ArrayList<>()).add(card));
        }
        Map<Student, Future<Marks>> pending = new HashMap<>();
        folders.forEach((work, team) -> pending.put(work, workers.submit(() -> {
            Marks marks = grader.grade(work, team.getFirst());
            for (Path card : team.subList(1, team.size())) {
                ReportFiles.copy(team.getFirst(), card);
            }
            return marks;
        })));
        return pending;
    }

    /// Returns nothing if the student could not be graded.
    private Optional<Marks> record(Row row, Future<Marks> pending, GradeSheet sheet) {
        String reason;
        try {
            Marks marks = pending.get();
            sheet.add(row, new Marks(marks.points(), marks.maxScore(), marks.status(),
                    Stream.concat(row.problem().stream(), marks.notes().stream()).toList()));
            println("%3s / %s  %s%s".formatted(marks.score(), marks.maxScore(), marks.status(),
                    marks.notes().isEmpty() ? "" : ", with notes"));
            return Optional.of(marks);
        } catch (ExecutionException failed) {
            reason = failed.getCause() instanceof IOException cause ? cause.getMessage() : failed.getCause().toString();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            reason = "the run was interrupted";
        }
        sheet.addWithoutScores(row, GradeSheet.NOT_GRADED, reason);
        println("not graded: " + reason);
        return Optional.empty();
    }
}
