package readis.kit;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import readis.report.Report;

/// The scores of a class as CSV (RFC 4180), with a row per student.
final class GradeSheet {

    /// The byte order mark makes Excel read the file as UTF-8.
    private static final String BOM = "\uFEFF";
    private static final String HEADER = "student,score,max_score,";
    /// What a spreadsheet would evaluate or convert even in quotes: formulas, numbers such as `007`, booleans and dates.
    private static final Pattern CONVERTED = Pattern.compile(
            "(?is)\\P{L}.*|true|false|(jan(uary)?|feb(ruary)?|mar(ch)?|apr(il)?|may|june?|july?|aug(ust)?|sep(t|tember)?"
                    + "|oct(ober)?|nov(ember)?|dec(ember)?)[-., \\d]+");

    private final Exercise exercise;
    private final long seed;
    private final StringBuilder rows = new StringBuilder(BOM + HEADER);

    GradeSheet(Exercise exercise, long seed) {
        this.exercise = exercise;
        this.seed = seed;
        exercise.tasks().forEach(task -> rows.append("task_").append(task.number()).append(','));
        rows.append("seed,status,notes\r\n");
    }

    /// Deletes the sheet of an earlier run, but not another file of that name.
    static void delete(Path file) throws IOException {
        if (Files.exists(file) && !Sources.read(file).startsWith(HEADER)) {
            throw new KitException(file + " was not written by the grader. Choose another folder with --results");
        }
        Files.deleteIfExists(file);
    }

    void add(String student, ScoreCard card) {
        String points = card.tasks().stream().map(task -> "," + task.score()).collect(Collectors.joining());
        addRow(student, card.score() + "," + card.most() + points, card.status(), card.notes());
    }

    /// The grader itself failed, so the scores are empty instead of zero.
    void addUngraded(String student, String reason) {
        addRow(student, ",".repeat(exercise.tasks().size() + 1), "not graded", List.of(reason));
    }

    private void addRow(String student, String scores, String status, List<String> notes) {
        rows.append(String.join(",", cell(student), scores, String.valueOf(seed), status, cell(String.join(" ", notes))))
                .append("\r\n");
    }

    static String cell(String text) {
        return "\"" + (CONVERTED.matcher(text).matches() ? "'" : "") + Report.printable(text).replace("\"", "\"\"") + "\"";
    }

    String text() {
        return rows.toString();
    }
}
