package readis.report.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import readis.report.Folders;
import readis.report.platform.UnpackedExport;
import readis.report.run.ClassList.Work;
import readis.report.run.ClassRun.Marks;

/// Scores with decimals in the sheet and the upload. The stored results are those of `check --stage yt03 --part-marks
/// --scale`, which gave Ada 1 and Bob 0.7. Never regenerate them.
class PartMarksSheetTest {

    private static final String ROSTER = "ID,Lab\nPoints Possible,45\nada,%s\nbob,%s\n";
    private static final Map<String, String> BOB = Map.of("bob/A.java", "0");

    private Path results;
    private Instructor instructor;

    @BeforeEach
    void gradeWithPartMarks(@TempDir Path root) {
        results = root.resolve("marks");
        instructor = new Instructor(root);
        instructor.work = new Work(List.of("stage_yt03"), 1, Optional.empty());
        instructor.with = new GradedWith("", 1, "", true);
        award(0.7);
    }

    @ParameterizedTest
    @ValueSource(strings = {"Points Possible;1,00", "ada;0,5"})
    void anUnscaledMarkHasTheRostersDecimalComma(String row) throws IOException {
        instructor.grade("ID;Lab\n" + row + "\nbob;\n", BOB);
        assertThat(instructor.upload()).content().contains("bob;0,7");
        assertThat(instructor.sheet()).content().contains(",0.7,1,0.7,");
    }

    @Test
    void aRegradeOfStoredResultsKeepsAPenaltyUntilTheScoreChanges() throws IOException {
        restoreTheSample();
        instructor.grade(ROSTER.formatted(45, 30), BOB);
        assertThat(instructor.says("kept bob", "The mark would be 31.5")).isTrue();
        assertThat(instructor.sheet()).content().contains(",1,1,1,", ",0.7,1,0.7,");
        award(0.8);
        instructor.grade(ROSTER.formatted(45, 30), BOB);
        assertThat(instructor.upload()).hasContent(ROSTER.formatted(45, 36));
    }

    @Test
    void partMarksCannotBeDroppedInARegrade() throws IOException {
        restoreTheSample();
        instructor.with = Instructor.PLAIN;
        assertThatIOException().isThrownBy(() -> instructor.grade(ROSTER.formatted(45, "31.5"), BOB))
                .withMessageContaining("had --part-marks");
    }

    private void award(double share) {
        instructor.grader = (student, card) -> {
            Instructor.grade(student, card, "");
            return new Marks(List.of(share), 1, "graded", List.of());
        };
    }

    private void restoreTheSample() throws IOException {
        try (UnpackedExport unpacked = UnpackedExport.of(Path.of("src/test/resources/results/with-part-marks.zip"))) {
            Folders.copy(unpacked.folder(), results);
        }
        instructor.regrades = true;
        instructor.scaling = Scaling.SCALED;
    }
}
