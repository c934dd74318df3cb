package readis.report;

import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import readis.report.ExportName.Platform;
import readis.report.Table.Row;

/// The column of a [Gradebook] that holds the numbers in the names of one platform's submissions. Such a number may equal
/// a student ID or a score by chance, so the column is the platform's own, or one that the names confirm.
///
/// @param isTrusted whether a number suffices if its name is not in the roster
/// @param hasEveryStudent whether a number that is not in it is another person's, even if a student has the same name
record NumberColumn(String heading, Map<Label, Row> rows, boolean isTrusted, boolean hasEveryStudent) {

    /// What `unzip` makes of a name that is not ASCII: symbols, question marks, or escapes such as `#U0418`.
    private static final String GARBLED = "(?s).*([^\\p{L}\\p{M}\\p{ASCII}’]|[?_]|#U).*";

    /// @param named the labels, all from one platform and with a number, and the students that their names fit
    static Optional<NumberColumn> find(Gradebook gradebook, Platform platform, Map<Label, List<Row>> named) {
        return gradebook.table().columns().filter(gradebook.table()::isUnique)
                .flatMap(column -> of(gradebook, column, platform, named).stream())
                .max(Comparator.comparing(NumberColumn::isTrusted).thenComparing(NumberColumn::hasEveryStudent)
                        .thenComparingInt(column -> column.rows.size()));
    }

    private static Optional<NumberColumn> of(Gradebook gradebook, int column, Platform platform,
            Map<Label, List<Row>> named) {
        Map<String, List<Row>> all = gradebook.table().rows().stream().filter(row -> row.cell(column).matches("\\D*\\d+"))
                .collect(Collectors.groupingBy(row -> NameIndex.comparable(row.cell(column).replaceAll("\\D", ""))));
        // `A101` and `B101` have the same number, so it is neither's.
        Map<Label, Row> rows = new HashMap<>();
        named.keySet().forEach(label -> Optional.ofNullable(all.get(NameIndex.comparable(label.number())))
                .filter(same -> same.size() == 1).ifPresent(same -> rows.put(label, same.getFirst())));
        List<Label> known = named.keySet().stream().filter(label -> !named.get(label).isEmpty()).toList();
        long agreeing = rows.keySet().stream().filter(label -> named.get(label).contains(rows.get(label))).count();
        boolean fitsNames = 2 * agreeing >= known.size();
        // Short numbers agree by chance too often for one or two to confirm a column.
        boolean areLong = gradebook.isLikeIds(column) && named.keySet().stream().allMatch(one -> one.number().length() > 3);
        long witnesses = known.stream().filter(label -> rows.containsKey(label) && named.get(label).size() == 1).count();
        boolean hasAll = rows.size() == named.size();
        boolean isConfirmed = fitsNames && agreeing == known.stream().filter(rows::containsKey).count()
                && (hasAll || platform != Platform.BRIGHTSPACE)
                && (witnesses >= (areLong ? 1 : 3) || (areLong && hasAll && gradebook.nameColumns().isEmpty()));
        boolean isOwn = gradebook.hasNumbersOf(platform, column);
        boolean isTrusted = (platform == Platform.CANVAS && isOwn && gradebook.table().headings().contains("SIS Login ID"))
                || (fitsNames && !rows.isEmpty() && (platform != Platform.MOODLE || cannotBeTeams(gradebook, rows)));
        return Optional.of(new NumberColumn(gradebook.heading(column), rows, isTrusted,
                isTrusted && isOwn && platform != Platform.NONE)).filter(_ -> isOwn || isConfirmed);
    }

    /// Moodle numbers teams as it does students, so most names must resemble their students'. If the roster has no names,
    /// they must be unlike `Team Blue` and `Team Red`, and the numbers too many or too long to be in it by chance.
    private static boolean cannotBeTeams(Gradebook gradebook, Map<Label, Row> rows) {
        Table table = gradebook.table();
        List<String> names = rows.keySet().stream().map(Label::name).toList();
        boolean mayBeGarbledGroups = names.stream().allMatch(name -> name.matches(GARBLED))
                && table.columns().filter(table::isCalledGroup).anyMatch(column ->
                        table.cells(column).filter(cell -> shape(cell).contains("?")).distinct().count() >= names.size());
        boolean shareAWord = table.rows().size() > 1 && words(shape(names.getFirst())).stream()
                .anyMatch(word -> names.stream().allMatch(name -> words(name).contains(word)));
        boolean areLikePeople = !shareAWord && names.stream().allMatch(name -> shape(name).matches("\\D+[-. ]\\D+"));
        boolean isNoChance = 2 * rows.size() > table.rows().size()
                || rows.keySet().stream().allMatch(label -> label.number().length() > 2);
        long resembling = rows.keySet().stream().filter(label -> resembles(gradebook, label, rows.get(label))
                || (label.name().matches(GARBLED) && shape(label.name()).equals(shape(gradebook.name(rows.get(label))))))
                .count();
        return !mayBeGarbledGroups && (2 * resembling > rows.size()
                || (areLikePeople && isNoChance && table.rows().stream().map(gradebook::name).distinct().count() == 1));
    }

    /// A name may lack a middle name, follow a group's, or be just `Participant`. A garbled one could be anyone's.
    static boolean resembles(Gradebook gradebook, Label label, Row row) {
        String ids = gradebook.table().knownIdColumns().stream().map(row::cell).map(id -> id.replaceFirst("@.*", ""))
                .collect(Collectors.joining(" "));
        return row.cells().stream().filter(cell -> cell.matches(".*\\p{L}{2}.?" + label.number()))
                .anyMatch(cell -> Table.key(label.name()).endsWith(Table.key(cell.replaceAll("\\d", ""))))
                || !Collections.disjoint(words(label.name()), words(gradebook.name(row) + " " + ids));
    }

    /// What survives garbling: the words in ASCII, and the number of the others.
    private static String shape(String name) {
        return name.replaceAll("[^ ]*([^\\p{ASCII}]|[?_#])[^ ]*", "?");
    }

    private static List<String> words(String text) {
        return Stream.of(text.split("[-_.,\\s\\d]+")).map(Table::key).filter(word -> !word.isEmpty()).toList();
    }
}
