package readis.report.run;

import de.siegmar.fastcsv.reader.CsvRecord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import readis.report.CsvFile;
import readis.report.FileNames;
import readis.report.Folders;
import readis.report.OutputFiles;
import readis.report.Points;
import readis.report.Report;

/// The scores of a class as CSV (RFC 4180), with a row per student and a column per task or stage.
public final class GradeSheet {

    public static final String FILE = "grades.csv";

    static final String NOT_GRADED = "not graded";
    static final String SETTLED = "settled";
    static final String MISSING = "missing";

    /// The byte order mark makes Excel read the file as UTF-8.
    private static final String BOM = "\uFEFF";
    private static final List<String> FIRST_HEADINGS = List.of("student", "score", "max_score");
    /// What a spreadsheet would evaluate or convert even in quotes: formulas, numbers such as `007`, booleans and dates.
    private static final Pattern CONVERTED = Pattern.compile(
            "(?is)\\P{L}.*|true|false|(jan(uary)?|feb(ruary)?|mar(ch)?|apr(il)?|may|june?|july?|aug(ust)?|sep(t|tember)?"
                    + "|oct(ober)?|nov(ember)?|dec(ember)?)[-., \\d]+");

    /// One row, with its cells as text.
    ///
    /// @param numbers the score, the maximum, the points of each item, and the seed; all but the seed may be empty
    /// @param submission empty without a roster, as is `name`
    record Line(String id, List<String> numbers, String status, String notes, String name, String submission) {

        String encodedId() {
            return FileNames.encode(id);
        }

        /// What the grader gave. An instructor who adjusts the first number does not change that.
        Optional<Double> score() {
            return numbers.subList(2, numbers.size() - 1).stream().filter(points -> !points.isEmpty()).map(Double::valueOf)
                    .reduce((one, other) -> Points.sum(Stream.of(one, other)));
        }

        /// @param item counted from 0
        boolean hasPoints(int item) {
            return Upload.number(numbers.get(2 + item)).filter(points -> points.signum() > 0).isPresent();
        }

        String maxScore() {
            return numbers.get(1);
        }

        /// The line with the status of the student's latest doubt.
        ///
        /// @param showsMark whether the instructor's mark takes the place of the score, because there is no upload for it
        Line with(Doubt doubt, boolean showsMark) {
            if (!doubt.isSettled()) {
                return status.equals(SETTLED) ? new Line(id, numbers, NOT_GRADED, doubt.reason(), name, submission) : this;
            }
            boolean keepsScore = !doubt.isDecided() || doubt.keepsOutdatedScore();
            if (keepsScore && !status.equals(NOT_GRADED)) {
                return this;
            }
            List<String> shown = new ArrayList<>(numbers);
            if (doubt.mark().isPresent() || score().isEmpty()) {
                Collections.fill(shown.subList(0, shown.size() - 1), "");
                shown.set(0, doubt.mark().filter(_ -> showsMark).orElse(""));
            }
            return new Line(id, shown, SETTLED, "Settled %s. The doubt was: %s".formatted(
                    doubt.mark().map(mark -> "with the mark " + mark).orElse("without a new mark"), doubt.reason()),
                    name, submission);
        }
    }

    private final int items;
    private final long seed;
    private final boolean hasRoster;
    private final StringBuilder rows = new StringBuilder(BOM);

    /// @param hasRoster adds the columns `name` and `submission`
    GradeSheet(List<String> columns, long seed, boolean hasRoster) {
        items = columns.size();
        this.seed = seed;
        this.hasRoster = hasRoster;
        rows.append(String.join(",", headings(columns, hasRoster))).append("\r\n");
    }

    static List<String> headings(List<String> columns, boolean hasRoster) {
        return Stream.of(FIRST_HEADINGS, columns, List.of("seed", "status", "notes"),
                hasRoster ? List.of("name", "submission") : List.<String>of()).flatMap(List::stream).toList();
    }

