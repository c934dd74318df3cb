package readis.report.platform;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import readis.report.platform.Table.Row;

/// Moodle numbers teams as it does students, so `Team Blue_2` has the number of participant 2. Only the names can show that
/// the numbers of an export are students'.
///
/// @param rows the student that each label's number leads to; not empty
record MoodleNumbers(Gradebook gradebook, Map<Label, Row> rows) {

    /// What `unzip` makes of a name that is not ASCII: symbols, question marks, or escapes such as `#U0418`.
    private static final String GARBLED = "(?s).*([^\\p{L}\\p{M}\\p{ASCII}’]|[?_]|#U).*";

    boolean cannotBeTeams() {
        if (mayBeGarbledGroups()) {
            return false;
        }
        return mostResembleTheirStudents() || (rosterHasNoNames() && areNamedLikePeople() && areNoCoincidence());
    }

    /// Every name is garbled, and the roster has enough groups whose names `unzip` would garble.
    private boolean mayBeGarbledGroups() {
        Table table = gradebook.table();
        if (!names().stream().allMatch(name -> name.matches(GARBLED))) {
            return false;
        }
        return table.columns().filter(table::isCalledGroup).anyMatch(column -> namesThatGarble(column) >= rows.size());
    }

    private long namesThatGarble(int column) {
        return gradebook.table().cells(column).filter(cell -> shape(cell).contains("?")).distinct().count();
    }

    private boolean mostResembleTheirStudents() {
        long resembling = rows.keySet().stream()
                .filter(label -> label.resembles(gradebook, rows.get(label)) || isGarbledNameOfItsStudent(label)).count();
        return 2 * resembling > rows.size();
    }

    private boolean isGarbledNameOfItsStudent(Label label) {
        return label.name().matches(GARBLED) && shape(label.name()).equals(shape(gradebook.name(rows.get(label))));
    }

    private boolean rosterHasNoNames() {
        return gradebook.table().rows().stream().map(gradebook::name).distinct().count() == 1;
    }

    /// Each has two words or more, and they are unlike `Team Blue` and `Team Red`.
    private boolean areNamedLikePeople() {
        return !shareAWord() && names().stream().allMatch(name -> shape(name).matches("\\D+[-. ]\\D+"));
    }

    private boolean shareAWord() {
        List<String> names = names();
        Set<String> shared = new HashSet<>(Label.words(shape(names.getFirst())));
        names.forEach(name -> shared.retainAll(Label.words(name)));
        return gradebook.table().rows().size() > 1 && !shared.isEmpty();
    }

    /// The numbers are too many or too long to be in the roster by chance.
    private boolean areNoCoincidence() {
        return 2 * rows.size() > gradebook.table().rows().size()
                || rows.keySet().stream().allMatch(label -> label.number().length() > 2);
    }

    private List<String> names() {
        return rows.keySet().stream().map(Label::name).toList();
    }

    /// What survives garbling: the words in ASCII, and the number of the others.
    private static String shape(String name) {
        return name.replaceAll("[^ ]*([^\\p{ASCII}]|[?_#])[^ ]*", "?");
    }
}
