package readis.report.platform;

import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import readis.report.Student;
import readis.report.platform.OtherColumn.Column;
import readis.report.platform.Table.Row;

/// Decides whose each submission is. A file name gives a [Label]: a name, and perhaps a number. The name is looked up in the
/// [NameIndex] and the [OtherColumn], and the number in the [NumberColumn]. Then the first rule that applies decides.
public final class MatchingRules {

    public static final String TEAMS = "For teams, the roster needs one column with each student's group; call it Group.";

    private static final String NO_STUDENT = "It matches no student in the roster.";

    private final Gradebook gradebook;
    private final NameIndex index;
    private final Map<Student, Label> labels = new LinkedHashMap<>();
    private final OtherColumn other;
    private final Map<Platform, NumberColumn> numbers = new HashMap<>();

    /// What the roster says about one label.
    ///
    /// @param named the students that the name fits
    /// @param column where the number was looked up; empty if there is no such column, or the number is a team's
    /// @param numbered the student who has the number, if any
    private record Clues(Label label, List<Row> named, Optional<NumberColumn> column, List<Row> numbered) {
    }

    MatchingRules(Gradebook gradebook, List<Student> students) {
        this.gradebook = gradebook;
        index = new NameIndex(gradebook);
        List<Column> columns = gradebook.table().columns().map(one -> Column.of(gradebook.table(), index, one)).toList();
        List<Label> all = Label.of(students, label -> isInRoster(label, columns));
        for (int i = 0; i < students.size(); i++) {
            labels.put(students.get(i), all.get(i));
        }
        other = OtherColumn.of(gradebook, index, columns, all);
        findNumberColumns(all);
    }

    private void findNumberColumns(List<Label> all) {
        Map<Platform, Map<Label, List<Row>>> named = new HashMap<>();
        for (Label label : all) {
            if (hasStudentsNumber(label)) {
                named.computeIfAbsent(label.platform(), _ -> new LinkedHashMap<>()).put(label, byName(label));
            }
        }
        for (Platform platform : named.keySet()) {
            NumberColumn.find(gradebook, platform, named.get(platform)).ifPresent(column -> numbers.put(platform, column));
        }
    }

    private boolean isInRoster(Label label, List<Column> columns) {
        return !index.students(label).isEmpty() || columns.stream().anyMatch(column -> !column.find(label).isEmpty());
    }

    Match match(Student student) {
        Clues clues = clues(labels.get(student));
        return anonymousWorkIsNoOnes(student)
                .or(() -> contradictoryLabelIsNoOnes(clues))
                .or(() -> unknownNumberIsNoOnes(clues))
                .or(() -> teamsNameIsEveryMembers(clues))
                .or(() -> studentsNumberIsThatStudents(clues))
                .or(() -> uniqueNameIsThatStudents(clues))
                .orElseGet(() -> anythingElseIsNoOnes(clues));
    }

    /// Canvas's `anon_7Xk2p_77001_HashSlot.java` has neither a name nor an ID.
    private static Optional<Match> anonymousWorkIsNoOnes(Student student) {
        if (!Canvas.isAnonymous(student)) {
            return Optional.empty();
        }
        return Optional.of(Match.none(
                "Canvas's anonymous grading hides who submitted it. Turn that off, and export both files again."));
    }

    /// Two parts of the label point at different students. Canvas's `lovelaceada_1043_77001_HashSlot.java` has Ada's name,
    /// but 1043 is Bob's ID.
    private Optional<Match> contradictoryLabelIsNoOnes(Clues clues) {
        Label label = clues.label();
        Optional<Match> withinTheName = label.names().size() == 1 ? Optional.empty()
                : contradiction(index.students(label), "the rest of its file or folder name", other.find(label));
        return withinTheName.or(() -> contradiction(clues.named(), "its number", clues.numbered()));
    }

    /// The roster has the platform's numbers, but not this one. `lovelaceada_2099_77001_HashSlot.java` is from a namesake
    /// of Ada's, if Canvas's column `ID` has no 2099.
    private static Optional<Match> unknownNumberIsNoOnes(Clues clues) {
        boolean applies = clues.numbered().isEmpty() && clues.column().filter(NumberColumn::hasEveryStudent).isPresent();
        return applies ? Optional.of(Match.none(NO_STUDENT)) : Optional.empty();
    }

