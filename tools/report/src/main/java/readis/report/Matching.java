package readis.report;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import readis.report.ExportName.Platform;
import readis.report.OtherColumn.Column;
import readis.report.Table.Row;

/// Finds the rows of a [Gradebook] that each submission belongs to, by the rules in the package's description.
final class Matching {

    private static final String ANONYMOUS_ON_CANVAS = "(LATE_)?anon_\\w{5}(_.*)?";
    private static final String TEAMS = "For teams, the roster needs one column with each student's group; call it Group.";

    /// @param rows the students whose submission it is or may be
    /// @param text how it was matched, or why not
    /// @param doubt why the instructor should check the match; usually empty
    private record Match(List<Row> rows, boolean isCertain, String text, String doubt) {
    }

    private final Gradebook gradebook;
    private final NameIndex index;
    private final List<Label> labels;
    private final OtherColumn other;
    private final Map<Platform, Optional<NumberColumn>> numbers = new HashMap<>();
    private final Map<Student, Match> matches = new LinkedHashMap<>();
    private final Map<Row, List<Student>> fitting = new HashMap<>();

    Matching(Gradebook gradebook, List<Student> students) {
        this.gradebook = gradebook;
        index = new NameIndex(gradebook);
        List<Column> columns = gradebook.table().columns().map(one -> Column.of(gradebook.table(), index, one)).toList();
        labels = Label.of(students, label -> !index.students(label).isEmpty()
                || columns.stream().anyMatch(column -> !column.find(label).isEmpty()));
        other = OtherColumn.of(gradebook, index, columns, labels);
        labels.stream().filter(this::hasStudentsNumber).distinct()
                .collect(Collectors.groupingBy(Label::platform, Collectors.toMap(label -> label, this::byName)))
                .forEach((platform, named) -> numbers.put(platform, NumberColumn.find(gradebook, platform, named)));
        for (int i = 0; i < students.size(); i++) {
            matches.put(students.get(i), match(students.get(i), labels.get(i)));
        }
        matches.forEach((student, match) ->
                match.rows().forEach(row -> fitting.computeIfAbsent(row, _ -> new ArrayList<>()).add(student)));
    }

    private Match match(Student student, Label label) {
        Optional<NumberColumn> column = hasStudentsNumber(label) ? numbers.get(label.platform()) : Optional.empty();
        List<Row> numbered = column.map(found -> found.rows().get(label)).stream().toList();
        List<Row> named = byName(label);
        if (student.name().matches(ANONYMOUS_ON_CANVAS)) {
            return none("Canvas's anonymous grading hides whose it is. Turn that off, and export both files again.");
        } else if (label.names().size() > 1 && contradict(index.students(label), other.find(label))) {
            return conflict(index.students(label), "the rest", other.find(label));
        } else if (contradict(named, numbered)) {
            return conflict(named, "its number", numbered);
        } else if (numbered.isEmpty() && column.filter(NumberColumn::hasEveryStudent).isPresent()) {
            return none("It fits no student in the roster.");
        } else if (isTeam(label)) {
            return new Match(named, true, "by the column " + other.headings(gradebook), "");
        } else if (!numbered.isEmpty() && (!named.isEmpty() || column.orElseThrow().isTrusted())) {
            boolean isNamed = label.platform() == Platform.BRIGHTSPACE ? named.size() == 1 : !named.isEmpty()
                    || label.platform() == Platform.NONE || NumberColumn.resembles(gradebook, label, numbered.getFirst());
            return new Match(numbered, true, "by the number in '%s'".formatted(column.orElseThrow().heading()),
                    isNamed ? "" : "only the number says so. It may be a team's, or equal by chance. " + TEAMS);
        } else if (named.size() == 1 && label.platform() == Platform.BRIGHTSPACE && gradebook.nameColumns().isEmpty()) {
            return new Match(named, true, "by a username that spells the name", "the username may be another student's.");
        } else if (named.size() == 1) {
            return new Match(named, true, "by name or ID", label.platform() == Platform.MOODLE && column.isPresent()
                    ? "the numbers differ, so the worksheet may be another assignment's." : "");
        }
        return named.isEmpty() ? none("It fits no student in the roster.")
                : new Match(named, false, "It fits several students: %s.".formatted(ids(named)), "");
    }

    /// Canvas gives a team's files the number of one member. Elsewhere a team has a number of its own.
    private boolean hasStudentsNumber(Label label) {
        return !label.number().isEmpty() && (!other.holdsTeams() || label.platform() == Platform.CANVAS
                || (label.platform() == Platform.NONE && !index.students(label).isEmpty()));
    }

    private List<Row> byName(Label label) {
        return index.students(label).isEmpty() || isTeam(label) ? other.find(label) : index.students(label);
    }

