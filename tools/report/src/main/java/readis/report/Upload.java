package readis.report;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import readis.report.ClassRun.Marks;

/// A copy of the roster with the marks in one column, for the course platform to import.
///
/// @param file `upload/NAME` below the results, where NAME is the roster's own
record Upload(Gradebook gradebook, int column, Path file) {

    /// What Canvas and Brightspace append to an assignment's title in a heading.
    private static final String AFTER_TITLE = " \\(\\d+\\)$| Points Grade( <.*>)?$";

    /// Checks the column before anyone is graded, and deletes the upload of an earlier run.
    ///
    /// @param isUsed whether a column tells who a student is
    /// @throws IOException with a message for the instructor
    static Upload prepare(Path roster, Gradebook gradebook, String heading, Predicate<Integer> isUsed, Path results)
            throws IOException {
        Path file = results.resolve("upload").resolve(roster.getFileName());
        if (Files.exists(file) && Files.isSameFile(file, roster)) {
            throw new IOException("the marks would overwrite the roster %s. Choose another folder with --results"
                    .formatted(roster));
        }
        Files.deleteIfExists(file);
        int column = column(gradebook, heading.strip());
        if (isUsed.test(column)) {
            throw new IOException("the column '%s' tells who the students are. Give --column the assignment's heading"
                    .formatted(Report.printable(gradebook.heading(column))));
        }
        return new Upload(gradebook, column, file);
    }

    private static int column(Gradebook gradebook, String wanted) throws IOException {
        Table table = gradebook.table();
        List<Integer> columns = Stream.<Predicate<String>>of(wanted::equals, wanted::equalsIgnoreCase,
                        heading -> heading.replaceFirst(AFTER_TITLE, "").equalsIgnoreCase(wanted))
                .map(fits -> table.columns().filter(column -> fits.test(gradebook.heading(column))).toList())
                .filter(found -> !found.isEmpty() && !wanted.isEmpty()).findFirst().orElse(List.of());
        if (columns.size() == 1) {
            return columns.getFirst();
        }
        String headings = (columns.isEmpty() ? table.columns() : columns.stream())
                .map(column -> "'" + gradebook.heading(column) + "'").collect(Collectors.joining(", "));
        throw new IOException(Report.printable(columns.isEmpty()
                ? "the roster has no column '%s'. Add it, or give --column one of these: %s".formatted(wanted, headings)
                : "several columns of the roster fit '%s': %s. Give --column a heading that only one has"
                        .formatted(wanted, headings)));
    }

    /// Writes the file, and returns what to print about it.
    String write(Map<ClassList.Row, Marks> graded) throws IOException {
        Map<Long, Integer> scores = new HashMap<>();
        graded.forEach((row, marks) -> row.line().ifPresent(line -> scores.put(line, marks.score())));
        Files.createDirectories(file.getParent());
        Files.write(file, gradebook.file().with(gradebook.table().separator(), column, scores));
        return "written: %s, with marks for %s of %s students in the column '%s'%s".formatted(file, scores.size(),
                gradebook.table().rows().size(), gradebook.heading(column),
                graded.values().stream().findAny().map(marks -> ". The full mark is " + marks.maxScore()).orElse(""));
    }
}
