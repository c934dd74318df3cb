package readis.report;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.stream.Collectors;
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

        /// Grades one student, and writes the card into the folder `card`.
        ///
        /// @throws IOException with the reason why the student is not graded
        Marks grade(Student student, Path card) throws IOException;
    }

    /// Returns whether every submission has a score and a student, and the set-up is not suspect. The order of lines and
    /// rows does not depend on `jobs`.
    public boolean run(ClassList list, int jobs, Grader grader) throws IOException {
        List<Row> rows = list.rows;
        GradeSheet sheet = new GradeSheet(columns, seed, list.matching.isPresent());
        Path cards = Files.createDirectories(results.resolve("cards"));
        list.matching.ifPresent(matching -> println(matching.summary()));
        list.upload.flatMap(Upload::warning).ifPresent(this::println);
        Map<Student, Marks> marks = new HashMap<>();
        try (ExecutorService workers = Executors.newFixedThreadPool(Math.min(jobs, rows.size()))) {
            Map<Student, Future<Marks>> pending = submit(rows, cards, grader, workers);
            for (int i = 0; i < rows.size() && !Thread.currentThread().isInterrupted(); i++) {
                Row row = rows.get(i);
                out.accept("[%s/%s] %-40s ".formatted(i + 1, rows.size(), row.label()));
                Marks result = row.work().map(work -> await(pending.get(work))).orElse(Marks.none("missing", List.of()));
                row.work().ifPresent(work -> marks.put(work, result));
                sheet.add(row, result);
                println(result.text());
            }
        }
        sheet.write(results);
        rows.forEach(row -> row.problem().ifPresent(problem ->
                println((row.work().isEmpty() ? "missing " : "") + row.label() + ": " + problem)));
        Optional<String> advice = list.matching.flatMap(Matching::advice);
        Stream.concat(list.matching.stream().flatMap(Matching::doubts), advice.stream()).forEach(this::println);
        println("written: %s, and a card per student in %s".formatted(results.resolve(GradeSheet.FILE), cards));
        if (isSetUpSuspect(marks.values())) {
            println("No submission works, so the set-up is suspect and no upload was written. Fix it, and run this again.");
            return false;
        }
        if (list.upload.isPresent()) {
            list.upload.get().write(rows, marks, this::println);
        }
        return advice.isEmpty() && !Thread.currentThread().isInterrupted() && marks.values().stream().allMatch(Marks::exist);
    }

    /// Whether several submissions all got nothing, either all without being tested or most with the same note. It prints
    /// what most of a class failed with, also if some student's code survives the fault and earns points.
    private boolean isSetUpSuspect(Collection<Marks> all) {
        Map<String, Long> counts = all.stream().filter(marks -> marks.score() == 0).flatMap(marks -> marks.notes().stream()
                .distinct()).collect(Collectors.groupingBy(note -> note, TreeMap::new, Collectors.counting()));
        long most = counts.values().stream().max(Long::compare).orElse(0L);
        boolean isSuspect = all.size() > 1 && all.stream().allMatch(marks -> marks.score() == 0)
                && (2 * most > all.size() || all.stream().noneMatch(marks -> marks.status().equals("graded")));
        counts.keySet().stream().filter(note -> counts.get(note) == most && (isSuspect || 2 * most > all.size())).limit(3)
                .forEach(note -> println("%s of %s submissions got no points, with: %s".formatted(most, all.size(), note)));
        return isSuspect;
    }

    private void println(String line) {
        out.accept(Report.printable(line) + "\n");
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

    private static Marks await(Future<Marks> pending) {
        try {
            return pending.get();
        } catch (ExecutionException failed) {
            Throwable cause = failed.getCause();
            return Marks.none(GradeSheet.NOT_GRADED,
                    List.of(cause instanceof IOException && cause.getMessage() != null ? cause.getMessage() : "" + cause));
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return Marks.none(GradeSheet.NOT_GRADED, List.of("the run was interrupted"));
        }
    }
}
