package readis.report.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tuple;
import net.jqwik.api.lifecycle.AfterTry;
import net.jqwik.api.lifecycle.BeforeTry;
import net.jqwik.api.statistics.Statistics;
import readis.persistence.FileTrees;
import readis.report.Student;
import readis.report.run.ClassRun.Marks;

/// The law of the exit status. After any history, a run that is not refused ends with 0 exactly when each student's latest
/// submission has a score or a decision, and no match is in doubt. **That score must be from the present hidden tests, and
/// a decision without a mark must be about those tests.** Only a new score or a new decision undoes a penalty.
///
/// A Java file whose text is no number cannot be graded. The hidden test has three versions, which give different scores,
/// and the last cannot grade the file `10`. [HiddenTaskMachineProperties] adds tests that do not compile.
class DoubtMachineProperties {

    private static final List<String> NAMES = List.of("Ada Lee", "Ben Kim", "Cy Ng");
    private static final String STRANGER = "Eve Fox_9_assignsubmission_file";

    enum Kind {
        HAND_IN, HAND_IN_UNCLEAR, GRADE_ALL, GRADE_ONE, CORRECT, SETTLE, SETTLE_WITH_MARK, IMPORT, PENALTY, STRANGER,
        CHANGE_TESTS
    }

    /// @param student also chooses the version of the tests
    /// @param variant chooses between two files or marks, between the two exports, or whether a run follows a change
    record Step(Kind kind, int student, boolean variant) {
    }

    /// What is on the platform, by student.
    private final Map<Integer, String> handedIn = new TreeMap<>();
    private final Map<Integer, String> cells = new TreeMap<>();
    /// What the grader has seen last, and whether that has neither a score nor a decision.
    private final Map<Integer, String> latest = new TreeMap<>();
    private final Set<Integer> open = new TreeSet<>();
    /// The marks that decisions have given, or an empty string.
    private final Map<Integer, String> decided = new TreeMap<>();
    /// The version of the tests that gave a student's score, and the one for which the student's doubt has ended.
    private final Map<Integer, Integer> scoredWith = new TreeMap<>();
    private final Map<Integer, Integer> settledFor = new TreeMap<>();
    /// The students whom the last run had to list for a score or a decision from other tests.
    private final Set<Integer> outdated = new TreeSet<>();
    /// The students whose mark was lowered on the platform, and who have had neither a new score nor a new decision since.
    private final Set<Integer> penalized = new TreeSet<>();
    private final Set<String> events = new TreeSet<>();
    private int tests;
    private int testsOfLastRun;
    private int penalties;
    private boolean awaitsImport;
    private boolean hasStranger;
    private boolean isStrangerListed;
    private boolean isStrangerSettled;
    private Path root;
    private Instructor instructor;

    @BeforeTry
    void begin() throws IOException {
        root = Files.createTempDirectory("doubts");
        instructor = new Instructor(root);
        instructor.grader = this::marks;
        List.of(handedIn, cells, latest, decided, scoredWith, settledFor).forEach(Map::clear);
        List.of(open, outdated, penalized, events).forEach(Set::clear);
        tests = 0;
        penalties = 0;
        hasStranger = false;
        isStrangerListed = false;
        isStrangerSettled = false;
    }

    @AfterTry
    void deleteFolder() throws IOException {
        FileTrees.delete(root);
    }

    @Provide
    Arbitrary<List<Step>> histories() {
        Arbitrary<Kind> kinds = Arbitraries.frequencyOf(Tuple.of(4, Arbitraries.of(Kind.class)),
                Tuple.of(1, Arbitraries.of(Kind.CHANGE_TESTS, Kind.SETTLE)));
        return Combinators.combine(kinds, Arbitraries.of(0, 1, 2), Arbitraries.of(false, true))
                .as(Step::new).list().ofMaxSize(30);
    }

    @Property(tries = 100)
    void aRunSucceedsExactlyWhenEveryLatestSubmissionHasAScoreOrADecision(@ForAll("histories") List<Step> history)
            throws IOException {
        handedIn.putAll(Map.of(0, "50", 1, "unclear"));
        grade(handedIn.keySet(), List.of());
        for (Step step : history) {
            perform(step);
        }
        for (String event : List.of("open and absent", "settled", "refused", "changed after a decision",
                "penalty kept", "outdated", "outdated and kept", "outdated and undone", "decision expired")) {
            Statistics.label(event).collect(events.contains(event));
            Statistics.label(event).coverage(coverage -> coverage.check(true).count(count -> count > 0));
        }
    }

