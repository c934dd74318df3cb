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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import readis.report.Folders;
import readis.report.platform.UnpackedExport;

/// When a mark is withheld, and when that doubt is settled. A Java file whose text is no number cannot be graded.
class DoubtsTest {

    private static final String MOODLE = "Identifier,Full name,Lab\nParticipant 1,Ada Lee,%s\nParticipant 2,Ben Kim,%s\n";
    private static final String ADA = "Ada Lee_1_assignsubmission_file/";
    private static final String BEN = "Ben Kim_2_assignsubmission_file/";
    private static final Map<String, String> DOUBTFUL = Map.of(ADA + "A.java", "50", BEN + "A.java", "unclear");
    private static final Map<String, String> CERTAIN = Map.of(ADA + "A.java", "50", BEN + "A.java", "10");

    @TempDir
    private Path root;
    private Instructor instructor;

    @BeforeEach
    void createInstructor() {
        instructor = new Instructor(root);
    }

    private boolean grade(Object adasCell, Object bensCell, Map<String, String> files) throws IOException {
        boolean isCertain = instructor.grade(MOODLE.formatted(adasCell, bensCell), files);
        instructor.regrades = true;
        return isCertain;
    }

    @Test
    void aNewNumberSettlesADoubtUntilTheSubmissionChanges() throws IOException {
        assertThat(grade("", "", DOUBTFUL)).isFalse();
        assertThat(grade(50, "", DOUBTFUL)).isFalse();
        assertThat(grade(50, 0, DOUBTFUL)).isTrue();
        assertThat(instructor.says("settled Participant 2", "")).isTrue();
        assertThat(grade(50, 0, Map.of(BEN + "A.java", "another"))).isFalse();
    }

    @Test
    void theMarkInBlackboardsReceiptIsNoChangeOfTheSubmission() throws IOException {
        String roster = "Last Name,First Name,Username,Lab\nKim,Ben,ben,%s\n";
        String attempt = "Lab_ben_attempt_2026-03-01-17-45-09";
        assertThat(instructor.grade(roster.formatted("Needs Grading"),
                Map.of(attempt + "_A.java", "unclear", attempt + ".txt", "Current Grade: Needs Grading"))).isFalse();
        instructor.regrades = true;
        assertThat(instructor.grade(roster.formatted(0),
                Map.of(attempt + "_A.java", "unclear", attempt + ".txt", "Current Grade: 0"))).isTrue();
    }

    @Test
    void aScoreForCorrectedFilesSettlesTheExportedOnes() throws IOException {
        grade("", "", DOUBTFUL);
        assertThat(grade("", "", Map.of("Participant 2/A.java", "still unclear"))).isFalse();
        assertThat(grade("", "", Map.of("Participant 2/A.java", "30"))).isTrue();
        assertThat(grade("", "", DOUBTFUL)).isTrue();
        assertThat(instructor.upload()).hasContent(MOODLE.formatted(50, 30));
    }

    @Test
    void anOlderMarkSettlesNoCodeEvenIfItIsImportedLater() throws IOException {
        grade("", "", CERTAIN);
        assertThat(grade("", "", DOUBTFUL)).isFalse();
        assertThat(grade(50, 10, DOUBTFUL)).isFalse();
        assertThat(grade(50, "10.00", DOUBTFUL)).isFalse();
        assertThat(grade(50, 11, DOUBTFUL)).isTrue();
    }

    @Test
    void aReportAfterTheCodeIsListedOnceAndKeepsTheMark() throws IOException {
        grade("", "", CERTAIN);
        Map<String, String> report = Map.of(BEN + "report.pdf", "");
        assertThat(grade(50, 10, report)).isFalse();
        assertThat(instructor.says("not graded Participant 2", "earlier attempt")).isTrue();
        assertThat(grade(50, 10, report)).isTrue();
        assertThat(instructor.upload()).hasContent(MOODLE.formatted(50, 10));
    }

    @ParameterizedTest
    @CsvSource({BEN + "report.pdf, ''", "kimben_2_900_report.docx, ''", BEN + "A.java, 0", "Participant 2/report.pdf, 0"})
    void documentsGetNoMarkOnlyIfAnEarlierAttemptMayHaveTheCode(String file, String mark) throws IOException {
        for (int run = 1; run <= 2; run++) {
            assertThat(grade("", "", Map.of(file, "0"))).isEqualTo(!mark.isEmpty());
            assertThat(instructor.upload()).hasContent(MOODLE.formatted("", mark));
        }
    }

    @Test
    void assigningAnUnmatchedSubmissionSettlesIt() throws IOException {
        Map<String, String> export = Map.of(ADA + "A.java", "50", "late/A.java", "30");
        assertThat(grade("", "", export)).isFalse();
        assertThat(grade("", "", export)).isFalse();
        assertThat(grade("", "", Map.of("Participant 2/A.java", "30"))).isTrue();
        assertThat(grade("", "", export)).isTrue();
    }

    @Test
    void aStudentsNewNumberSettlesBothOfTheirSubmissions() throws IOException {
        Map<String, String> export = Map.of(BEN + "A.java", "10", "Participant 2/A.java", "30");
        assertThat(grade("", 5, export)).isFalse();
        assertThat(grade(50, 5, export)).isFalse();
        assertThat(grade(50, 30, export)).isTrue();
    }

    @Test
    void aClassmatesEqualFilesDoNotSettleAnUnmatchedSubmission() throws IOException {
        for (int run = 1; run <= 2; run++) {
            assertThat(grade("", "", Map.of("Participant 1/A.java", "0", "late/A.java", "0"))).isFalse();
        }
    }

    /// Never regenerate the sample. Its run graded [#DOUBTFUL], and Ben's cell had 5.
    @Test
    void theDoubtOfAStoredRunCanBeSettled() throws IOException {
        try (UnpackedExport unpacked = UnpackedExport.of(Path.of("src/test/resources/results/with-doubts.zip"))) {
            Folders.copy(unpacked.folder(), root.resolve("marks"));
        }
        instructor.regrades = true;
        assertThat(grade(50, 5, DOUBTFUL)).isFalse();
        assertThat(grade(50, 20, DOUBTFUL)).isTrue();
    }

    @Test
    void canvasGetsOnlyTheRowsWithAMark() throws IOException {
        String headings = "Student,ID,SIS Login ID,Section,Lab (31)\n    Points Possible,,,,90\n";
        String roster = headings + "Ada Lee,1,al,S,\nBen Kim,2,bk,S,7\nCy Ng,3,cn,S,\n";
        instructor.grade(roster, Map.of("kimben_2_900_A.java", "unclear"));
        assertThat(instructor.upload()).hasContent(headings);

        instructor.regrades = true;
        instructor.grade(roster + "\n", Map.of("leeada_1_901_A.java", "50"));
        assertThat(Files.readString(instructor.upload())).isEqualTo(headings + "Ada Lee,1,al,S,50\n\n");
    }

    @Test
    void withoutARosterARunMustNotDropTheScoresOfTheSameWork() throws IOException {
        instructor.grade("", Map.of("ada/A.java", "50", "ben/A.java", "unclear"));
        assertThat(instructor.grade("", Map.of("ada/A.java", "60"))).as("Ben had no score").isTrue();
        assertThatIOException().isThrownBy(() -> instructor.grade("", Map.of("cy/A.java", "30")))
                .withMessageContaining("has scores for ada,");
        instructor.work = new ClassList.Work(List.of("task_1"), Course.FULL_MARK, Optional.of("exercise 02a"));
        assertThat(instructor.grade("", Map.of("cy/A.java", "30"))).isTrue();
    }
}
