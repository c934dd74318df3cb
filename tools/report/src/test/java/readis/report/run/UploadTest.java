package readis.report.run;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import readis.report.Report;
import readis.report.ReportFiles;
import readis.report.Student;

/// From a gradebook to its copy with the marks. The grader fails on `eve`, and gives the others 70, 71 and so on.
class UploadTest {

    @TempDir
    private Path root;
    private final StringBuilder output = new StringBuilder();
    private Scaling scaling = Scaling.UNDECIDED;

    private Path grade(Path roster, String column, String... folders) throws IOException {
        for (String folder : folders) {
            Files.createDirectories(root.resolve("class").resolve(folder));
        }
        Path results = root.resolve("marks");
        AtomicInteger score = new AtomicInteger(70);
        ClassList list = ClassList.read(root.resolve("class"), _ -> Map.of(), Optional.of(roster), Optional.of(column),
                results).outOf(100, scaling);
        new ClassRun(List.of("a"), GradedTasks.FIXED, Instructor.PLAIN, results, output::append)
                .run(list, 1, (student, card) -> {
                    if (student.name().equals("eve")) {
                        throw new IOException("the grader failed");
                    }
                    ReportFiles.write(new Report("suite", student.name(), "task", List.of(), "", ""), card);
                    return new ClassRun.Marks(List.of(score.getAndIncrement()), 100, "graded", List.of());
                });
        return results.resolve("upload/roster.csv");
    }

    private Path roster(String text) throws IOException {
        return Files.writeString(root.resolve("roster.csv"), text);
    }

    @Test
    void usage() throws IOException {
        String roster = """
                Student,ID,Lab 9 (31)
                    Points Possible,,100.00
                "Lee, Ada",ada,%s
                "Kim, Bo",bob,EX
                "Ng, Eve",eve,55.00
                """;
        assertThat(grade(roster(roster.formatted("12.50")), "Lab 9", "ada", "eve", "stranger"))
                .hasContent(roster.formatted("70"));
        assertThat(root.resolve("roster.csv")).hasContent(roster.formatted("12.50"));
    }

    @Test
    void otherAssignmentsAreLeftOut() throws IOException {
        assertThat(grade(roster("""
                Student,ID,Section,Notes,Lab 8 (30),Lab 9 (31),Final Score,Override Score,Group
                Points Possible,,,,5,100,(read only),,
                Ada,ada,A,ill,4,,80,85,
                """), "Lab 9", "ada")).hasContent("Student,ID,Section,Lab 9 (31)\nPoints Possible,,,100\nAda,ada,A,70\n");
        assertThat(grade(roster("Username,Quiz Points Grade,Lab Points Grade,End\nada,4,,#\n"), "Lab", "ada"))
                .hasContent("Username,Lab Points Grade,End\nada,70,#\n");
    }

    @Test
    void theDoubtsComeLastWithWhatToDo() throws IOException {
        grade(roster("ID,Lab\nada,\nbob,\neve,\n"), "Lab", "ada", "eve", "stranger");
        assertThat(output.toString().lines().dropWhile(line -> !line.startsWith("In doubt")).skip(1)).satisfiesExactly(
                line -> assertThat(line).isEqualTo("not graded eve: the grader failed. Fix that, and regrade."),
                line -> assertThat(line).startsWith("To decide a doubt yourself"),
                line -> assertThat(line).isEqualTo("    --settle eve=MARK"),
                line -> assertThat(line).startsWith("unmatched stranger: "),
                line -> assertThat(line).contains("To assign a submission"),
                line -> assertThat(line).startsWith("If a submission needs no mark"),
                line -> assertThat(line).matches(" +--settle .unmatched stranger."),
                line -> assertThat(line).startsWith("If you have imported this upload, export a fresh roster"));
    }

    @Test
    void whatIsNotANumberStaysAndEveryChangeIsListed() throws IOException {
        String roster = "ID,Lab\na,EX\nb,%s\nc,72.00\nd,N/A\ne,?\nf,85%%\ng,55.5\n";
        assertThat(grade(roster(roster.formatted("87.50")), "Lab", "a", "b", "c", "d", "e", "f"))
                .hasContent(roster.formatted("71"));
        assertThat(output.toString().lines()).containsSequence(
                "kept a: EX, because it is not a number. The mark would be 70",
                "replaced b: 87.50 by 71", "kept d: N/A, because it is not a number. The mark would be 73")
                .contains("kept g: 55.5, because there is no new mark");
    }

