package readis.report.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import readis.report.Folders;
import readis.report.platform.UnpackedExport;

/// A stored score after the hidden tests have changed. Ada, Bob and Cy begin with scores from a run without hidden tests.
class OutdatedScoresTest {

    private static final String ROSTER = "ID,Lab\nada,%s\nbob,%s\ncy,%s\n";
    private static final Map<String, String> ADA = Map.of("ada/A.java", "30");
    private static final Map<String, String> OTHERS = Map.of("bob/A.java", "70", "cy/A.java", "60");

    @TempDir
    private Path root;
    private Instructor instructor;
    private String roster = ROSTER.formatted("", "", "");

    @BeforeEach
    void gradeTheClass() throws IOException {
        instructor = new Instructor(root);
        grade(ADA);
        grade(OTHERS);
    }

    private boolean grade(Map<String, String> files, String... decisions) throws IOException {
        instructor.decisions = List.of(decisions);
        boolean isCertain = instructor.grade(roster, files);
        instructor.regrades = true;
        return isCertain;
    }

    private void changeTests(String version) {
        instructor.hiddenTests = Map.of("task_1", version);
    }

    @Test
    void usage() throws IOException {
        changeTests("tighter");
        assertThat(grade(ADA)).isFalse();
        assertThat(instructor.lines()).filteredOn(line -> line.startsWith("outdated")).singleElement().asString()
                .startsWith("outdated bob; cy: ").contains("Regrade these students' submissions").endsWith("--settle bob");

        assertThat(grade(Map.of("cy/A.java", "20"), "bob")).isTrue();
        assertThat(instructor.upload()).hasContent(ROSTER.formatted(30, 70, 20));
    }

    @Test
    void otherPointsAreOtherTests() throws IOException {
        instructor.points = "shifted";
        assertThat(grade(ADA)).isFalse();
    }

    @Test
    void aDecisionCoversOnlyTheListedTestsButAMarkCoversAll() throws IOException {
        changeTests("second");
        assertThatIOException().isThrownBy(() -> grade(ADA, "bob")).withMessageContaining("in no doubt");
        grade(ADA);
        changeTests("third");
        assertThat(grade(ADA, "bob", "cy=5")).isFalse();
        assertThat(instructor.lines()).anyMatch(line -> line.startsWith("outdated bob: "));
        assertThat(grade(ADA, "bob")).isTrue();
        assertThat(instructor.upload()).hasContent(ROSTER.formatted(30, 70, 5));
    }

    @Test
    void aStudentWhoHasLeftIsCheckedOnReturning() throws IOException {
        changeTests("second");
        roster = "ID,Lab\nada,30\n";
        assertThat(grade(ADA)).isTrue();
        roster = ROSTER.formatted(30, 70, 60);
        assertThat(grade(ADA)).isFalse();
    }

    @Test
    void anUnmatchedSubmissionStaysSettled() throws IOException {
        Map<String, String> all = Map.of("ada/A.java", "30", "bob/A.java", "70", "cy/A.java", "60", "eve/A.java", "9");
        grade(all);
        assertThat(grade(ADA, "unmatched eve")).isTrue();
        changeTests("second");
        grade(OTHERS);
        assertThat(grade(ADA)).isTrue();
        assertThat(grade(all)).isTrue();
    }

    @Test
    void everyMemberOfATeamGetsTheNewScore() throws IOException {
        roster = "ID,Group,Lab\nada,Bees,30\nbob,Otters,70\ncy,Otters,60\n";
        changeTests("second");
        assertThat(grade(Map.of("Bees/A.java", "30"))).isFalse();
        assertThat(grade(Map.of("Otters/A.java", "40"))).isTrue();
    }

    /// Never regenerate the sample. Its runs graded 09a for Ada, Bob and Cy, and after a change of the hidden test only
    /// for Ada, the second time with `--settle bob`. Every score is 10.
    @Test
    void theStoredOriginsAndDecisionsHold() throws IOException {
        Path folder = root.resolve("stored");
        try (UnpackedExport sample = UnpackedExport.of(Path.of("src/test/resources/results/with-origins.zip"))) {
            Folders.copy(sample.folder(), folder.resolve("marks"));
        }
        instructor = new Instructor(folder);
        instructor.regrades = true;
        instructor.work = new ClassList.Work(List.of("task_4"), 10, Optional.empty());
        instructor.with = new GradedWith("hidden", 1, "", false);
        instructor.points = "4 10 20 []\n";
        instructor.hiddenTests = Map.of("task_4", DoubtsFile.read(folder.resolve("marks/doubts.json")).tasks()
                .get("task 4").test());
        instructor.grader = (_, _) -> new ClassRun.Marks(List.of(10), 10, "graded", List.of());

        assertThat(grade(ADA)).isFalse();
        assertThat(instructor.lines()).anyMatch(line -> line.startsWith("outdated cy: "));
        assertThat(grade(ADA, "cy")).isTrue();
        assertThat(instructor.upload()).hasContent(ROSTER.formatted(10, 10, 10));
    }

    @Test
    void anOlderReleasesScoresWithoutAnOverlayAreOutdatedByOne() throws IOException {
        Files.delete(root.resolve("marks/score-origins.json"));
        changeTests("added");
        assertThat(grade(ADA)).isFalse();
        instructor.hiddenTests = Map.of();
        assertThat(grade(ADA)).isTrue();
    }
}
