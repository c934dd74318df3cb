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
import net.jqwik.api.lifecycle.AfterTry;
import net.jqwik.api.lifecycle.BeforeTry;
import net.jqwik.api.statistics.Statistics;
import readis.persistence.FileTrees;

/// The law of the exit status. After any history, a run that is not refused ends with 0 exactly when each student's latest
/// submission has a score or a decision, and no match is in doubt. Only a new score or a new decision undoes a penalty.
/// A Java file whose text is no number cannot be graded.
class DoubtMachineProperties {

    private static final List<String> NAMES = List.of("Ada Lee", "Ben Kim", "Cy Ng");
    private static final String STRANGER = "Eve Fox_9_assignsubmission_file";

    enum Kind {
        HAND_IN, HAND_IN_UNCLEAR, GRADE_ALL, GRADE_ONE, CORRECT, SETTLE, SETTLE_WITH_MARK, IMPORT, PENALTY, STRANGER
    }

    /// @param variant chooses between two files or marks, or for a decision between the two exports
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
    /// The students whose mark was lowered on the platform, and who have had neither a new score nor a new decision since.
    private final Set<Integer> penalized = new TreeSet<>();
    private final Set<String> events = new TreeSet<>();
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
        List.of(handedIn, cells, latest, decided).forEach(Map::clear);
        List.of(open, penalized, events).forEach(Set::clear);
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
        return Combinators.combine(Arbitraries.of(Kind.class), Arbitraries.of(0, 1, 2), Arbitraries.of(false, true))
                .as(Step::new).list().ofMaxSize(30);
    }

    @Property(tries = 60)
    void aRunSucceedsExactlyWhenEveryLatestSubmissionHasAScoreOrADecision(@ForAll("histories") List<Step> history)
            throws IOException {
        handedIn.putAll(Map.of(0, "50", 1, "unclear"));
        grade(handedIn.keySet(), List.of());
        for (Step step : history) {
            perform(step);
        }
        for (String event : List.of("open and absent", "settled", "refused", "changed after a decision",
                "penalty kept")) {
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
        }
    }

    /// The instructor repairs a submission that is in doubt, and grades it alone.
    private void correct(int student) throws IOException {
        if (open.remove(student)) {
            penalized.remove(student);
            run(Map.of(id(student) + "/A.java", "30"), List.of());
        }
    }

    private void settle(int student, String mark, boolean hasWholeExport) throws IOException {
        List<String> option = List.of(id(student) + (mark.isEmpty() ? "" : "=" + mark));
        Set<Integer> exported = hasWholeExport ? handedIn.keySet() : Set.of(0);
        if (!open.remove(student) && !decided.containsKey(student)) {
            events.add("refused");
            instructor.decisions = option;
            assertThatIOException().isThrownBy(() -> instructor.grade(roster(), files(exported)))
                    .withMessageContaining("in no doubt");
            return;
        }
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
            String work = handedIn.get(student);
            if (!work.equals(latest.put(student, work))) {
                if (decided.remove(student) != null) {
                    events.add("changed after a decision");
                }
                open.remove(student);
                if (work.matches("\\d+")) {
                    penalized.remove(student);
                } else {
                    open.add(student);
                }
            }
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

    private void run(Map<String, String> files, List<String> decisions) throws IOException {
        instructor.decisions = decisions;
        // Other properties cover the refusal of a roster that lacks the last upload's marks.
        Files.deleteIfExists(instructor.upload());
        boolean succeeds = instructor.grade(roster(), files);
        instructor.regrades = true;
        awaitsImport = true;
        assertThat(succeeds).as(output()).isEqualTo(open.isEmpty() && isStrangerListed == isStrangerSettled);
        String doubts = instructor.lines().stream().dropWhile(line -> !line.startsWith("In doubt"))
                .collect(Collectors.joining("\n"));
        for (int student = 0; student < NAMES.size(); student++) {
            assertThat(doubts.contains(id(student) + "=MARK")).as(output()).isEqualTo(open.contains(student));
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
