package readis.report.platform;

import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import readis.report.platform.Table.Row;

/// Looks up the name of a submission in a [Gradebook], among the students' IDs and names.
final class NameIndex {

    private final Gradebook gradebook;
    private final Map<String, List<Row>> knownIds;
    private final Map<String, List<Row>> otherIds;
    private final Map<String, List<Row>> names;
    private final Map<String, List<Row>> usernames;
    /// The results of [#scanUsernames], which reads the whole roster.
    private final Map<String, List<Row>> guesses = new HashMap<>();

    NameIndex(Gradebook gradebook) {
        this.gradebook = gradebook;
        knownIds = ids(gradebook.table().knownIdColumns());
        otherIds = ids(Gradebook.columnsLikeIds(gradebook.table()).toList());
        names = index(row -> spellings(gradebook.name(row)));
        usernames = index(row -> gradebook.table().knownIdColumns().stream()
                .map(column -> Table.key(row.cell(column).replaceFirst("@.*", ""))));
    }

    /// The students that have this ID or name. More than one means that it is ambiguous.
    List<Row> students(Label label) {
        return label.names().stream().map(name -> label.platform().students(this, name)).reduce(NameIndex::firstFound)
                .orElse(List.of());
    }

    static List<Row> firstFound(List<Row> preferred, List<Row> others) {
        return preferred.isEmpty() ? others : preferred;
    }

    /// In the columns whose headings say that they hold IDs.
    List<Row> byKnownId(String id) {
        return knownIds.getOrDefault(comparable(id), List.of());
    }

    /// In the columns whose cells look like IDs.
    List<Row> byOtherId(String id) {
        return otherIds.getOrDefault(comparable(id), List.of());
    }

    List<Row> byName(String name) {
        return names.getOrDefault(Table.key(name), List.of());
    }

    boolean hasNames() {
        return !names.isEmpty();
    }

    /// Ida Voss is `ivoss` or `ida.voss`, but ambiguous if another username could be hers too, such as `ivoss2`, `imvoss`,
    /// `voss2` or `idav`.
    List<Row> byUsernameThatSpells(String name) {
        return guesses.computeIfAbsent(name, this::scanUsernames);
    }

    private List<Row> scanUsernames(String name) {
        List<String> words = Stream.of(name.split(" ")).map(Table::key).toList();
        if (words.size() < 2 || words.contains("")) {
            return List.of();
        }
        String initial = words.getFirst().substring(0, 1);
        List<String> similar = usernames.keySet().stream().filter(username -> couldSpell(username, words)).toList();
        if (!similar.contains(initial + words.getLast()) && !similar.contains(String.join("", words))) {
            return List.of();
        }
        return similar.stream().flatMap(username -> usernames.get(username).stream()).distinct().toList();
    }

    private static boolean couldSpell(String username, List<String> words) {
        String first = words.getFirst();
        String last = words.getLast();
        boolean hasInitialAndLastName = username.startsWith(first.substring(0, 1)) && username.contains(last);
        return hasInitialAndLastName || username.startsWith(last) || username.startsWith(first + last.charAt(0));
    }

    private Map<String, List<Row>> ids(List<Integer> columns) {
        return index(row -> idsIn(row, columns));
    }

    /// An address also counts without its domain.
    private static Stream<String> idsIn(Row row, List<Integer> columns) {
        return columns.stream().map(row::cell).flatMap(id -> Stream.of(id, id.replaceFirst("@.*", "")))
                .map(NameIndex::comparable);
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

    Map<String, List<Row>> index(Function<Row, Stream<String>> keys) {
        Map<String, List<Row>> index = new HashMap<>();
        for (Row row : gradebook.table().rows()) {
            keys.apply(row).filter(key -> !key.isEmpty()).distinct()
                    .forEach(key -> index.computeIfAbsent(key, _ -> new ArrayList<>()).add(row));
        }
        return index;
    }
}
