package readis.report;

import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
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
    private final Map<String, List<Row>> usernames;
    private final List<Column> columns;

    /// A column, with its rows by the [key][Table#key] of their cell.
    record Column(int number, Map<String, List<Row>> rows) {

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
    }

    NameIndex(Gradebook gradebook) {
        this.gradebook = gradebook;
        Table table = gradebook.table();
        knownIds = ids(table.knownIdColumns());
        otherIds = ids(Gradebook.columnsLikeIds(table).toList());
        names = index(row -> spellings(gradebook.name(row)));
        usernames = index(row -> table.knownIdColumns().stream()
                .map(column -> Table.key(row.cell(column).replaceFirst("@.*", ""))));
        columns = table.columns().map(this::column).toList();
    }

    /// Team 3 is `3` in a column `Team`. Under another heading, that is a score.
    private Column column(int column) {
        boolean isGroup = gradebook.table().isCalledGroup(column);
        return new Column(column, index(row -> {
            String cell = row.cell(column);
            boolean isNumber = Gradebook.SCORE.matcher(cell).matches();
            return cell.isEmpty() || (isNumber && !isGroup) ? Stream.empty()
                    : Stream.of(cell.replaceFirst("@\\S+\\.\\w+$", ""), isNumber ? gradebook.heading(column) + cell : "")
                            .map(Table::key);
        }));
    }

    /// The students that have this ID or name. More than one means that it is ambiguous.
    List<Row> students(Label label) {
        return label.names().stream().flatMap(name -> {
            String id = comparable(name);
            return switch (label.platform()) {
                case NONE -> Stream.of(find(knownIds, id), find(names, Table.key(name)), find(otherIds, id));
                case BLACKBOARD -> Stream.of(find(knownIds, id), find(otherIds, id));
                case CANVAS, MOODLE -> Stream.of(find(names, Table.key(name)));
                case BRIGHTSPACE -> Stream.of(names.isEmpty() ? byUsername(name) : find(names, Table.key(name)));
            };
        }).filter(found -> !found.isEmpty()).findFirst().orElse(List.of());
    }

    /// Brightspace's folders have only names, and its roster may have none. Ida Voss is then `ivoss` or `ida.voss`, but
    /// ambiguous if another username could be hers too, such as `ivoss2`, `imvoss`, `voss2` or `idav`.
    private List<Row> byUsername(String name) {
        List<String> words = Stream.of(name.split(" ")).map(Table::key).toList();
        if (words.size() < 2 || words.contains("")) {
            return List.of();
        }
        String initial = words.getFirst().substring(0, 1);
        String shortened = words.getFirst() + words.getLast().charAt(0);
        List<String> similar = usernames.keySet().stream()
                .filter(username -> (username.startsWith(initial) && username.contains(words.getLast()))
                        || username.startsWith(words.getLast()) || username.startsWith(shortened)).toList();
        return !similar.contains(initial + words.getLast()) && !similar.contains(String.join("", words)) ? List.of()
                : similar.stream().flatMap(username -> usernames.get(username).stream()).distinct().toList();
    }

    boolean isInAnyCell(Label label) {
        return !students(label).isEmpty() || columns.stream().anyMatch(column -> !column.find(label).isEmpty());
    }

    /// The column that has the most of the labels that are not just a student, such as that of the groups. There is none
    /// if two columns are as good and lead to different rows.
    ///
    /// One submission by a tutor must not give its mark to all rows that name the tutor. So the column must explain most
    /// labels, unless its heading says that it has the groups, or Canvas's numbers confirm it.
    Optional<Column> columnOfTheRest(List<Label> labels) {
        List<Label> rest = labels.stream().filter(label -> students(label).isEmpty() || label.names().size() > 1).toList();
        TreeMap<Integer, List<Column>> ranked = new TreeMap<>();
        for (Column column : columns) {
            List<Label> hits = rest.stream()
                    .filter(label -> !column.find(label).isEmpty() && !column.find(label).equals(students(label))).toList();
            boolean isGroup = gradebook.table().isCalledGroup(column.number());
            boolean isConfirmed = hits.stream().allMatch(label -> label.platform() == Platform.CANVAS
                    && column.find(label).stream().anyMatch(row -> row.cells().contains(label.number())));
            if (!hits.isEmpty() && (isGroup || isConfirmed || hits.size() > labels.size() - rest.size())) {
                ranked.computeIfAbsent(2 * hits.size() + (isGroup ? 1 : 0), _ -> new ArrayList<>()).add(column);
            }
        }
        return Optional.ofNullable(ranked.lastEntry()).map(Map.Entry::getValue).filter(best ->
                best.stream().map(column -> rest.stream().map(column::find).toList()).distinct().count() == 1)
                .map(List::getFirst);
    }

    private Map<String, List<Row>> ids(List<Integer> columns) {
        return index(row -> columns.stream().map(row::cell).flatMap(id -> Stream.of(id, id.replaceFirst("@.*", "")))
                .map(NameIndex::comparable));
    }

    /// Brightspace puts `#` before an ID, spreadsheets drop leading zeros, and a folder's name cannot have a slash.
    static String comparable(String id) {
        return Normalizer.normalize(id, Normalizer.Form.NFC).toLowerCase(Locale.ROOT).replaceFirst("^#", "")
                .replaceFirst("^0+(?=\\d+$)", "").replace('/', '_');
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
