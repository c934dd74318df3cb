package readis.report;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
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
    private final List<Label> labels;
    private final Optional<Column> otherColumn;
    private final boolean hasTeams;
    private final Map<Platform, NumberColumn> numbers = new EnumMap<>(Platform.class);
    private final Map<Student, Match> matches = new LinkedHashMap<>();
    private final Map<Row, List<Student>> fitting = new HashMap<>();

    Matching(Gradebook gradebook, List<Student> students) {
        this.gradebook = gradebook;
        index = new NameIndex(gradebook);
        labels = Label.of(students, index::isInAnyCell);
        otherColumn = index.columnOfTheRest(labels);
        // A platform names a submission after a student or a group, but any other folder may be called `late` or `ida`.
        hasTeams = otherColumn.filter(column -> gradebook.table().isCalledGroup(column.number())
                || (gradebook.mayHoldGroups(column.number()) && labels.stream().noneMatch(label ->
                        label.platform() == Platform.NONE && !column.find(label).isEmpty()))).isPresent();
        labels.stream().filter(this::hasStudentsNumber).collect(Collectors.groupingBy(Label::platform))
                .forEach((platform, numbered) -> NumberColumn.of(gradebook, numbered, this::byName)
                        .ifPresent(found -> numbers.put(platform, found)));
        for (int i = 0; i < students.size(); i++) {
            matches.put(students.get(i), match(labels.get(i)));
        }
        matches.forEach((student, match) ->
                match.rows().forEach(row -> fitting.computeIfAbsent(row, _ -> new ArrayList<>()).add(student)));
    }

    /// Canvas gives a team's files the number of one member. Elsewhere a team has a number of its own.
    private boolean hasStudentsNumber(Label label) {
        return !label.number().isEmpty() && (!hasTeams || label.platform() == Platform.CANVAS
                || (label.platform() == Platform.NONE && !index.students(label).isEmpty()));
    }

    private List<Row> byName(Label label) {
        List<Row> students = index.students(label);
        return students.isEmpty() || isTeam(label) ? byOtherColumn(label) : students;
    }

    private List<Row> byOtherColumn(Label label) {
        return otherColumn.map(column -> column.find(label)).orElse(List.of());
    }

    /// A team may be named after a student, but a folder with a student's ID is that student's.
    private boolean isTeam(Label label) {
        return hasTeams && (label.platform() != Platform.NONE || index.students(label).isEmpty()) && byOtherColumn(label)
                .stream().map(row -> row.cell(otherColumn.orElseThrow().number()).toLowerCase(Locale.ROOT))
                .distinct().count() == 1;
    }

    private Match match(Label label) {
        List<Row> students = index.students(label);
        List<Row> others = byOtherColumn(label);
        if (label.names().size() > 1 && contradict(students, others)) {
            return conflict(students, "the rest", others);
        }
        List<Row> named = byName(label);
        Optional<NumberColumn> column = Optional.ofNullable(numbers.get(label.platform()))
                .filter(_ -> hasStudentsNumber(label));
        List<Row> numbered = column.flatMap(found -> found.find(label)).stream().toList();
        if (contradict(named, numbered)) {
            return conflict(named, "its number", numbered);
        } else if (numbered.isEmpty() && column.filter(NumberColumn::isExhaustive).isPresent()) {
            return new Ambiguous(List.of());
        } else if (isTeam(label)) {
            return new Certain(named, "by the column '%s'".formatted(gradebook.heading(otherColumn.orElseThrow().number())));
        } else if (!numbered.isEmpty() && (!named.isEmpty() || column.orElseThrow().isReliable())) {
            return new Certain(numbered, "by the number in '%s'".formatted(column.orElseThrow().heading()));
        }
        boolean isByUsername = label.platform() == Platform.BRIGHTSPACE && gradebook.nameColumns().isEmpty();
        return named.size() == 1 ? new Certain(named, isByUsername ? "by a username that spells the name" : "by name or ID")
                : new Ambiguous(named);
    }

    private static boolean contradict(List<Row> some, List<Row> others) {
        return !some.isEmpty() && !others.isEmpty() && Collections.disjoint(some, others);
    }

    private Conflict conflict(List<Row> named, String clue, List<Row> others) {
        return new Conflict(Stream.concat(named.stream(), others.stream()).toList(),
                "Its name points at %s, but %s at %s.".formatted(ids(named), clue, ids(others)));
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
        boolean needsNames = gradebook.nameColumns().isEmpty() && !hasTeams;
        boolean isBrightspace = labels.stream().anyMatch(label -> label.platform() == Platform.BRIGHTSPACE);
        return (!needsNames ? "" : isBrightspace
                ? "Brightspace's folders have names, and the roster has none. Export the grades again, with Last Name and "
                        + "First Name selected under User Details. "
                : "The roster has no names; export it with them if you can. ")
                + "To assign a submission, put it into a folder that is named after the student's ID, such as '%s'."
                        .formatted(gradebook.id(example).replace('/', '_'))
                + (hasTeams ? "" : " For teams, the roster needs one column with each student's group; call it Group.");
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
