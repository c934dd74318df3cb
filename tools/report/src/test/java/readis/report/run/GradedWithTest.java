package readis.report.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import readis.report.Folders;
import readis.report.platform.UnpackedExport;

/// Regrades in a stored results folder that has `graded-with.json`, and its upload in `round.json`. Never regenerate it.
/// Its run had the overlay `private` and seed 7, and replaced Ada's 0 by 50.
class GradedWithTest {

    private static final String ROSTER = "ID,Lab\nada,%s\nbob,%s\n";
    private static final Map<String, String> LATE = Map.of("bob/A.java", "30");

    private Path results;
    private Instructor instructor;

    @BeforeEach
    void copyTheSample(@TempDir Path root) throws IOException {
        results = root.resolve("marks");
        try (UnpackedExport unpacked = UnpackedExport.of(Path.of("src/test/resources/results/with-overlay.zip"))) {
            Folders.copy(unpacked.folder(), results);
        }
        instructor = new Instructor(root);
        instructor.regrades = true;
        instructor.with = new GradedWith("corrected", 7, "newer", false);
    }

    @Test
    void aCorrectedOverlayAndANewerGraderAreRecorded() throws IOException {
        Path file = results.resolve("graded-with.json");
        assertThat(GradedWith.read(file)).contains(new GradedWith("private", 7, "90027915", false));
        assertThat(instructor.grade(ROSTER.formatted(45, ""), LATE)).isTrue();
        assertThat(instructor.upload()).hasContent(ROSTER.formatted(45, 30));
        assertThat(GradedWith.read(file)).contains(instructor.with);
    }

    @Test
    void aForgottenOverlayOrSeedIsRefused() {
        instructor.with = new GradedWith("", 7, "", false);
        assertRefused(ROSTER.formatted(50, ""), "had --overlay private");
        instructor.with = new GradedWith("private", 1, "", false);
        assertRefused(ROSTER.formatted(50, ""), "had --seed 7");
    }

    @Test
    void partMarksCannotBeAddedInARegrade() {
        instructor.with = new GradedWith("private", 7, "", true);
        assertRefused(ROSTER.formatted(50, ""), "had no --part-marks");
    }

    @Test
    void aRosterThatWasEditedBeforeTheImportIsRefused() {
        assertRefused(ROSTER.formatted(0, "") + "cy,\n", "has for ada. Import that file");
    }

    private void assertRefused(String roster, String message) {
        assertThatIOException().isThrownBy(() -> instructor.grade(roster, LATE)).withMessageContaining(message);
        assertThat(instructor.upload()).hasContent(ROSTER.formatted(50, ""));
    }
}