    static List<String> headings(Path file) throws IOException {
        return records(file).stream().findFirst().map(CsvRecord::getFields).orElse(List.of());
    }

    static boolean hasScores(Path file) throws IOException {
        return Files.exists(file) && records(file).stream().skip(1)
                .anyMatch(record -> record.getFieldCount() > 1 && !record.getField(1).isEmpty());
    }

    /// A spreadsheet may have saved the sheet with another separator, and with empty rows. Any other file has no records.
    private static List<CsvRecord> records(Path file) throws IOException {
        CsvFile csv = new CsvFile(Files.readAllBytes(file));
        return CsvFile.SEPARATORS.stream().map(csv::records).filter(GradeSheet::startsWithHeadings).flatMap(List::stream)
                .filter(record -> !record.getFields().stream().allMatch(String::isBlank)).toList();
    }

    private static boolean startsWithHeadings(List<CsvRecord> records) {
        return !records.isEmpty()
                && records.getFirst().getFields().stream().limit(FIRST_HEADINGS.size()).toList().equals(FIRST_HEADINGS);
    }

    /// Reads back a sheet that has this many items.
    ///
    /// @throws IOException with a message for the instructor
    static List<Line> read(Path file, int items) throws IOException {
        List<CsvRecord> records = records(file);
        int status = FIRST_HEADINGS.size() + items + 1;
        String form = "[-.\\d]*,\\d*(,(\\d{1,6}(\\.\\d\\d?)?)?){%s},-?\\d+,[a-z ]+".formatted(items);
        List<Line> lines = new ArrayList<>();
        for (CsvRecord record : records.subList(1, records.size())) {
            List<String> cells = record.getFields();
            if (cells.size() != records.getFirst().getFieldCount()
                    || !String.join(",", withDecimalPoints(cells.subList(1, status + 1))).matches(form)) {
                throw new IOException("line %s of %s is not in the grader's format. Correct or delete the line"
                        .formatted(record.getStartingLineNumber(), file));
            }
            lines.add(new Line(text(cells, 0), withDecimalPoints(cells.subList(1, status)), cells.get(status),
                    text(cells, status + 1), text(cells, status + 2), text(cells, status + 3)));
        }
        return lines;
    }

    private static List<String> withDecimalPoints(List<String> cells) {
        return cells.stream().map(cell -> cell.replace(',', '.')).toList();
    }

    /// The inverse of [#cell].
    private static String text(List<String> cells, int column) {
        return column < cells.size() ? cells.get(column).replaceFirst("^'", "") : "";
    }

    /// @throws IOException if there is another file in the place of the sheet
    static void requireOwn(Path file) throws IOException {
        if (Files.exists(file) && records(file).isEmpty()) {
            throw Folders.notOwn(file);
        }
    }

    /// The numbers of a [Line]. Without `points`, the scores are empty.
    List<String> numbers(List<? extends Number> points, int maxScore) {
        double score = Points.sum(points.stream());
        Stream<String> scores = points.isEmpty() ? Collections.nCopies(items + 2, "").stream()
                : Stream.<Number>concat(Stream.of(score, maxScore), points.stream()).map(Points::text);
        return Stream.concat(scores, Stream.of(String.valueOf(seed))).toList();
    }

    /// A roster's ID that survives as a number is written as one, so that a gradebook or a lookup formula finds it.
    void add(Line line) {
        String id = hasRoster && line.id().matches("[1-9]\\d{0,10}") ? line.id() : cell(line.id());
        rows.append(String.join(",", id, String.join(",", line.numbers()), line.status(), cell(line.notes())));
        if (hasRoster) {
            rows.append(',').append(cell(line.name())).append(',').append(cell(line.submission()));
        }
        rows.append("\r\n");
    }

    static String cell(String text) {
        return "\"" + (CONVERTED.matcher(text).matches() ? "'" : "") + Report.printable(text).replace("\"", "\"\"") + "\"";
    }

    public void write(Path results) throws IOException {
        OutputFiles.write(results.resolve(FILE), rows);
    }
}