    /// A team may be named after a student, but a folder with a student's ID is that student's.
    private boolean isTeam(Label label) {
        return other.hasTeam(label) && (label.platform() != Platform.NONE || index.students(label).isEmpty());
    }

    private static boolean contradict(List<Row> some, List<Row> others) {
        return !some.isEmpty() && !others.isEmpty() && Collections.disjoint(some, others);
    }

    private Match conflict(List<Row> named, String clue, List<Row> others) {
        return none("Its name points at %s, but %s at %s.".formatted(ids(named), clue, ids(others)));
    }

    private static Match none(String reason) {
        return new Match(List.of(), false, reason, "");
    }

    private Optional<Student> submissionOf(Row row) {
        List<Student> students = fitting.getOrDefault(row, List.of());
        return students.stream().filter(student -> students.size() == 1 && matches.get(student).isCertain()).findFirst();
    }

    /// The submissions that are, or are not, some student's.
    private Stream<Student> submissions(boolean matched) {
        return matches.keySet().stream().filter(student ->
                matched == matches.get(student).rows().stream().anyMatch(row -> submissionOf(row).isPresent()));
    }

    /// A row for each student, and then one for each submission that is no one's.
    List<ClassList.Row> rows() {
        List<ClassList.Row> rows = new ArrayList<>();
        gradebook.table().rows().forEach(row -> rows.add(new ClassList.Row(FileNames.encode(gradebook.id(row)),
                gradebook.name(row), Optional.of(row), submissionOf(row), whyMissing(row))));
        submissions(false).forEach(work -> rows.add(ClassList.Row.of("unmatched%20" + work.encodedName(), Optional.of(work),
                Optional.of(matches.get(work)).map(match -> !match.isCertain() ? match.text()
                        : "It is one of several submissions that fit %s.".formatted(ids(match.rows()))))));
        return rows;
    }

    private Optional<String> whyMissing(Row row) {
        return submissionOf(row).isPresent() ? Optional.empty() : Optional.of(!fitting.containsKey(row)
                ? "No submission was found." : "No submission is certainly this student's. See the row of %s.".formatted(
                        fitting.get(row).stream().map(Student::name).collect(Collectors.joining(" and of "))));
    }

    /// One line on how the class was matched.
    String summary() {
        Map<String, Long> methods = submissions(true)
                .collect(Collectors.groupingBy(student -> matches.get(student).text(), TreeMap::new, Collectors.counting()));
        return "Matched %s of %s submissions%s. The IDs are from the roster's column '%s'.".formatted(
                submissions(true).count(), matches.size(), methods.entrySet().stream()
                        .map(method -> ", " + method.getValue() + " " + method.getKey()).collect(Collectors.joining()),
                gradebook.heading(gradebook.idColumn()));
    }

    /// A line for each match that the instructor should check.
    Stream<String> doubts() {
        return submissions(true).filter(one -> !matches.get(one).doubt().isEmpty()).map(one ->
                "check %s: given %s, but %s".formatted(ids(matches.get(one).rows()), one.name(), matches.get(one).doubt()));
    }

    /// What to do, if a submission may not have reached all of its students.
    Optional<String> advice() {
        if (other.holdsTeams() && other.isDisputed()) {
            return Optional.of("The columns %s could each hold the teams, and disagree. To choose, delete the wrong one."
                    .formatted(other.headings(gradebook)));
        }
        Row example = gradebook.table().rows().stream().filter(row -> submissionOf(row).isEmpty()).findFirst()
                .orElse(gradebook.table().rows().getFirst());
        return submissions(false).findAny().map(_ -> cause() + "To assign a submission, put it into a folder that is named "
                + "after the student's ID, such as '%s'.".formatted(gradebook.id(example).replace('/', '_')));
    }

    private String cause() {
        if (other.holdsTeams() || matches.keySet().stream().anyMatch(one -> one.name().matches(ANONYMOUS_ON_CANVAS))) {
            return "";
        } else if (labels.stream().allMatch(label -> label.platform() == Platform.MOODLE && byName(label).isEmpty()
                && label.name().equals(labels.getFirst().name())) && !gradebook.table().isWorksheet()) {
            return "Moodle's folders seem to be anonymous. Use the assignment's grading worksheet as the roster. ";
        }
        return (!gradebook.nameColumns().isEmpty() ? "" : "The roster has no names. Export it again, on Brightspace with "
                + "Last Name and First Name under User Details. ") + "An unknown name may be a team's. " + TEAMS + " ";
    }

    /// The columns that tell who a student is.
    boolean isUsed(int column) {
        return column == gradebook.idColumn() || gradebook.table().knownIdColumns().contains(column)
                || gradebook.nameColumns().contains(column) || other.best().stream().anyMatch(one -> one.number() == column);
    }

    private String ids(List<Row> rows) {
        return rows.stream().map(gradebook::id).collect(Collectors.joining(", "));
    }
}