    /// Moodle's `Otters_7_assignsubmission_file` is the work of every student whose group is `Otters`.
    private Optional<Match> teamsNameIsEveryMembers(Clues clues) {
        if (!isTeam(clues.label())) {
            return Optional.empty();
        }
        return Optional.of(Match.of(clues.named(), "by the column " + other.headings(gradebook)));
    }

    /// The name must agree, or the column be trusted. Moodle's `Ada Lovelace_1042_assignsubmission_file` is the work of
    /// the worksheet's `Participant 1042`, even if two students have that name.
    private Optional<Match> studentsNumberIsThatStudents(Clues clues) {
        if (clues.numbered().isEmpty()) {
            return Optional.empty();
        }
        NumberColumn column = clues.column().orElseThrow();
        if (clues.named().isEmpty() && !column.isTrusted()) {
            return Optional.empty();
        }
        Match match = Match.of(clues.numbered(), "by the number in '%s'".formatted(column.heading()));
        Label label = clues.label();
        if (label.platform().nameSupportsNumber(gradebook, label, clues.named(), clues.numbered().getFirst())) {
            return Optional.of(match);
        }
        // On Canvas, even a team's number is a member's.
        boolean isAnAuthors = label.platform().numbersTeamsByMember() && column.isNoCoincidence();
        return Optional.of(isAnAuthors ? match.withUnknownTeammates()
                : match.but("only the number matches. It may be a team's number, or a coincidence."));
    }

    /// Brightspace's `1042-9034 - Ada Lovelace - Mar 1, 2026 545 PM` is Ada's, although its gradebook lacks the 1042.
    private Optional<Match> uniqueNameIsThatStudents(Clues clues) {
        if (clues.named().size() != 1) {
            return Optional.empty();
        }
        Platform platform = clues.label().platform();
        return Optional.of(platform.matchByName(gradebook, clues.named().getFirst(), clues.column().isPresent()));
    }

    /// The same folder is no one's if the roster has two students called Ada Lovelace, or none.
    private Match anythingElseIsNoOnes(Clues clues) {
        return clues.named().isEmpty() ? Match.none(NO_STUDENT)
                : Match.oneOf(clues.named(), "It matches several students: %s.".formatted(gradebook.ids(clues.named())));
    }

    private Clues clues(Label label) {
        Optional<NumberColumn> column =
                Optional.ofNullable(numbers.get(label.platform())).filter(_ -> hasStudentsNumber(label));
        return new Clues(label, byName(label), column, column.map(found -> found.rows().get(label)).stream().toList());
    }

    private Optional<Match> contradiction(List<Row> named, String clue, List<Row> others) {
        if (named.isEmpty() || others.isEmpty() || !Collections.disjoint(named, others)) {
            return Optional.empty();
        }
        return Optional.of(Match.none(
                "The name on the submission matches %s, but %s matches %s."
                        .formatted(gradebook.ids(named), clue, gradebook.ids(others))));
    }

    private boolean hasStudentsNumber(Label label) {
        boolean mayBeATeams = other.holdsTeams() && !label.platform().numbersTeamsByMember() && !isStudentsOwnFolder(label);
        return !label.number().isEmpty() && !mayBeATeams;
    }

    private List<Row> byName(Label label) {
        return index.students(label).isEmpty() || isTeam(label) ? other.find(label) : index.students(label);
    }

    private boolean isTeam(Label label) {
        return other.hasTeam(label) && !isStudentsOwnFolder(label);
    }

    /// A team may be named after a student, but a folder that a person has given a student's ID is that student's.
    private boolean isStudentsOwnFolder(Label label) {
        return !label.platform().namesOnlySubmitters() && !index.students(label).isEmpty();
    }

    OtherColumn otherColumn() {
        return other;
    }

    /// The likely reason why a submission is no one's, and what to do. Empty, or ending with a space.
    String likelyCause() {
        if (other.holdsTeams() || labels.keySet().stream().anyMatch(Canvas::isAnonymous)) {
            return "";
        }
        boolean knowsNoName = labels.values().stream().allMatch(label -> byName(label).isEmpty());
        if (knowsNoName && Moodle.seemAnonymous(List.copyOf(labels.values())) && !Moodle.isWorksheet(gradebook.table())) {
            return "Moodle's folders seem to be anonymous. Use the assignment's grading worksheet as the roster. ";
        }
        String teams = "An unknown name may be a team's. " + TEAMS + " ";
        if (gradebook.nameColumns().isEmpty()) {
            return "The roster has no names. Export it again with names "
                    + "(on Brightspace, select Last Name and First Name under User Details). " + teams;
        }
        return teams;
    }
}