    private void perform(Step step) throws IOException {
        int student = step.student();
        switch (step.kind()) {
            case HAND_IN -> handedIn.put(student, step.variant() ? "50" : "10");
            case HAND_IN_UNCLEAR -> handedIn.put(student, step.variant() ? "unclear" : "garbled");
            case GRADE_ALL -> grade(handedIn.keySet(), List.of());
            case GRADE_ONE -> grade(Set.of(handedIn.containsKey(student) ? student : 0), List.of());
            case CORRECT -> correct(student);
            case SETTLE -> settle(student, "", step.variant());
            case SETTLE_WITH_MARK -> settle(student, step.variant() ? "0" : "20", step.variant());
            case IMPORT -> importUpload();
            case PENALTY -> penalize(student);
            case STRANGER -> addOrSettleStranger();
            case CHANGE_TESTS -> changeTests(student, step.variant());
        }
    }

    private void changeTests(int version, boolean regradesOne) throws IOException {
        tests = version;
        if (regradesOne) {
            grade(Set.of(0), List.of());
        }
    }

    private Marks marks(Student student, Path card) throws IOException {
        int work = Instructor.grade(student, card, "").points().getFirst().intValue();
        if (!canBeGraded(String.valueOf(work))) {
            throw new IOException("a hidden helper does not compile");
        }
        return new Marks(List.of(work + tests), Course.FULL_MARK, "graded", List.of());
    }

    private boolean canBeGraded(String work) {
        return work.matches("\\d+") && !(tests == 2 && work.equals("10"));
    }

    /// The instructor repairs a submission that is in doubt, and grades it alone.
    private void correct(int student) throws IOException {
        if (open.remove(student)) {
            penalized.remove(student);
            scoredWith.put(student, tests);
            settledFor.put(student, tests);
            run(Map.of(id(student) + "/A.java", "30"), List.of());
        }
    }

    private void settle(int student, String mark, boolean hasWholeExport) throws IOException {
        List<String> option = List.of(id(student) + (mark.isEmpty() ? "" : "=" + mark));
        Set<Integer> exported = hasWholeExport ? handedIn.keySet() : Set.of(0);
        if (!open.remove(student) && !outdated.contains(student) && !decided.containsKey(student)) {
            events.add("refused");
            instructor.decisions = option;
            assertThatIOException().isThrownBy(() -> instructor.grade(roster(), files(exported)))
                    .withMessageContaining("in no doubt");
            return;
        }
        if (outdated.contains(student) && mark.isEmpty()) {
            events.add("outdated and kept");
        }
        settledFor.put(student, testsOfLastRun);
        boolean isNew = !mark.equals(decided.put(student, mark));
        if (isNew && !mark.isEmpty()) {
            penalized.remove(student);
        }
        grade(exported, option);
        if (isNew && !mark.isEmpty() && decided.containsKey(student)) {
            events.add("settled");
            assertThat(uploaded(student)).as(output()).isEqualTo(mark);
        }
    }

    private void addOrSettleStranger() throws IOException {
        hasStranger = true;
        if (isStrangerListed) {
            isStrangerSettled = true;
            grade(Set.of(0), List.of("unmatched " + STRANGER));
        }
    }

    /// Every penalty gives a new number, because a roster that equals the last one begins no round.
    private void penalize(int student) throws IOException {
        importUpload();
        if (!cells.get(student).isEmpty()) {
            penalties++;
            cells.put(student, "7." + penalties);
            penalized.add(student);
        }
    }

    /// Importing an upload twice would undo the penalties in between.
    private void importUpload() throws IOException {
        if (!awaitsImport) {
            return;
        }
        awaitsImport = false;
        for (int student = 0; student < NAMES.size(); student++) {
            cells.put(student, uploaded(student));
        }
    }

