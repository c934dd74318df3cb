package readis.report;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.CsvRecord;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Assume;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.lifecycle.AfterTry;
import net.jqwik.api.lifecycle.BeforeTry;
import net.jqwik.api.statistics.Statistics;
import readis.report.ClassRun.Marks;
import readis.report.Course.Person;

/// The law of the upload, on random classes: every cell is the student's true mark or is unchanged, and every unchanged or
/// replaced cell is explained in the output.
class ClassProperties {

    private Path root;
    private final StringBuilder output = new StringBuilder();

    @BeforeTry
    void createFolder() throws IOException {
        root = Files.createTempDirectory("class");
        output.setLength(0);
    }

    @AfterTry
    void deleteFolder() throws IOException {
        try (Stream<Path> files = Files.walk(root)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }

    @Provide
    Arbitrary<Export> exports() {
        return Arbitraries.randomValue(random -> new Export(random.nextLong()))
                .filter(export -> export.files.keySet().stream().anyMatch(file -> !file.equals("index.html")));
    }

    @Property(tries = 400)
    void everyCellIsTheTrueMarkOrUnchangedAndExplained(@ForAll("exports") Export export, @ForAll boolean asksToScale)
            throws IOException {
        boolean scales = asksToScale && export.statesMaximum;
        export.write(root);
        boolean succeeds = run(export, root.resolve("roster.csv"), "first", scales, ClassProperties::grade);
        List<List<String>> upload = upload(export, "first");

        assertThat(upload).hasSameSizeAs(export.rows);
        int firstStudent = export.rows.size() - export.course.enrolled().size() - (export.platform.equals("Canvas") ? 1 : 0);
        for (int line = 0; line < upload.size(); line++) {
            List<String> expected = new ArrayList<>(export.rows.get(line));
            if (line >= firstStudent && line - firstStudent < export.course.enrolled().size()) {
                String cell = upload.get(line).get(export.markColumn);
                checkCell(export, export.course.enrolled().get(line - firstStudent), expected, cell, scales);
                expected.set(export.markColumn, cell);
            }
            assertThat(upload.get(line)).isEqualTo(expected);
        }
        assertThat(succeeds).as("exit status%n%s", output).isEqualTo(!says("unmatched ") && !says("The columns "));
        assertThat(output.toString().lines().filter(line -> line.startsWith("The roster's maximum is " + export.maximum)))
                .hasSize(export.statesMaximum && export.maximum != Course.FULL_MARK ? 2 : 0);
        Statistics.label("class").collect(export.obstacles.isEmpty() ? export.platform : "with obstacles");
        Statistics.label("class").coverage(coverage -> Stream.of("Canvas", "Moodle", "Blackboard", "Brightspace", "folders",
                "with obstacles").forEach(kind -> coverage.check(kind).count(count -> count > 3)));
    }

    private void checkCell(Export export, Person person, List<String> row, String cell, boolean scales) {
        String id = row.get(export.idColumn);
        String old = row.get(export.markColumn);
        Optional<Double> truth = person.work().map(work -> !scales ? work.score()
                : Math.round(100.0 * work.score() * export.maximum / Course.FULL_MARK) / 100.0);
        String description = "the cell of %s, '%s', where the truth is %s%n%s".formatted(id, cell, truth, output);
        boolean isTrue = truth.isPresent() && truth.equals(number(cell));
        if (!cell.equals(old)) {
            // These guesses can be wrong, so they must be listed.
            boolean isGuess = says("check " + id + ":") && Stream.of("no names", "a namesake who has left",
                    "teams that look like students").anyMatch(export.obstacles::contains);
            assertThat(isTrue || isGuess).as(description).isTrue();
            assertThat(cell).as(description).doesNotContain(export.hasDecimalComma ? "." : ",");
            assertThat(old.isEmpty() || (number(old).isPresent() && says("replaced " + id, " by " + cell)))
                    .as("explained: " + description).isTrue();
        } else if (!isTrue) {
            boolean isKept = says("kept " + id, old.replaceFirst("[.,]00$", "") + ", because");
            boolean isMissing = says("missing " + id, "");
            assertThat(old.isEmpty() ? isMissing : isKept).as("explained: " + description).isTrue();
            assertThat(truth.isPresent() && isMissing && export.obstacles.isEmpty()).as("lost: " + description).isFalse();
            assertThat(isMissing || number(old).isEmpty()).as(description).isTrue();
        }
    }

    @Property(tries = 30)
    void aSecondRunOnTheUploadChangesNothing(@ForAll("exports") Export export) throws IOException {
        export.write(root);
        run(export, root.resolve("roster.csv"), "first", export.statesMaximum, ClassProperties::grade);
        Path upload = root.resolve("first/upload/roster.csv");
        output.setLength(0);
        run(export, upload, "second", export.statesMaximum, ClassProperties::grade);
        assertThat(root.resolve("second/upload/roster.csv")).hasSameBinaryContentAs(upload);
        assertThat(output).doesNotContain("replaced");
    }

    @Property(tries = 30)
    void aBrokenSetUpLeavesNoUpload(@ForAll("exports") Export export) throws IOException {
        export.write(root);
        Assume.that(ClassFolder.students(root.resolve("class"), _ -> Map.of()).size() > 1);
        run(export, root.resolve("roster.csv"), "first", false, ClassProperties::grade);
        assertThat(run(export, root.resolve("roster.csv"), "first", false,
                (_, _) -> new Marks(List.of(0), Course.FULL_MARK, "compile error", List.of("javac is too old")))).isFalse();
        assertThat(root.resolve("first/upload/roster.csv")).doesNotExist();
        assertThat(output).contains("with: javac is too old");
    }

    private boolean run(Export export, Path roster, String name, boolean scales, ClassRun.Grader grader) throws IOException {
        Path results = root.resolve(name);
        ClassList list = ClassList.read(root.resolve("class"), _ -> Map.of(), Optional.of(roster),
                Optional.of(export.column), results).outOf(Course.FULL_MARK, scales);
        return new ClassRun(List.of("task"), 1, results, output::append).run(list, 1, grader);
    }

    /// The code is its own score.
    static Marks grade(Student student, Path card) throws IOException {
        int score = 0;
        try (SubmittedFiles files = SubmittedFiles.of(student)) {
            files.openZips(_ -> true);
            for (SubmittedFiles.Entry file : files.files()) {
                try (InputStream code = file.content().open()) {
                    score += file.name().endsWith(".java") ? Integer.parseInt(new String(code.readAllBytes(), UTF_8)) : 0;
                }
            }
        }
        return new Marks(List.of(score), Course.FULL_MARK, "graded", List.of());
    }

    private List<List<String>> upload(Export export, String name) throws IOException {
        String text = Files.readString(root.resolve(name).resolve("upload/roster.csv"), export.charset).substring(1);
        try (CsvReader<CsvRecord> reader = CsvReader.builder().fieldSeparator(export.separator).ofCsvRecord(text)) {
            return reader.stream().map(CsvRecord::getFields).toList();
        }
    }

    private static Optional<Double> number(String cell) {
        return Optional.of(cell.replace(',', '.')).filter(text -> text.matches("[\\d.]+")).map(Double::valueOf);
    }

    private boolean says(String start) {
        return output.toString().lines().anyMatch(line -> line.startsWith(start));
    }

    /// Whether a line begins with these words, and has `part`.
    private boolean says(String start, String part) {
        return output.toString().lines().anyMatch(line -> (line.startsWith(start + " ") || line.startsWith(start + ":"))
                && line.contains(part));
    }
}
