package readis.report;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import readis.report.ExportName.Platform;
import readis.report.Table.Row;

/// Looks up the name of a submission in a [Gradebook]: among the IDs, the students' names, and then the other cells.
final class NameIndex {

    private final Gradebook gradebook;
    private final Map<String, List<Row>> knownIds;
    private final Map<String, List<Row>> otherIds;
    private final Map<String, List<Row>> names;
    private final List<Column> otherColumns;

    /// A column that is neither known to hold IDs nor the whole name.
    ///
    /// @param isGroup whether rows with the same value are a team, rather than students with the same name
    record Column(String heading, int number, boolean isGroup, Map<String, List<Row>> rows) {

        /// A platform drops punctuation from file names, so `Team 1.1` and `Team 11` may be the same to it.
        List<Row> find(Label label) {
            for (String name : label.names()) {
                List<Row> similar = rows.getOrDefault(Table.key(name), List.of());
                List<Row> exact = similar.stream().filter(row -> row.cell(number).equalsIgnoreCase(name)).toList();
                if (!similar.isEmpty()) {
                    return exact.isEmpty() || label.platform() == Platform.CANVAS ? similar : exact;
                }
            }
            return List.of();
        }

        boolean isOneTeam(List<Row> found) {
            return isGroup && found.stream().map(row -> row.cell(number).toLowerCase(Locale.ROOT)).distinct().count() == 1;
        }
    }

    NameIndex(Gradebook gradebook) {
        this.gradebook = gradebook;
        Table table = gradebook.table();
        List<Integer> known = table.knownIdColumns();
        knownIds = ids(known);
        otherIds = ids(Gradebook.columnsLikeIds(table).toList());
        names = index(row -> spellings(gradebook.name(row)));
        otherColumns = table.columns().map(column -> new Column(gradebook.heading(column), column,
                !known.contains(column) && !gradebook.nameColumns().contains(column),
                index(row -> Stream.of(Table.key(row.cell(column).replaceFirst("@\\S+\\.\\w+$", "")))))).toList();
    }

    /// The students that have this ID or name. More than one means that it is ambiguous.
    List<Row> students(Label label) {
        return label.names().stream().flatMap(name -> {
            String id = comparable(name);
            return switch (label.platform()) {
                case NONE -> Stream.of(find(knownIds, id), find(names, Table.key(name)), find(otherIds, id));
                case BLACKBOARD -> Stream.of(find(knownIds, id), find(otherIds, id));
                case CANVAS, MOODLE, BRIGHTSPACE -> Stream.of(find(names, Table.key(name)));
            };
        }).filter(found -> !found.isEmpty()).findFirst().orElse(List.of());
    }

    boolean isInAnyCell(Label label) {
        return !students(label).isEmpty() || otherColumns.stream().anyMatch(column -> !column.find(label).isEmpty());
    }

    /// The column in which the most of the labels are found that [#students] does not find, such as that of the groups.
    ///
    /// One folder called `late` or after a tutor must not give its mark to all rows with that word. So the column must
    /// explain most labels, unless a platform wrote them and the rows that they lead to have no work of their own.
    Optional<Column> columnOfTheRest(List<Label> labels) {
        List<Label> rest = labels.stream().filter(label -> students(label).isEmpty()).toList();
        Set<Row> withOwnWork = new HashSet<>(labels.stream().flatMap(label -> students(label).stream()).toList());
        Function<Column, List<Label>> found =
                column -> rest.stream().filter(label -> !column.find(label).isEmpty()).toList();
        return otherColumns.stream().max(Comparator.comparingInt(column -> found.apply(column).size())).filter(column -> {
            List<Label> hits = found.apply(column);
            return !hits.isEmpty() && (hits.size() > labels.size() - rest.size() || (column.isGroup() && hits.stream()
                    .allMatch(label -> label.platform() != Platform.NONE
                            && Collections.disjoint(withOwnWork, column.find(label)))));
        });
    }

    private Map<String, List<Row>> ids(List<Integer> columns) {
        return index(row -> columns.stream().map(row::cell).flatMap(id -> Stream.of(id, id.replaceFirst("@.*", "")))
                .map(NameIndex::comparable));
    }

    /// Brightspace puts `#` before an ID, spreadsheets drop leading zeros, and a folder's name cannot have a slash.
    static String comparable(String id) {
        return id.toLowerCase(Locale.ROOT).replaceFirst("^#", "").replaceFirst("^0+(?=\\d+$)", "").replace('/', '_');
    }

    /// "Ada Lovelace" is also written "Lovelace, Ada" and "lovelaceada".
    private static Stream<String> spellings(String name) {
        List<String> words = new ArrayList<>(List.of(name.split("[ ,]+", -1)));
        List<String> spellings = new ArrayList<>();
        for (int i = 0; i < words.size(); i++) {
            Collections.rotate(words, 1);
            spellings.add(Table.key(String.join("", words)));
        }
        return spellings.stream();
    }

    private Map<String, List<Row>> index(Function<Row, Stream<String>> keys) {
        Map<String, List<Row>> index = new HashMap<>();
        for (Row row : gradebook.table().rows()) {
            keys.apply(row).filter(key -> !key.isEmpty()).distinct()
                    .forEach(key -> index.computeIfAbsent(key, _ -> new ArrayList<>()).add(row));
        }
        return index;
    }

    private static List<Row> find(Map<String, List<Row>> index, String key) {
        return index.getOrDefault(key, List.of());
    }
}
