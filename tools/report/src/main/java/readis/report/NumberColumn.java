package readis.report;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import readis.report.ExportName.Platform;
import readis.report.Table.Row;

/// The column of a [Gradebook] that holds the numbers in the submissions' names.
///
/// A platform's numbers are unrelated to student IDs and scores, but may equal one by chance. So a column counts only if
/// it is the one that the platform exports them in, or if the students' names confirm it.
final class NumberColumn {

    private final Gradebook gradebook;
    private final int column;
    private final List<Label> labels;
    private final Platform platform;
    private final boolean isLikeIds;
    private final boolean isExpected;
    private final boolean isReliable;
    private final Map<String, List<Row>> rows;
    private int found;
    private int named;
    private int agreeing;
    private int disagreeing;
    private int familiar;

    private NumberColumn(Gradebook gradebook, int column, boolean isLikeIds, Map<Label, List<Row>> byName) {
        this.gradebook = gradebook;
        this.column = column;
        this.isLikeIds = isLikeIds;
        labels = List.copyOf(byName.keySet());
        platform = labels.getFirst().platform();
        String heading = Table.key(heading());
        isExpected = switch (platform) {
            case CANVAS -> heading.equals("id") && gradebook.table().mostly(column, "\\d+");
            case MOODLE -> heading.equals("identifier") || (column == 0 && gradebook.table().isWorksheet());
            case NONE -> isLikeIds;
            case BLACKBOARD, BRIGHTSPACE -> false;
        };
        rows = gradebook.table().rows().stream().filter(row -> row.cell(column).matches("\\D*\\d+"))
                .collect(Collectors.groupingBy(row -> NameIndex.comparable(row.cell(column).replaceAll("\\D", ""))));
        byName.forEach((label, names) -> {
            named += names.size() == 1 ? 1 : 0;
            find(label).ifPresent(row -> {
                found++;
                agreeing += names.equals(List.of(row)) ? 1 : 0;
                disagreeing += names.isEmpty() || names.contains(row) ? 0 : 1;
                familiar += names.contains(row) || resembles(label, row) ? 1 : 0;
            });
        });
        // Moodle numbers teams as it does students. If the roster lacks the teams, only the names show which they are.
        isReliable = agreeing >= disagreeing && (platform != Platform.MOODLE || 2 * familiar > found || mustBeStudents());
    }

    /// @param labels all from one platform, and with a number
    static Optional<NumberColumn> of(Gradebook gradebook, List<Label> labels, Function<Label, List<Row>> byName) {
        Table table = gradebook.table();
        List<Integer> ids = Stream.concat(table.knownIdColumns().stream(), Gradebook.columnsLikeIds(table)).toList();
        Map<Label, List<Row>> names = labels.stream().distinct().collect(Collectors.toMap(label -> label, byName));
        return table.columns().filter(table::isUnique)
                .map(column -> new NumberColumn(gradebook, column, ids.contains(column), names)).filter(NumberColumn::counts)
                .max(Comparator.comparingInt((NumberColumn column) -> column.agreeing - column.disagreeing)
                        .thenComparing(column -> column.isExpected).thenComparingInt(column -> column.found));
    }

    /// Short numbers agree by chance too often for one or two to confirm a column.
    private boolean counts() {
        boolean isTelling = isLikeIds && labels.stream().allMatch(label -> label.number().length() > 3);
        boolean isOnlyClue = isTelling && gradebook.nameColumns().isEmpty() && platform != Platform.MOODLE
                && found == labels.size();
        return isExpected ? found > 0 : isOnlyClue || (agreeing >= (isTelling ? 1 : 3) && 2 * agreeing >= named);
    }

    /// Whether a number suffices if its name is not in the roster.
    boolean isReliable() {
        return isReliable;
    }

    /// Whether a number that is not in the column is another person's, even if a student has the same name.
    boolean isExhaustive() {
        return platform != Platform.NONE && isExpected && isReliable;
    }

    /// A name may lack a middle name, follow a group's, or be just `Participant`.
    private boolean resembles(Label label, Row row) {
        String ids = gradebook.table().knownIdColumns().stream().map(row::cell).map(id -> id.replaceFirst("@.*", ""))
                .collect(Collectors.joining(" "));
        String title = Table.key(row.cell(column).replaceAll("\\d", ""));
        return (title.length() > 1 && Table.key(label.name()).endsWith(title))
                || !Collections.disjoint(words(label.name()), words(gradebook.name(row) + " " + ids));
    }

    /// For a roster without names: there are too many submissions for teams, and their names are not like `Team Blue`.
    private boolean mustBeStudents() {
        List<Row> all = gradebook.table().rows();
        return 2 * found > all.size() && all.stream().map(gradebook::name).allMatch(gradebook.name(all.getFirst())::equals)
                && labels.stream().allMatch(label -> words(label.name()).size() > 1)
                && (all.size() == 1 || words(labels.getFirst().name()).stream()
                        .noneMatch(word -> labels.stream().allMatch(label -> words(label.name()).contains(word))));
    }

    private static List<String> words(String text) {
        return Stream.of(text.split("[-_.,\\s\\d]+")).map(Table::key).filter(word -> !word.isEmpty()).toList();
    }

    String heading() {
        return gradebook.heading(column);
    }

    /// `A101` and `B101` have the same number, so it is neither's.
    Optional<Row> find(Label label) {
        return Optional.ofNullable(rows.get(NameIndex.comparable(label.number()))).filter(same -> same.size() == 1)
                .map(List::getFirst);
    }
}
