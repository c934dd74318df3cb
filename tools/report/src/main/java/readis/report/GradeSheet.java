package readis.report;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import readis.report.ClassList.Row;
import readis.report.ClassRun.Marks;

/// The scores of a class as CSV (RFC 4180), with a row per student and a column per task or stage.
public final class GradeSheet {

    public static final String FILE = "grades.csv";

    static final String NOT_GRADED = "not graded";

    /// The byte order mark makes Excel read the file as UTF-8.
    private static final String BOM = "\uFEFF";
    private static final String HEADER = "student,score,max_score,";
    /// What a spreadsheet would evaluate or convert even in quotes: formulas, numbers such as `007`, booleans and dates.
    private static final Pattern CONVERTED = Pattern.compile(
            "(?is)\\P{L}.*|true|false|(jan(uary)?|feb(ruary)?|mar(ch)?|apr(il)?|may|june?|july?|aug(ust)?|sep(t|tember)?"
                    + "|oct(ober)?|nov(ember)?|dec(ember)?)[-., \\d]+");

    private final int items;
    private final long seed;
    private final boolean hasRoster;
    private final StringBuilder rows = new StringBuilder(BOM + HEADER);

    /// @param columns the heading of each item's column, such as `task_1`
    /// @deprecated [ClassRun] writes the sheet.
    @Deprecated
    @SuppressWarnings("InlineMeSuggester")
    public GradeSheet(List<String> columns, long seed) {
        this(columns, seed, false);
    }

    /// @param hasRoster adds the columns `name` and `submission`
    GradeSheet(List<String> columns, long seed, boolean hasRoster) {
        items = columns.size();
        this.seed = seed;
        this.hasRoster = hasRoster;
        columns.forEach(column -> rows.append(column).append(','));
        rows.append("seed,status,notes").append(hasRoster ? ",name,submission" : "").append("\r\n");
    }

    /// Deletes the sheet of an earlier run, but not another file of that name.
    public static void delete(Path results) throws IOException {
        Path file = results.resolve(FILE);
        if (Files.exists(file)
                && !new String(Files.readAllBytes(file), StandardCharsets.UTF_8).replace(BOM, "").startsWith(HEADER)) {
            throw new IOException(file + " was not written by the grader. Choose another folder with --results");
        }
        Files.deleteIfExists(file);
    }

    /// Adds a student's row, with one number of `points` per column.
    ///
    /// @deprecated [ClassRun] writes the sheet.
    @Deprecated
    public void add(String student, List<Integer> points, int maxScore, String status, List<String> notes) {
        add(row(student), new Marks(points, maxScore, status, notes));
    }

    /// The grader itself failed, so the scores are empty instead of zero.
    ///
    /// @deprecated [ClassRun] writes the sheet.
    @Deprecated
    public void addUngraded(String student, String reason) {
        add(row(student), Marks.none(NOT_GRADED, List.of(reason)));
    }

    private static Row row(String student) {
        return Row.of(FileNames.encode(student), Optional.empty(), Optional.empty());
    }

    /// A roster's ID that survives as a number is written as one, so that a gradebook or a lookup formula finds it.
    void add(Row row, Marks marks) {
        String id = hasRoster && row.id().matches("[1-9]\\d{0,10}") ? row.id() : cell(row.id());
        String scores = !marks.exist() ? ",".repeat(items + 1) : marks.score() + "," + marks.maxScore()
                + marks.points().stream().map(number -> "," + number).collect(Collectors.joining());
        String notes = Stream.concat(row.problem().stream(), marks.notes().stream()).collect(Collectors.joining(" "));
        rows.append(String.join(",", id, scores, String.valueOf(seed), marks.status(), cell(notes)));
        if (hasRoster) {
            rows.append(',').append(cell(row.name())).append(',').append(cell(row.work().map(Student::name).orElse("")));
        }
        rows.append("\r\n");
    }

    static String cell(String text) {
        return "\"" + (CONVERTED.matcher(text).matches() ? "'" : "") + Report.printable(text).replace("\"", "\"\"") + "\"";
    }

    public void write(Path results) throws IOException {
        Files.writeString(results.resolve(FILE), rows);
    }
}
