package readis.report;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import readis.report.ClassRun.Marks;
import readis.report.Table.Row;

/// A copy of the roster with the marks in one column, for the course platform to import.
///
/// @param file `upload/NAME` below the results, where NAME is the roster's own
/// @param fullMark the grader's maximum; 0 if it has not been stated
record Upload(Gradebook gradebook, int column, Path file, int fullMark, boolean scales) {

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
        Optional<String> objection = isUsed.test(column) ? Optional.of("tells who the students are")
                : Canvas.readOnlyRemark(gradebook.table(), column).map(remark -> "is marked " + remark);
        if (objection.isPresent()) {
            throw new IOException(Report.printable("the column '%s' %s. Give --column the assignment's heading"
                    .formatted(gradebook.heading(column), objection.get())));
        }
        return new Upload(gradebook, column, file, 0, false);
    }

    Upload outOf(int points, boolean scaled) throws IOException {
        if (scaled && Maximum.of(gradebook, column).filter(maximum -> maximum.points().signum() > 0).isEmpty()) {
            throw new IOException("--scale needs a maximum above 0 in the roster. Add a row with Points Possible in its "
                    + "first cell, and the maximum in the assignment's column");
        }
        return new Upload(gradebook, column, file, points, scaled);
    }

    Optional<String> warning() {
        return Maximum.of(gradebook, column).filter(_ -> fullMark > 0).flatMap(maximum -> maximum.warning(fullMark, scales));
    }

    private static int column(Gradebook gradebook, String wanted) throws IOException {
        Table table = gradebook.table();
        List<Integer> columns = Stream.<Predicate<String>>of(wanted::equals, wanted::equalsIgnoreCase,
                        heading -> Platform.all().anyMatch(platform -> platform.title(heading).equalsIgnoreCase(wanted)))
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

    static Optional<BigDecimal> number(String text) {
        return Optional.of(text.replace(',', '.')).filter(plain -> plain.matches("-?\\d*\\.?\\d+"))
                .map(plain -> new BigDecimal(plain).stripTrailingZeros());
    }

    /// Writes the file, and prints a line for each cell that held something other than its student's mark.
    void write(List<ClassList.Row> rows, Map<Student, Marks> graded, Consumer<String> out) throws IOException {
        Optional<Maximum> scale = Maximum.of(gradebook, column).filter(_ -> scales);
        Map<Long, String> changes = new HashMap<>();
        List<Marks> written = new ArrayList<>();
        for (ClassList.Row row : rows.stream().filter(any -> any.member().isPresent()).toList()) {
            String old = row.member().orElseThrow().cell(column);
            Optional<Marks> marks = row.work().map(graded::get).filter(Marks::exist);
            String mark = marks.map(Marks::score).map(score -> scale.map(maximum -> maximum.scale(score, fullMark))
                    .orElse(score.toString())).orElse("");
            boolean isBlank = isBlank(old);
            if (marks.isPresent() && (isBlank || number(old).isPresent())) {
                written.add(marks.get());
                if (old.isEmpty()) {
                    changes.put(row.member().orElseThrow().line(), mark);
                } else if (!number(old).equals(number(mark))) {
                    changes.put(row.member().orElseThrow().line(), mark);
                    out.accept("replaced %s: %s by %s".formatted(row.label(), old, mark));
                }
            } else if (!isBlank) {
                out.accept("kept %s: %s, because %s".formatted(row.label(), old,
                        marks.isEmpty() ? "there is no new mark" : "it is not a number. The mark would be " + mark));
            }
        }
        Files.createDirectories(file.getParent());
        Files.write(file, gradebook.file().with(gradebook.table().separator(), column, changes));
        out.accept("written: %s, with marks for %s of %s students in the column '%s'%s".formatted(file, written.size(),
                gradebook.table().rows().size(), gradebook.heading(column),
                written.isEmpty() || scales ? "" : ". The full mark is " + written.getFirst().maxScore()));
        warning().ifPresent(out);
    }

    private boolean isBlank(String cell) {
        return cell.isEmpty() || Platform.all().anyMatch(platform -> platform.meansNoMark(gradebook.heading(column), cell));
    }
}
