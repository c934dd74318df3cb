package readis.report;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import readis.report.ExportName.Platform;
import readis.report.NameIndex.Column;
import readis.report.Table.Row;

/// Finds the rows of a [Gradebook] that each submission belongs to: one student's, or a team's.
///
/// It never guesses. A submission stays unmatched if it fits several students, if its name and its number point at different
/// students, or if its student has another submission.
final class Matching {

    /// What a submission's label points at.
    private sealed interface Match {
        List<Row> rows();
    }

    /// @param method such as "by name"
    private record Certain(List<Row> rows, String method) implements Match {
    }

    private record Ambiguous(List<Row> rows) implements Match {
    }

    private record Conflict(List<Row> rows, String reason) implements Match {
    }

    private final Gradebook gradebook;
    private final NameIndex index;
    private final Optional<Column> otherColumn;
    private final Map<Platform, NumberColumn> numbers = new EnumMap<>(Platform.class);
    private final Map<Student, Match> matches = new LinkedHashMap<>();
    private final Map<Row, List<Student>> fitting = new HashMap<>();

    Matching(Gradebook gradebook, List<Student> students) {
        this.gradebook = gradebook;
        index = new NameIndex(gradebook);
        List<Label> labels = Label.of(students, index::isInAnyCell);
        otherColumn = index.columnOfTheRest(labels);
        // Canvas gives a team's files the number of one member. Elsewhere a team has a number of its own.
        boolean hasTeams = otherColumn.filter(Column::isGroup).isPresent();
        labels.stream().filter(label -> !label.number().isEmpty() && (!hasTeams || label.platform() == Platform.CANVAS))
                .collect(Collectors.groupingBy(Label::platform)).forEach((platform, numbered) ->
                        NumberColumn.of(gradebook, numbered, this::byName).ifPresent(found -> numbers.put(platform, found)));
        for (int i = 0; i < students.size(); i++) {
            matches.put(students.get(i), match(labels.get(i)));
        }
        matches.forEach((student, match) ->
                match.rows().forEach(row -> fitting.computeIfAbsent(row, _ -> new ArrayList<>()).add(student)));
    }

    private List<Row> byName(Label label) {
        List<Row> students = index.students(label);
        List<Row> others = otherColumn.map(column -> column.find(label)).orElse(List.of());
        return students.isEmpty() || (label.platform() != Platform.NONE && isTeam(label)) ? others : students;
    }

    private boolean isTeam(Label label) {
        return otherColumn.filter(column -> column.isOneTeam(column.find(label))).isPresent();
    }

    private Match match(Label label) {
        List<Row> named = byName(label);
        Optional<NumberColumn> column = Optional.ofNullable(numbers.get(label.platform()))
                .filter(_ -> !label.number().isEmpty());
        Optional<Row> numbered = column.flatMap(found -> found.find(label));
        if (numbered.isPresent() && !named.isEmpty() && !named.contains(numbered.get())) {
            List<Row> all = new ArrayList<>(named);
            all.add(numbered.get());
            return new Conflict(all, "Its name points at %s, but its number at %s."
                    .formatted(ids(named), gradebook.id(numbered.get())));
        }
        Optional<Column> other = otherColumn.filter(found -> !named.isEmpty() && named.equals(found.find(label)));
        if (other.isPresent() && isTeam(label)) {
            return new Certain(named, "by the column '%s'".formatted(other.get().heading()));
        }
        if (numbered.isPresent()) {
            return new Certain(List.of(numbered.get()), "by the number in '%s'".formatted(column.get().heading()));
        }
        if (column.filter(NumberColumn::isExhaustive).isPresent()) {
            return new Ambiguous(List.of());
        }
        return named.size() == 1 ? new Certain(named, "by name or ID") : new Ambiguous(named);
    }

    Optional<Student> submissionOf(Row row) {
        List<Student> students = fitting.getOrDefault(row, List.of()).stream()
                .filter(student -> !(matches.get(student) instanceof Conflict)).toList();
        return students.stream().filter(student -> students.size() == 1 && matches.get(student) instanceof Certain)
                .findFirst();
    }

    List<Student> unmatched() {
        return matches.keySet().stream().filter(student -> !isMatched(student)).toList();
    }

    private boolean isMatched(Student student) {
        return matches.get(student).rows().stream().anyMatch(row -> submissionOf(row).equals(Optional.of(student)));
    }

    String whyMissing(Row row) {
        return !fitting.containsKey(row) ? "No submission was found."
                : "No submission is certainly this student's. See the row of %s.".formatted(
                        fitting.get(row).stream().map(Student::name).collect(Collectors.joining(" and of ")));
    }

    String whyUnmatched(Student student) {
        return switch (matches.get(student)) {
            case Conflict conflict -> conflict.reason();
            case Certain certain -> "It is one of several submissions that fit %s.".formatted(ids(certain.rows()));
            case Ambiguous ambiguous -> ambiguous.rows().isEmpty() ? "It fits no student in the roster."
                    : "It fits several students: %s.".formatted(ids(ambiguous.rows()));
        };
    }

    /// One line on how the class was matched.
    String summary() {
        Map<String, Integer> methods = new TreeMap<>();
        matches.forEach((student, match) -> {
            if (match instanceof Certain certain && isMatched(student)) {
                methods.merge(certain.method(), 1, Integer::sum);
            }
        });
        return "Matched %s of %s submissions%s. The IDs are from the roster's column '%s'.".formatted(
                matches.size() - unmatched().size(), matches.size(), methods.entrySet().stream()
                        .map(method -> ", " + method.getValue() + " " + method.getKey()).collect(Collectors.joining()),
                gradebook.heading(gradebook.idColumn()));
    }

    /// What to do about the unmatched submissions.
    String advice() {
        Row example = gradebook.table().rows().stream().filter(row -> submissionOf(row).isEmpty()).findFirst()
                .orElse(gradebook.table().rows().getFirst());
        return "To assign a submission, put it into a folder that is named after the student's ID, such as '%s'. "
                .formatted(gradebook.id(example).replace('/', '_'))
                + (gradebook.nameColumns().isEmpty() ? "The roster has no names; export it with them if you can. " : "")
                + "For teams, the roster needs a column with each student's group.";
    }

    /// The columns that tell who a student is.
    boolean isUsed(int column) {
        return column == gradebook.idColumn() || gradebook.table().knownIdColumns().contains(column)
                || gradebook.nameColumns().contains(column)
                || otherColumn.filter(other -> other.number() == column).isPresent();
    }

    private String ids(List<Row> rows) {
        return rows.stream().map(gradebook::id).collect(Collectors.joining(", "));
    }
}
