package readis.report.run;

import de.siegmar.fastcsv.reader.CsvRecord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import readis.report.CsvFile;
import readis.report.FileNames;
import readis.report.Folders;
import readis.report.OutputFiles;
import readis.report.Points;
import readis.report.Report;
import readis.report.Student;
import readis.report.platform.ClassRow;
import readis.report.run.ClassRun.Marks;

/// The scores of a class as CSV (RFC 4180), with a row per student and a column per task or stage.
public final class GradeSheet {

    public static final String FILE = "grades.csv";

    /// The byte order mark makes Excel read the file as UTF-8.
    private static final String BOM = "\uFEFF";
    private static final List<String> FIRST_HEADINGS = List.of("student", "score", "max_score");
    /// What a spreadsheet would evaluate or convert even in quotes: formulas, numbers such as `007`, booleans and dates.
    private static final Pattern CONVERTED = Pattern.compile(
            "(?is)\\P{L}.*|true|false|(jan(uary)?|feb(ruary)?|mar(ch)?|apr(il)?|may|june?|july?|aug(ust)?|sep(t|tember)?"
                    + "|oct(ober)?|nov(ember)?|dec(ember)?)[-., \\d]+");

    /// The column `notes`.
    ///
    /// @param uncompiledTasks the hidden tasks whose test, according to the text, has not compiled with the student's code
    record Notes(String text, Set<String> uncompiledTasks) {

        static Notes of(String text) {
            return new Notes(text, TaskNotes.uncompiledTasks(text));
        }
    }

    /// One row.
    ///
    /// @param numbers the score, the maximum, the points of each item, and the seed; all but the seed may be empty
    /// @param submission empty without a roster, as is `name`
    record Line(String id, List<String> numbers, Status status, Notes notes, String name, String submission) {

        /// What a line shows about the test of a hidden task.
        enum Compilation {
            COMPILED,
            FAILED,
            /// For example, because the student's own code does not compile.
            UNKNOWN
        }

        /// The line of a new result. Without points, its scores are empty.
        static Line of(ClassRow row, Marks marks, int items, long seed) {
            List<String> numbers = new ArrayList<>();
            if (marks.exist()) {
                numbers.add(Points.text(marks.score()));
                numbers.add(Points.text(marks.maxScore()));
                marks.points().forEach(points -> numbers.add(Points.text(points)));
            } else {
                numbers.addAll(Collections.nCopies(items + 2, ""));
            }
            numbers.add(String.valueOf(seed));
            List<String> notes = new ArrayList<>(marks.notes());
            row.problem().ifPresent(notes::addFirst);
            return new Line(row.id(), numbers, Status.of(marks.status()), Notes.of(String.join(" ", notes)), row.name(),
                    row.work().map(Student::name).orElse(""));
        }

        String encodedId() {
            return FileNames.encode(id);
        }

        /// What the grader gave. An instructor who adjusts the first number does not change that.
        Optional<Double> score() {
            return numbers.subList(2, numbers.size() - 1).stream().filter(points -> !points.isEmpty()).map(Double::valueOf)
                    .reduce((one, other) -> Points.sum(Stream.of(one, other)));
        }

        String maxScore() {
            return numbers.get(1);
        }

        String seed() {
            return numbers.getLast();
        }

        /// Without a roster, the ID is the submission's name.
        String submissionOrId() {
            return submission.isEmpty() ? id : submission;
        }

        boolean isUnmatched() {
            return ClassRow.isUnmatchedId(id);
        }

        boolean isNotGraded() {
            return status.kind() == Status.Kind.NOT_GRADED;
        }

        /// @param item the task's position among the items, counted from 0
        Compilation compilation(String task, int item) {
            boolean hasPoints = Upload.number(numbers.get(2 + item)).filter(points -> points.signum() > 0).isPresent();
            if (hasPoints) {
                return Compilation.COMPILED;
            }
            if (notes.uncompiledTasks().contains(task)) {
                return Compilation.FAILED;
            }
            return status.kind() == Status.Kind.TESTED ? Compilation.COMPILED : Compilation.UNKNOWN;
        }

        /// The line with the status of the student's latest doubt.
        ///
        /// @param showsMark whether the instructor's mark takes the place of the score, because there is no upload for it
        Line with(Doubt doubt, boolean showsMark) {
            return switch (doubt.state()) {
                case Doubt.Open _ -> status.kind() == Status.Kind.SETTLED ? reopened(doubt) : this;
                case Doubt.Resolved _ -> isNotGraded() ? settledWithoutMark(doubt) : this;
                case Doubt.Kept _ -> isNotGraded() || !doubt.isOutdated() ? settledWithoutMark(doubt) : this;
                case Doubt.Marked(String mark, String _) ->
                        settled(withOnly(showsMark ? mark : ""), "with the mark " + mark, doubt);
            };
        }

        private Line reopened(Doubt doubt) {
            return new Line(id, numbers, Status.NOT_GRADED, Notes.of(doubt.reason().text()), name, submission);
        }

        /// A score stays, but the mark of an earlier decision does not.
        private Line settledWithoutMark(Doubt doubt) {
            return settled(score().isPresent() ? numbers : withOnly(""), "without a new mark", doubt);
        }

        private Line settled(List<String> shown, String how, Doubt doubt) {
            Notes why = Notes.of("Settled %s. The doubt was: %s".formatted(how, doubt.reason().text()));
            return new Line(id, shown, Status.SETTLED, why, name, submission);
        }

        /// The numbers with this in the column `score`, and nothing else but the seed.
        private List<String> withOnly(String score) {
            List<String> shown = new ArrayList<>(Collections.nCopies(numbers.size() - 1, ""));
            shown.set(0, score);
            shown.add(seed());
            return shown;
        }
    }

    private final boolean hasRoster;
    private final StringBuilder rows = new StringBuilder(BOM);

    /// @param hasRoster adds the columns `name` and `submission`
    GradeSheet(List<String> columns, boolean hasRoster) {
        this.hasRoster = hasRoster;
        rows.append(String.join(",", headings(columns, hasRoster))).append("\r\n");
    }

    static List<String> headings(List<String> columns, boolean hasRoster) {
        List<String> headings = new ArrayList<>(FIRST_HEADINGS);
        headings.addAll(columns);
        headings.addAll(List.of("seed", "status", "notes"));
        if (hasRoster) {
            headings.addAll(List.of("name", "submission"));
        }
        return headings;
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
            lines.add(new Line(text(cells, 0), withDecimalPoints(cells.subList(1, status)), Status.of(cells.get(status)),
                    Notes.of(text(cells, status + 1)), text(cells, status + 2), text(cells, status + 3)));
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

    /// A roster's ID that survives as a number is written as one, so that a gradebook or a lookup formula finds it.
    void add(Line line) {
        String id = hasRoster && line.id().matches("[1-9]\\d{0,10}") ? line.id() : cell(line.id());
        rows.append(String.join(",", id, String.join(",", line.numbers()), line.status().text(), cell(line.notes().text())));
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