    @Test
    void aNumberMayLackItsLeadingZero() throws IOException {
        assertThat(grade(roster("ID,Lab\na,.50\n"), "Lab", "a")).hasContent("ID,Lab\na,70\n");
    }

    @Test
    void aPlatformsOwnSignForNoMarkIsEmpty() throws IOException {
        String roster = "ID,Praktikum 2 (Punkte),Quiz [Total Pts: 100 Score] |31\nada,%s,%s\nbob,-,\n";
        Path file = roster(roster.formatted("-", "Needs Grading"));
        assertThat(grade(file, "Praktikum 2 (Punkte)", "ada")).hasContent("ID,Praktikum 2 (Punkte)\nada,70\nbob,-\n");
        assertThat(grade(file, "Quiz", "ada")).hasContent(roster.formatted("-", 70));
        assertThat(output).doesNotContain("replaced ada", "kept");
    }

    @Test
    void anotherAttemptOnBlackboardGetsItsMark() throws IOException {
        String roster = "ID,Quiz [Total Pts: 100 Score] |31\nada,%s\nbob,%s\n";
        assertThat(grade(roster(roster.formatted("Needs Grading(10.00)", "Needs Grading(71.00)")), "Quiz", "ada", "bob"))
                .hasContent(roster.formatted(70, 71));
        assertThat(output).contains("replaced ada: Needs Grading(10.00) by 70").doesNotContain("replaced bob");
    }

    @Test
    void pointsAreNotScaledIntoAColumnOfPercentages() throws IOException {
        Path roster = roster("ID,Quiz [Total Pts: 20 Percentage] |31\nada,\n");
        assertThatThrownBy(() -> grade(roster, "Quiz", "ada")).hasMessageContaining("displayed as Percentage");
        scaling = Scaling.SCALED;
        assertThatThrownBy(() -> grade(roster, "Quiz", "ada")).hasMessageContaining("displayed as Percentage");
    }

    @Test
    void moodlesCommentsAreLeftOutInAnyLanguage() throws IOException {
        for (String date : List.of("\"Tuesday, 29 December 2026, 9:46 AM\"", "\"Dienstag, 29. Dezember 2026, 09:46\"",
                "2026年 12月 29日(火曜日) 09:46")) {
            String roster = "\uFEFFID,Name,Note,Max,Abgabe,Text,Bewertet%s\r\n"
                    + "Teilnehmer/in1,Ada Lee,%s,100," + date + ",Hallo,-%s\r\n"
                    + "Teilnehmer/in2,Bo Kim,5,100,-,," + date + "%s";
            Path file = roster(roster.formatted(",Kommentar", "", ",\"See <String>,\nand \"\"here\"\"\"", "," + date));
            assertThat(grade(file, "Note", "Ada Lee")).hasBinaryContent(roster.formatted("", 70, "", "").getBytes(UTF_8));
            file = roster(roster.formatted("", "", "", ""));
            assertThat(grade(file, "Note", "Ada Lee")).hasBinaryContent(roster.formatted("", 70, "", "").getBytes(UTF_8));
        }
    }

    @Test
    void aStudentsTextThatMoodleWouldMisreadIsLeftOut() throws IOException {
        String roster = "Identifier,Full name,Grade,Submitted%s,Graded\nParticipant 1,Ada Lee,%s,-%s,-\n";
        assertThat(grade(roster(roster.formatted(",Online text", "", ",\"a\\\"\"b\"")), "Grade", "Ada Lee"))
                .hasContent(roster.formatted("", 70, ""));
    }

