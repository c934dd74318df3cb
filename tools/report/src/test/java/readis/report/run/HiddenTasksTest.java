package readis.report.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import readis.report.Folders;
import readis.report.Student;
import readis.report.platform.UnpackedExport;
import readis.report.run.ClassList.Work;
import readis.report.run.ClassRun.Marks;

/// The doubt about a hidden task whose test compiles for no submission. Task 1 has 25 points, and the hidden task 4 has 10.
class HiddenTasksTest {

    private static final String ROSTER = "ID,Lab\nada,%s\nbob,%s\ncai,%s\ndee,%s\n";
    private static final String EMPTY = ROSTER.formatted("", "", "", "");
    private static final int SKIPS = 1;
    private static final int FAILS = 2;
    private static final int SOLVES = 3;
    private static final int DOES_NOT_COMPILE = 4;
    private static final Map<String, Integer> THREE_SKIP = Map.of("ada", SKIPS, "bob", SKIPS, "cai", SKIPS);

    @TempDir
    private Path root;
    private Instructor instructor;
    private String roster = EMPTY;
    private boolean isTestBroken;

    @BeforeEach
    void setAHiddenTask() {
        instructor = new Instructor(root);
        instructor.work = new Work(List.of("task_1", "task_4"), 35, Optional.empty());
        instructor.with = new GradedWith("hidden", 1, "", false);
        instructor.hiddenTests = Map.of("task_4", "first");
        instructor.grader = this::marks;
    }

    private Marks marks(Student student, Path card) throws IOException {
        int work = Instructor.grade(student, card, "").points().getFirst().intValue();
        if (work == DOES_NOT_COMPILE) {
            return new Marks(List.of(0, 0), 35, "compile error", List.of(student.name() + " has a typo"));
        }
        List<String> notes = work == SKIPS || isTestBroken
                ? List.of("Task 4: a hidden test does not compile: SameSlotTest.java:9: cannot find symbol.") : List.of();
        return new Marks(List.of(25, work == SOLVES && !isTestBroken ? 10 : 0), 35, "graded", notes, List.of(), false);
    }

    private boolean grade(Map<String, Integer> submissions, String... decisions) throws IOException {
        Map<String, String> files = new TreeMap<>();
        submissions.forEach((student, work) -> files.put(student + "/A.java", String.valueOf(work)));
        instructor.decisions = List.of(decisions);
        boolean isCertain = instructor.grade(roster, files);
        instructor.regrades = true;
        return isCertain;
    }

    private void restore(String sample) throws IOException {
        try (UnpackedExport unpacked = UnpackedExport.of(Path.of("src/test/resources/results", sample + ".zip"))) {
            Folders.copy(unpacked.folder(), root.resolve("marks"));
        }
        instructor.regrades = true;
    }

    @Test
    void oneDecisionAcceptsTheZerosUntilTheTestChanges() throws IOException {
        assertThat(grade(THREE_SKIP)).isFalse();
        assertThat(instructor.upload()).hasContent(EMPTY);
        assertThat(String.join("\n", instructor.lines())).containsOnlyOnce("cannot find symbol")
                .containsOnlyOnce("--settle");

        assertThat(grade(THREE_SKIP, "task 4")).isTrue();
        assertThat(grade(Map.of("dee", SKIPS))).isTrue();
        assertThat(instructor.upload()).hasContent(ROSTER.formatted(25, 25, 25, 25));

        instructor.hiddenTests = Map.of("task_4", "second");
        assertThat(grade(THREE_SKIP, "task 4")).as("no run has listed this test").isFalse();
        roster = ROSTER.formatted(20, 25, 25, 25);
        assertThat(grade(THREE_SKIP, "task 4")).as("Dee's score is from the first test").isFalse();
        assertThat(grade(Map.of("dee", SKIPS))).isTrue();
        assertThat(instructor.upload()).hasContent(roster);
    }

    @Test
    void onlySubmissionsThatCompileCountAndAreWithheld() throws IOException {
        assertThat(grade(Map.of("ada", SKIPS, "bob", SKIPS, "cai", DOES_NOT_COMPILE))).isTrue();
        assertThat(grade(Map.of("cai", DOES_NOT_COMPILE, "dee", SKIPS))).as("stored results count too").isFalse();
        assertThat(instructor.upload()).hasContent(ROSTER.formatted(25, 25, 0, ""));
    }

    @Test
    void aTeamCountsOnce() throws IOException {
        roster = "ID,Group,Lab\nada,Otters,\nbob,Otters,\ncai,Bees,\ndee,Bees,\n";
        assertThat(grade(Map.of("Otters", SKIPS, "Bees", SKIPS))).isTrue();
        assertThat(instructor.upload()).hasContent(roster.replace(",\n", ",25\n"));
    }

