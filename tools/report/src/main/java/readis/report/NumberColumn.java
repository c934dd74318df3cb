package readis.report;

import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import readis.report.ExportName.Platform;
import readis.report.Table.Row;

/// The column of a [Gradebook] that holds the numbers in the submissions' names.
///
/// A platform's numbers are unrelated to student IDs and scores, but may equal one by chance. So a column counts only if
/// it is the one that the platform exports them in, or if the students' names confirm it.
final class NumberColumn {

    /// `Participant 1042` in any language, as in Moodle's grading worksheet, but not `user1042` or `S1042`.
    private static final String PARTICIPANT = "[\\p{L}&&\\P{Ll}][^\\p{Lu}\\d]\\D*\\d+";

    private final Gradebook gradebook;
    private final int column;
    private final Platform platform;
    private final List<Label> labels;
    private final Map<String, Row> rows = new HashMap<>();
    private int found;
    private int named;
    private int agreeing;
    private int disagreeing;

    private NumberColumn(Gradebook gradebook, int column, List<Label> labels, Function<Label, List<Row>> byName) {
        this.gradebook = gradebook;
        this.column = column;
        this.labels = labels;
        platform = labels.getFirst().platform();
        gradebook.table().rows().stream().filter(row -> row.cell(column).matches("\\D*\\d+"))
                .forEach(row -> rows.put(NameIndex.comparable(row.cell(column).replaceAll("\\D", "")), row));
        for (Label label : labels) {
            List<Row> names = byName.apply(label);
            named += names.size() == 1 ? 1 : 0;
            find(label).ifPresent(row -> {
                found++;
                agreeing += names.equals(List.of(row)) ? 1 : 0;
                disagreeing += names.isEmpty() || names.contains(row) ? 0 : 1;
            });
        }
    }

    /// @param labels all from one platform, and with a number
    static Optional<NumberColumn> of(Gradebook gradebook, List<Label> labels, Function<Label, List<Row>> byName) {
        return gradebook.table().columns().filter(gradebook.table()::isUnique)
                .map(column -> new NumberColumn(gradebook, column, labels, byName)).filter(NumberColumn::counts)
                .max(Comparator.comparingInt((NumberColumn column) -> column.agreeing - column.disagreeing)
                        .thenComparing(NumberColumn::isExpected).thenComparingInt(column -> column.found));
    }

    private boolean counts() {
        if (isExpected()) {
            return found > 0 && (platform != Platform.MOODLE || disagreeing > 0 || numbersStudents());
        }
        boolean isOnlyClue = gradebook.nameColumns().isEmpty() && platform != Platform.MOODLE && found == labels.size()
                && Gradebook.columnsLikeIds(gradebook.table()).anyMatch(other -> other == column);
        return isOnlyClue || (agreeing > 0 && 2 * agreeing >= named);
    }

    private boolean isExpected() {
        Table table = gradebook.table();
        String heading = Table.key(gradebook.heading(column));
        return switch (platform) {
            case CANVAS -> heading.equals("id");
            case MOODLE -> heading.equals("identifier") || (table.mostly(column, PARTICIPANT)
                    && table.cells(column).map(cell -> cell.replaceAll("\\d", "")).distinct().count() == 1);
            case NONE -> table.knownIdColumns().contains(column);
            case BLACKBOARD, BRIGHTSPACE -> false;
        };
    }

    /// Moodle numbers teams as it does students. If the roster lacks the teams, only the unfamiliar names show it.
    private boolean numbersStudents() {
        boolean hasNames = gradebook.table().rows().stream().map(gradebook::name).distinct().count() > 1;
        long familiar = labels.stream().filter(label -> find(label).filter(row -> !Collections.disjoint(words(label.name()),
                words(gradebook.name(row) + " " + row.cell(column)))).isPresent()).count();
        return !hasNames || 2 * familiar >= found;
    }

    private static List<String> words(String text) {
        return Stream.of(text.split("[-/,\\s\\d]+")).map(Table::key).filter(word -> !word.isEmpty()).toList();
    }

    String heading() {
        return gradebook.heading(column);
    }

    Optional<Row> find(Label label) {
        return Optional.ofNullable(rows.get(NameIndex.comparable(label.number())));
    }

    /// Whether a number that is not in the column is another person's, even if a student has the same name.
    boolean isExhaustive() {
        return platform != Platform.NONE && isExpected() && agreeing >= disagreeing;
    }
}