    @Test
    void anotherMaximumNeedsAChoice() throws IOException {
        String roster = "Student,ID,Lab\nPoints Possible,,\"37,50\"\nAda,a,%s\nBo,b,%s\n";
        Path file = roster(roster.formatted("", ""));
        assertThatThrownBy(() -> grade(file, "Lab", "a", "b"))
                .hasMessageContainingAll("maximum is 37.5, but the grader's is 100", "--scale", "--no-scale");
        assertThat(output).isEmpty();
        scaling = Scaling.UNSCALED;
        assertThat(grade(file, "Lab", "a", "b")).hasContent(roster.formatted(70, 71));
        scaling = Scaling.SCALED;
        assertThat(grade(file, "Lab", "a", "b")).hasContent(roster.formatted("\"26,25\"", "\"26,63\""));
        for (String without : List.of("ID,Lab\na,\n", "ID,Lab\nPoints Possible,0.00\na,\n")) {
            assertThatThrownBy(() -> grade(roster(without), "Lab", "a")).hasMessageContaining("--scale needs a maximum");
        }
    }

    @Test
    void aReadOnlyColumnIsRefusedInAnyLanguage() {
        for (String mark : List.of("(read only)", "(schreibgeschützt)")) {
            assertThatThrownBy(() -> grade(roster("Student,ID,Final Score\nPoints Possible,," + mark + "\nAda,a,5\n"),
                    "Final Score", "a")).hasMessageContaining("column 'Final Score' is marked " + mark);
        }
    }

    @Test
    void aRemarkDoesNotHideAStudent() throws IOException {
        String roster = "ID,Notes,Lab\n,,Muted\nada,muted,%s\n";
        assertThat(grade(roster(roster.formatted("")), "Lab", "ada")).hasContent(roster.formatted(70));
    }

    @Test
    void allOtherBytesStay() throws IOException {
        String text = "Noten\r\n\r\nID;Text;Note;Rest\r\n"
                + "ada;\"a;\"\"b\"\"\r\nbob;c\n\u0081é\";%s;=1\rbob;5\" x%s\n;;\ncy%s";
        for (Charset charset : List.of(ISO_8859_1, UTF_8, UTF_16LE, UTF_16BE)) {
            String whole = (charset.equals(ISO_8859_1) ? "" : "\uFEFF") + text;
            Path roster = Files.write(root.resolve("roster.csv"), whole.formatted("\"1,5\"", "", "").getBytes(charset));
            assertThat(grade(roster, "note", "ada", "bob", "cy"))
                    .hasBinaryContent(whole.formatted("70", ";71", ";;72").getBytes(charset));
        }
    }

    @Test
    void aCarriageReturnInACellMovesNoMark() throws IOException {
        String roster = "ID,Lab,Comment\nada,,\"a\r\"\nbob,%s,\ncy,,\n";
        assertThat(grade(roster(roster.formatted("")), "Lab", "bob"))
                .hasBinaryContent(roster.formatted("70").getBytes(UTF_8));
    }

    @Test
    void aTeamIsGradedOnceAndEachMemberGetsTheCard() throws IOException {
        assertThat(grade(roster("ID,Team,Lab\nada,blue,\nbob,red,\ncy,blue,\n"), "Lab", "blue", "red"))
                .hasContent("ID,Team,Lab\nada,blue,70\nbob,red,71\ncy,blue,70\n");
        assertThat(root.resolve("marks/cards/cy/card.txt")).content().startsWith("blue");
    }

    @Test
    void aWrongColumnIsRefusedBeforeAnyoneIsGraded() throws IOException {
        Path roster = roster("ID,Name,Lab (1),Lab (2)\nada,Ada Lee,,\n");
        Map.of("Quiz", "one of these: 'ID', 'Name'", "Lab", "several columns", "Name", "identifies the students")
                .forEach((column, message) ->
                        assertThatThrownBy(() -> grade(roster, column, "ada")).hasMessageContaining(message));
        assertThat(root.resolve("marks")).doesNotExist();
    }

    @Test
    void theRosterIsNeverOverwritten() throws IOException {
        Path upload = grade(roster("ID,Lab,Quiz\nada,,\n"), "Lab", "ada");
        assertThatThrownBy(() -> grade(upload, "Quiz", "ada")).hasMessageContaining("would overwrite the roster");
        assertThat(upload).hasContent("ID,Lab,Quiz\nada,70,\n");
    }

    @Test
    void aQuoteThatIsNeverClosedIsRefused() {
        assertThatThrownBy(() -> grade(roster("ID,Name,Lab\nada,Ada,\nbob,\"Bo Kim,\ncy,Cy,\n"), "Lab", "bob"))
                .hasMessageContaining("line 3 has a quote that is never closed");
    }
}