    @ParameterizedTest
    @ValueSource(ints = {FAILS, SOLVES})
    void aTestThatHasCompiledOnceIsInNoDoubt(int work) throws IOException {
        grade(Map.of("dee", work));
        assertThat(grade(THREE_SKIP)).isTrue();
        assertThat(grade(Map.of("dee", SKIPS))).isTrue();
        assertThatIOException().isThrownBy(() -> grade(THREE_SKIP, "task 4")).withMessageContaining("in no doubt");
    }

    @ParameterizedTest
    @ValueSource(ints = {FAILS, SOLVES})
    void aStoredResultIsNoEvidenceForACorrectedTest(int work) throws IOException {
        grade(Map.of("dee", work));
        instructor.hiddenTests = Map.of("task_4", "second");
        assertThat(grade(THREE_SKIP)).isFalse();
        assertThat(instructor.says("not graded ada; bob; cai", "has compiled for no submission")).isTrue();
        assertThat(grade(THREE_SKIP, "dee")).as("nor is a score that the instructor keeps").isFalse();

        instructor.hiddenTests = Map.of("task_4", "first");
        assertThat(grade(THREE_SKIP)).as("the correction is undone").isTrue();
    }

    @Test
    void aDecisionAboutATaskSettlesOnlyItsZeros() throws IOException {
        grade(THREE_SKIP);
        assertThat(grade(THREE_SKIP, "task 4")).isTrue();
        instructor.grader = (_, _) -> {
            throw new IOException("the disk is full");
        };
        assertThat(grade(Map.of("cai", SKIPS))).isFalse();
        assertThat(instructor.says("not graded cai", "the disk is full")).isTrue();
    }

    @Test
    void aChangedTestThatCompilesForNobodyTakesNoPointsAway() throws IOException {
        Map<String, Integer> solved = Map.of("ada", SOLVES, "bob", SOLVES, "cai", SOLVES);
        grade(solved);
        instructor.hiddenTests = Map.of("task_4", "second");
        isTestBroken = true;
        for (Map<String, Integer> export : List.of(solved, Map.of("dee", SOLVES), solved)) {
            assertThat(grade(export)).isFalse();
            assertThat(instructor.upload()).hasContent(ROSTER.formatted(35, 35, 35, ""));
        }
    }

    @Test
    void theStudentsOfAnEarlierExportNeedARegradeButNoOtherDecision() throws IOException {
        grade(THREE_SKIP);
        assertThat(grade(Map.of("dee", SKIPS), "task 4")).isFalse();
        assertThat(instructor.says("The zeros for task 4", "Regrade these students' submissions")).isTrue();
        assertThat(grade(THREE_SKIP)).isTrue();
        assertThat(instructor.upload()).hasContent(ROSTER.formatted(25, 25, 25, 25));
    }

    @Test
    void aTaskTakesNoMark() throws IOException {
        grade(THREE_SKIP);
        assertThatIOException().isThrownBy(() -> grade(THREE_SKIP, "task 4=5")).withMessageContaining("Leave out the mark");
    }

    /// Never regenerate the sample. Release 50b83930 graded the manual's example: Dee solved task 4, and Ada skipped it.
    @Test
    void theResultsOfTheLastReleaseShowWhetherTheTestHasCompiled() throws IOException {
        restore("with-skipped-task");
        assertThat(grade(THREE_SKIP)).isTrue();
        assertThat(grade(Map.of("dee", SKIPS))).isFalse();
    }

    /// Never regenerate the sample. Its run graded the manual's example for [#THREE_SKIP].
    @Test
    void aStoredDoubtAboutATaskCanBeSettled() throws IOException {
        restore("with-task-in-doubt");
        instructor.hiddenTests = Map.of("task_4", storedTest());
        assertThat(grade(Map.of("dee", DOES_NOT_COMPILE))).isFalse();
        assertThat(instructor.says("The test of task 4", "SameSlotTest.java")).isTrue();
        assertThat(grade(THREE_SKIP, "task 4")).isTrue();
    }

    /// Never regenerate the sample. It is the one above after `--settle 'task 4'`.
    @Test
    void aStoredDecisionAboutATaskHolds() throws IOException {
        restore("with-settled-task");
        instructor.hiddenTests = Map.of("task_4", storedTest());
        assertThat(grade(THREE_SKIP)).isTrue();
        assertThat(instructor.upload()).hasContent(ROSTER.formatted(25, 25, 25, ""));
    }

    @Test
    void theScoresOfAnOlderReleaseAreOutdatedWhileTheStoredHashDiffers() throws IOException {
        restore("with-settled-task");
        String stored = storedTest();
        instructor.hiddenTests = Map.of("task_4", "second");
        assertThat(grade(Map.of("dee", SOLVES))).isFalse();
        assertThat(instructor.says("outdated ada; bob; cai", "Regrade")).isTrue();

        instructor.hiddenTests = Map.of("task_4", stored);
        assertThat(grade(Map.of("dee", SOLVES))).isTrue();
    }

    private String storedTest() throws IOException {
        return Files.readString(root.resolve("marks/doubts.json")).replaceFirst("(?s).*\"test\": \"(\\w+)\".*", "$1");
    }
}
