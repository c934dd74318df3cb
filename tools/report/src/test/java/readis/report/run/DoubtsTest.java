package readis.report.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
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

    private boolean settle(String option, Object adasCell, Object bensCell, Map<String, String> files) throws IOException {
        instructor.decisions = List.of(option);
        try {
            return grade(adasCell, bensCell, files);
        } finally {
            instructor.decisions = List.of();
        }
    }

    private void restore(String sample) throws IOException {
        try (UnpackedExport unpacked = UnpackedExport.of(Path.of("src/test/resources/results", sample + ".zip"))) {
            Folders.copy(unpacked.folder(), root.resolve("marks"));
        }
        instructor.regrades = true;
    }

    /// As for a project that does not start.
    private void writeCardsForDoubts() {
        instructor.grader = (student, card) -> {
            try {
                return Instructor.grade(student, card, "");
            } catch (NumberFormatException unclear) {
                Files.writeString(Files.createDirectories(card).resolve("card.txt"), "does not start");
                throw new IOException("it does not start", unclear);
            }
        };
    }

    @Test
    void usage() throws IOException {
        writeCardsForDoubts();
        assertThat(grade("", "", DOUBTFUL)).isFalse();
        assertThat(instructor.lines()).noneMatch(line -> line.startsWith("not returned")).last().asString()
                .startsWith("If you have imported this upload, export a fresh roster");
        assertThat(grade(50, 0, DOUBTFUL)).as("a cell is no decision").isFalse();

        assertThat(settle("Participant 2=0", 50, 0, DOUBTFUL)).isTrue();
        assertThat(instructor.lines()).filteredOn(line -> line.contains("Ben Kim")).singleElement().asString()
                .endsWith("settled with the mark 0");
        assertThat(instructor.sheet()).content().contains("\"Participant 2\",,,,1,settled,\"Settled with the mark 0.");
        assertThat(instructor.returnedCards()).containsEntry("card_2_assignfeedback_file_card.txt", "does not start");
        assertThat(grade(50, 0, DOUBTFUL)).isTrue();
        assertThat(grade(50, 0, Map.of(BEN + "A.java", "another"))).isFalse();
        assertThat(instructor.sheet()).content().doesNotContain("settled,");
    }

    @Test
    void aMarkIsInEveryUploadOfItsRoundAndUndoesNoLaterPenalty() throws IOException {
        grade("", "", DOUBTFUL);
        settle("Participant 2=12,5", "", "", DOUBTFUL);
        assertThat(instructor.says("not returned Participant 2", "there is no card")).isTrue();
        assertThat(grade("", "", Map.of(ADA + "A.java", "50"))).isTrue();
        assertThat(instructor.upload()).hasContent(MOODLE.formatted(50, "12.5"));
        assertThatIOException().as("the import is missing").isThrownBy(() -> grade(50, "", DOUBTFUL))
                .withMessageContaining("has for Participant 2");

        assertThat(grade(50, 7, DOUBTFUL)).isTrue();
        assertThat(instructor.upload()).hasContent(MOODLE.formatted(50, 7));
        assertThat(settle("Participant 2=12.5", 50, 7, DOUBTFUL)).isTrue();
        assertThat(instructor.upload()).hasContent(MOODLE.formatted(50, 7));
        assertThat(settle("Participant 2=20", 50, 7, DOUBTFUL)).isTrue();
        assertThat(instructor.lines()).contains("replaced Participant 2 Ben Kim: 7 by 20");
    }

    @ParameterizedTest
    @ValueSource(ints = {10, 5})
    void aScoreReplacesTheMarkEvenIfTheStudentHadItBefore(int bensCell) throws IOException {
        grade("", "", CERTAIN);
        grade(50, 10, DOUBTFUL);
        settle("Participant 2=5", 50, 10, DOUBTFUL);
        assertThat(grade(50, bensCell, CERTAIN)).isTrue();
        assertThat(instructor.lines()).containsOnlyOnce("replaced Participant 2 Ben Kim: 5 by 10");
        assertThat(instructor.upload()).hasContent(MOODLE.formatted(50, 10));
    }

    @ParameterizedTest
    @CsvSource({BEN + "A.java, card_2_assignfeedback_file_card.txt", "kimben_2_900_A.java, card_2_900_card.txt"})
    void aSettledStudentGetsTheCardEvenIfThisExportLacksTheSubmission(String file, String card) throws IOException {
        writeCardsForDoubts();
        grade("", "", Map.of(file, "unclear"));
        assertThat(settle("Participant 2=0", "", "", Map.of("Participant 1/A.java", "50"))).isTrue();
        assertThat(instructor.returnedCards()).containsOnly(Map.entry(card, "does not start"));
        assertThat(instructor.upload()).hasContent(MOODLE.formatted(50, 0));
    }

    @ParameterizedTest
    @CsvSource({"Participant 1=5, in no doubt", "Ben, in no doubt", "Participant 2=91, from 0 to 90",
        "Participant 2=-1, from 0 to 90", "Participant 2=MARK, from 0 to 90", "Participant 2=, from 0 to 90"})
    void aWrongDecisionRefusesTheRun(String option, String reason) throws IOException {
        grade("", "", DOUBTFUL);
        assertThatIOException().isThrownBy(() -> settle(option, "", "", DOUBTFUL)).withMessageContaining(reason);
        assertThat(grade("", "", DOUBTFUL)).isFalse();
    }

    @Test
    void theMarkIsInTheColumnsPoints() throws IOException {
        String roster = "ID,Lab\nPoints Possible,10\nben,\n";
        Map<String, String> files = Map.of("ben/A.java", "unclear");
        instructor.scaling = Scaling.SCALED;
        instructor.grade(roster, files);
        instructor.regrades = true;
        instructor.decisions = List.of("ben=11");
        assertThatIOException().isThrownBy(() -> instructor.grade(roster, files)).withMessageContaining("from 0 to 10");
        instructor.decisions = List.of("ben=9");
        assertThat(instructor.grade(roster, files)).isTrue();
        assertThat(instructor.upload()).content().contains("ben,9");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"7,25|''|0,5", "7,5|''|0,5", "7.25|''|0.5", "1.2|3,5|0,5", "7|''|0.5"})
    void theMarkHasTheDecimalSeparatorOfARosterWithoutAMaximum(String quiz, String lab, String mark) throws IOException {
        String roster = "ID;Quiz;Lab\nada;%s;%s\nben;;%%s\n".formatted(quiz, lab);
        Map<String, String> files = Map.of("ben/A.java", "unclear");
        instructor.grade(roster.formatted(""), files);
        instructor.regrades = true;
        instructor.decisions = List.of("ben=0,5");
        instructor.grade(roster.formatted(""), files);
        assertThat(instructor.upload()).hasContent(roster.formatted(mark));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"Groups | 1,2 |", "Groups | 10,11 |", "Sections | 10,11 | 3"})
    void aListInACommaSeparatedRosterIsNoDecimalNumber(String heading, String bens, String adas) throws IOException {
        String roster = "ID," + heading + ",Lab\nben,\"" + bens + "\",%s\nada," + Objects.toString(adas, "") + ",\n";
        Map<String, String> files = Map.of("ben/A.java", "unclear");
        instructor.grade(roster.formatted(""), files);
        instructor.regrades = true;
        instructor.decisions = List.of("ben=0.5");
        instructor.grade(roster.formatted(""), files);
        assertThat(instructor.upload()).hasContent(roster.formatted("0.5"));
    }

    @Test
    void anAbsentStudentIsListedOnce() throws IOException {
        assertThat(grade("", "", Map.of(ADA + "A.java", "50"))).isTrue();
        assertThat(instructor.lines()).filteredOn(line -> line.contains("Ben Kim")).singleElement().asString()
                .endsWith(" missing");
    }

    @Test
    void withoutARosterTheSheetHasTheMark() throws IOException {
        instructor.grade("", Map.of("ada/A.java", "unclear", "ben/A.java", "unclear"));
        instructor.regrades = true;
        assertThat(instructor.grade("", Map.of("ada/A.java", "50"))).isFalse();
        instructor.decisions = List.of("ben=4");
        assertThat(instructor.grade("", Map.of("ada/A.java", "50"))).isTrue();
        assertThat(instructor.sheet()).content().contains("\"ben\",4,,,1,settled,");
    }

    @Test
    void aDoubtAboutATeamOutlastsItsExport() throws IOException {
        String roster = """
                Student,ID,SIS Login ID,Section,Lab (31)%s
                Ada Lee,1,al,S,%s
                Ben Kim,2,bk,S,%s
                Cy Ng,3,cn,S,%s
                """;
        String withoutGroups = roster.formatted("", "", "", "");
        Map<String, String> team = Map.of("otters_1_900_A.java", "50");
        assertThat(instructor.grade(withoutGroups, team)).isFalse();
        instructor.regrades = true;
        assertThat(instructor.grade(withoutGroups, Map.of("ngcy_3_901_A.java", "40"))).isFalse();
        assertThat(instructor.grade(roster.formatted(",Group", "50,Otters", ",Otters", "40,"), team)).isTrue();
    }

    @Test
    void theMarkInBlackboardsReceiptIsNoChangeOfTheSubmission() throws IOException {
        String roster = "Last Name,First Name,Username,Lab\nKim,Ben,ben,%s\n";
        String attempt = "Lab_ben_attempt_2026-03-01-17-45-09";
        assertThat(instructor.grade(roster.formatted("Needs Grading"),
                Map.of(attempt + "_A.java", "unclear", attempt + ".txt", "Current Grade: Needs Grading"))).isFalse();
        instructor.regrades = true;
        instructor.decisions = List.of("ben");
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
    void aDecisionWithoutAMarkKeepsTheEarlierOne() throws IOException {
        grade("", "", CERTAIN);
        Map<String, String> report = Map.of(BEN + "report.pdf", "");
        assertThat(grade(50, 10, report)).isFalse();
        assertThat(instructor.says("not graded Participant 2", "earlier attempt")).isTrue();
        assertThat(settle("Participant 2", 50, 10, report)).isTrue();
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
    void aStudentsMarkSettlesBothOfTheirSubmissions() throws IOException {
        Map<String, String> export = Map.of(BEN + "A.java", "10", "Participant 2/A.java", "30");
        assertThat(grade("", 5, export)).isFalse();
        assertThat(grade(50, 5, export)).isFalse();
        assertThat(settle("Participant 2=30", 50, 5, export)).isTrue();
        assertThat(instructor.upload()).hasContent(MOODLE.formatted(50, 30));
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
        restore("with-doubts");
        assertThat(grade(50, 5, Map.of(ADA + "A.java", "50"))).isFalse();
        assertThat(settle("Participant 2=20", 50, 5, DOUBTFUL)).isTrue();
    }

    /// Never regenerate the sample. Release 46152b05 graded [#DOUBTFUL] twice, and Ben's new 20 settled the doubt.
    @Test
    void aDoubtThatACellHasSettledStaysSettledUntilTheSubmissionChanges() throws IOException {
        restore("settled-by-a-cell");
        assertThat(grade(50, 18, Map.of(ADA + "A.java", "50"))).isTrue();
        assertThat(grade(50, 18, DOUBTFUL)).isTrue();
        assertThat(instructor.upload()).hasContent(MOODLE.formatted(50, 18));
        assertThat(instructor.sheet()).content().contains("\"Participant 2\",,,,1,settled,");
        assertThat(grade(50, 18, Map.of(BEN + "A.java", "another"))).isFalse();
    }

    /// Never regenerate the sample. Its runs graded [#DOUBTFUL] with empty cells, the second with `--settle` for Ben's 20.
    @Test
    void aStoredDecisionStaysInItsRound() throws IOException {
        restore("with-decision");
        assertThat(grade("", "", DOUBTFUL)).isTrue();
        assertThat(instructor.upload()).hasContent(MOODLE.formatted(50, 20));
        assertThat(grade(50, 18, DOUBTFUL)).isTrue();
        assertThat(instructor.upload()).hasContent(MOODLE.formatted(50, 18));
    }

    /// Older releases wrote no `doubts.json`.
    @Test
    void aScoreForADoubtWithoutAHashCoversNoLaterSubmission() throws IOException {
        grade("", "", DOUBTFUL);
        Files.delete(root.resolve("marks/doubts.json"));
        assertThat(grade("", "", Map.of(ADA + "A.java", "50"))).isFalse();
        assertThat(grade("", "", CERTAIN)).isTrue();
        assertThat(grade("", "", Map.of(BEN + "A.java", "another"))).isFalse();
    }

    @Test
    void aScoreForAGuessedStudentDoesNotSettleTheGuess() throws IOException {
        String roster = "Username,Lab,End-of-Line Indicator\n#u1234,,#\n#ivoss,,#\n";
        assertThat(instructor.grade(roster, Map.of("1042-9034 - Ida Voss - Mar 1, 2026 545 PM/A.java", "50"))).isFalse();
        instructor.regrades = true;
        assertThat(instructor.grade(roster, Map.of("ivoss/A.java", "10"))).isFalse();
        assertThat(instructor.grade(roster, Map.of("u1234/A.java", "50"))).isTrue();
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