    private void grade(Set<Integer> exported, List<String> decisions) throws IOException {
        for (int student : exported) {
            predictResult(student);
        }
        if (!exported.containsAll(open)) {
            events.add("open and absent");
        }
        Map<String, String> files = files(exported);
        if (hasStranger && exported.size() > 1) {
            files.put(STRANGER + "/A.java", "60");
            isStrangerListed = true;
        }
        run(files, decisions);
    }

    private void predictResult(int student) {
        String work = handedIn.get(student);
        boolean isNewWork = !work.equals(latest.put(student, work));
        if (isNewWork && decided.containsKey(student)) {
            events.add("changed after a decision");
        }
        if (!isNewWork && !canBeGraded(work) && (hasMark(student) || isPresent(settledFor.get(student)))) {
            return;
        }
        boolean hadDoubt = settledFor.remove(student) != null || open.contains(student);
        decided.remove(student);
        if (!canBeGraded(work)) {
            open.add(student);
            return;
        }
        open.remove(student);
        Integer earlierTests = scoredWith.put(student, tests);
        if (isNewWork || hadDoubt || !isPresent(earlierTests)) {
            penalized.remove(student);
        }
    }

    private void predictOutdated() {
        for (int student = 0; student < NAMES.size(); student++) {
            if (hasMark(student)) {
                scoredWith.remove(student);
            }
            if (isOutdated(student)) {
                outdated.add(student);
                events.add(decided.containsKey(student) ? "decision expired" : "outdated");
            } else if (outdated.remove(student) && tests != testsOfLastRun && isPresent(scoredWith.get(student))) {
                events.add("outdated and undone");
            }
        }
        testsOfLastRun = tests;
    }

    private boolean isOutdated(int student) {
        boolean isKept = decided.containsKey(student) && isPresent(settledFor.get(student));
        if (open.contains(student) || hasMark(student) || isKept) {
            return false;
        }
        return scoredWith.containsKey(student) ? !isPresent(scoredWith.get(student)) : decided.containsKey(student);
    }

    private boolean hasMark(int student) {
        return !decided.getOrDefault(student, "").isEmpty();
    }

    private boolean isPresent(Integer version) {
        return version != null && version == tests;
    }

    private void run(Map<String, String> files, List<String> decisions) throws IOException {
        predictOutdated();
        instructor.hiddenTests = Map.of("task_1", "version " + tests);
        instructor.decisions = decisions;
        // Other properties cover the refusal of a roster that lacks the last upload's marks.
        Files.deleteIfExists(instructor.upload());
        boolean succeeds = instructor.grade(roster(), files);
        instructor.regrades = true;
        awaitsImport = true;
        assertThat(succeeds).as(output())
                .isEqualTo(open.isEmpty() && outdated.isEmpty() && isStrangerListed == isStrangerSettled);
        String doubts = instructor.lines().stream().dropWhile(line -> !line.startsWith("In doubt"))
                .collect(Collectors.joining("\n"));
        for (int student = 0; student < NAMES.size(); student++) {
            assertThat(doubts.contains(id(student) + "=MARK")).as(output()).isEqualTo(open.contains(student));
            assertThat(instructor.says("outdated", id(student))).as(output()).isEqualTo(outdated.contains(student));
        }
        for (int student : penalized) {
            events.add("penalty kept");
            assertThat(uploaded(student)).as(output()).isEqualTo(cells.get(student));
        }
    }

    private Map<String, String> files(Set<Integer> exported) {
        Map<String, String> files = new TreeMap<>();
        exported.forEach(student -> files.put(
                "%s_%s_assignsubmission_file/A.java".formatted(NAMES.get(student), student + 1), handedIn.get(student)));
        return files;
    }

    private String roster() {
        List<String> rows = new ArrayList<>(List.of("Identifier,Full name,Lab"));
        for (int student = 0; student < NAMES.size(); student++) {
            rows.add(String.join(",", id(student), NAMES.get(student), cells.getOrDefault(student, "")));
        }
        return String.join("\n", rows) + "\n";
    }

    private String uploaded(int student) throws IOException {
        return Files.readAllLines(instructor.upload()).get(student + 1).split(",", -1)[2];
    }

    private static String id(int student) {
        return "Participant " + (student + 1);
    }

    private String output() {
        return String.join("\n", instructor.lines());
    }
}
