package readis.report.run;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import readis.report.FileNames;
import readis.report.Student;

/// From an export and a gradebook to the sheet. The grader gives a point per file or folder, and notes their names.
class ClassRunTest {

    @TempDir
    private Path root;
    private final StringBuilder printed = new StringBuilder();
    private boolean isComplete;

    private void export(String... names) throws IOException {
        Path folder = Files.createDirectories(root.resolve("class"));
        for (String name : names) {
            Path file = FileNames.resolve(folder, name);
            Files.createDirectories(file.getParent());
            Files.writeString(file, "");
        }
    }

    private List<String> rows(String roster) throws IOException {
        return rows(Optional.of(Files.writeString(root.resolve("roster.csv"), roster)));
    }

    private List<String> rows(Optional<Path> roster) throws IOException {
        Path results = root.resolve("marks");
        ClassList list = ClassList.read(root.resolve("class"), _ -> Map.of(), roster, Optional.empty(), results);
        isComplete = new ClassRun(List.of("a"), GradedTasks.FIXED, Instructor.PLAIN, results, printed::append)
                .run(list, 2, (student, _) -> {
            List<String> notes = new ArrayList<>(student.notes());
            student.parts().forEach(part -> notes.add(part.name()));
            return new ClassRun.Marks(List.of(student.parts().size()), 9, "graded", notes);
        });
        return Files.readAllLines(results.resolve(GradeSheet.FILE)).stream().skip(1).map(row -> row.replace("\"", ""))
                .toList();
    }

    @Test
    void usage() throws IOException {
        export("ada.zip", "ada_report.pdf", "adam/run.sh", "eve.pdf");
        assertThat(rows(Optional.empty())).containsExactly("ada,2,9,2,1,graded,ada.zip ada_report.pdf",
                "adam,1,9,1,1,graded,adam", "eve.pdf,1,9,1,1,graded,eve.pdf");
        assertThat(isComplete).isTrue();
    }

    @Test
    void aFailedCleanUpDoesNotFailTheRun() throws IOException {
        export("ada.zip");
        Path results = root.resolve("marks");
        ClassList list = ClassList.read(root.resolve("class"), _ -> Map.of(), Optional.empty(), Optional.empty(), results);
        boolean hasNoDoubts = new ClassRun(List.of("a"), GradedTasks.FIXED, Instructor.PLAIN, results, printed::append)
                .run(list, 1, (_, _) -> {
            // A folder with content cannot be deleted as a file.
            Files.createDirectories(new ResultsFolder(results).pending().sheet().resolve("content"));
            return new ClassRun.Marks(List.of(9), 9, "graded", List.of());
        });
        assertThat(hasNoDoubts).isTrue();
        assertThat(results.resolve(GradeSheet.FILE)).content().contains("ada");
    }

    @Test
    void canvasIsMatchedByItsNumberEvenIfTwoStudentsShareAName() throws IOException {
        export("leeada_17_901_run-1.sh", "leeada_LATE_17_902_answers.pdf", "leeada_19_903_a.zip", "kimbo_20_text.html");
        assertThat(rows("""
                Student,ID,SIS User ID,Lab 9 (31)
                    Points Possible,,,100
                "Lee, Ada",17,00417,
                "Lee, Ada",18,00418,
                "Kim, Bo",20,,
                """)).containsExactly("17,2,9,2,1,graded,run.sh answers.pdf,Lee, Ada,leeada_17",
                "18,,,,1,missing,No submission was found.,Lee, Ada,",
                "20,1,9,1,1,graded,kimbo_20_text.html,Kim, Bo,kimbo_20",
                "unmatched leeada_19_903_a,1,9,1,1,graded,It matches no student in the roster. a.zip,,leeada_19_903_a");
        assertThat(printed).containsPattern("18 Lee, Ada +missing\n")
                .contains("unmatched leeada_19_903_a: It matches no student");
        assertThat(isComplete).isFalse();
    }

    @Test
    void moodlesNumberIsNotAStudentId() throws IOException {
        export("Zoë Ng_2_assignsubmission_file/a.zip", "Zoë Ng_2_assignsubmission_onlinetext/onlinetext.html",
                "Bo Kim_1_assignsubmission_file_/a.zip");
        assertThat(rows("First name,Last name,ID\nZoe,Ng,1\nBo,Kim,2\n")).map(row -> row.substring(0, 3))
                .containsExactly("1,2", "2,1");
        assertThat(rows("Identifier,Full name\nParticipant 1,B Kim\nParticipant 2,Z Ng\n")).map(row -> row.substring(0, 15))
                .containsExactly("Participant 1,1", "Participant 2,2");
    }

    @Test
    void anAmbiguousNameIsNotGuessed() throws IOException {
        export("Bo Kim_1_assignsubmission_file/a.zip", "ada/a", "ada.zip");
        assertThat(rows("Name,Username\nBo Kim,bk1\nBo Kim,bk2\nA L,ada\n")).hasSize(6)
                .filteredOn(row -> row.contains(",missing,No submission could be matched")).hasSize(3);
    }

    @Test
    void onBlackboardTheLastAttemptCounts() throws IOException {
        export("Lab_9_lee_attempt_2026-03-01-17-45-09.txt", "Lab_9_lee_attempt_2026-03-01-17-45-09_old.zip",
                "Lab_9_lee_attempt_2026-03-02-08-00-00.txt", "Lab_9_lee_attempt_2026-03-02-08-00-00_new.zip",
                "Lab_9_mary_lee_attempt_2026-03-01-10-00-00.txt");
        List<String> rows = rows("Last Name\tUsername\nLee\tlee\n");
        assertThat(rows.getFirst()).startsWith("lee,2,").contains("Ignored the attempt from 2026-03-01-17-45-09", "new.zip");
        assertThat(rows).hasSize(2).last().asString().startsWith("unmatched Lab_9_mary_lee");
    }

    @Test
    void theSetUpIsSuspectIfMostSubmissionsFailForOneCause() throws IOException {
        List<String> error = List.of("no _ in Java 17");
        ClassRun.Marks uncompiled = new ClassRun.Marks(List.of(0), 1, "compile error", error, error, true);
        ClassRun.Marks wrong = new ClassRun.Marks(List.of(0), 1, "graded", List.of());
        ClassRun.Marks starter = new ClassRun.Marks(List.of(0), 1, "graded", List.of("A.java was not submitted"));
        ClassRun.Marks untidy = new ClassRun.Marks(List.of(0), 1, "graded", List.of("Ignored B.java"), List.of(), false);
        assertThat(succeeds(uncompiled)).isTrue();
        assertThat(succeeds(uncompiled, new ClassRun.Marks(List.of(0), 1, "stopped", List.of("no start")))).isTrue();
        assertThat(succeeds(untidy, untidy)).isTrue();
        assertThat(printed).doesNotContain("same reason: Ignored");
        assertThat(succeeds(starter, starter)).isFalse();
        assertThat(printed).contains("not graded 0; 1: 2 of 2 submissions", "Otherwise settle it");
        assertThat(succeeds(wrong, wrong)).isTrue();
        assertThat(succeeds(uncompiled, uncompiled, wrong)).isFalse();
        ClassRun.Marks right = new ClassRun.Marks(List.of(1), 1, "graded", List.of());
        assertThat(succeeds(uncompiled, uncompiled, right)).isTrue();
        assertThat(succeeds(starter, starter, starter, right)).isTrue();
        assertThat(succeeds(uncompiled, uncompiled, uncompiled, right)).isFalse();
        assertThat(printed).contains("not graded 0; 1; 2: 3 of 4 submissions got no points for the same reason: no _ in");
    }

    private boolean succeeds(ClassRun.Marks... marks) throws IOException {
        export((marks.length - 1) + "/a");
        ClassList list = ClassList.read(root.resolve("class"), _ -> Map.of(), Optional.empty(), Optional.empty(), root);
        return new ClassRun(List.of("a"), GradedTasks.FIXED, Instructor.PLAIN, root, printed::append)
                .run(list, 1, (student, _) -> marks[Integer.parseInt(student.name())]);
    }

    @Test
    void namesThatOnlyResembleCanvasAreNotMerged() throws IOException {
        export("lab_9_1001_ada.zip", "lab_9_1002_bob.zip");
        assertThat(rows(Optional.empty())).hasSize(2);
    }

    @Test
    void aRosterIsReadAsSpreadsheetsSaveIt() throws IOException {
        export("00417.zip");
        String text = "Grades, spring\r\n\r\nName;Student ID;\r\n José ;=\"00417\";\r\n;;\r\n";
        for (byte[] bytes : List.of(text.getBytes(ISO_8859_1), ("\uFEFFsep=;\n" + text).getBytes(UTF_8),
                ("\uFEFF" + text.replace(';', '\t')).getBytes(UTF_16LE))) {
            assertThat(rows(Optional.of(Files.write(root.resolve("roster.csv"), bytes))))
                    .containsExactly("'00417,1,9,1,1,graded,'00417.zip,José,'00417");
        }
        assertThat(rows("Lab 9,ID,Student\n100,,Points Possible\n,417.0,Ada\n")).singleElement().asString()
                .startsWith("417,1,");
    }

    @Test
    void anIdCannotNameAnotherFolder() throws IOException {
        export("ada.zip", "card.txt");
        rows("ID\n../../class\nada\n");
        assertThat(root.resolve("class/card.txt")).exists();
    }

    @Test
    void aDamagedRosterIsRefusedWithItsLine() throws IOException {
        export("ada.zip");
        Map.of("ada\nbob\n", "no column of IDs", "ID\n1\n2\n1\n", "lines 2 and 4", "ID,Name\n1,A\n,B\n", "line 3 has no ID",
                "ID\n2.02E+11\n", "rounded", "Name,ID\nLee, Ada,1\n", "line 2 has more cells", "PK\3\4\0", "save it as CSV",
                "ID\n21/7\n21_7\n", "would share a card", "ID\nzoë\nZoe\u0308\n", "would share a card")
                .forEach((roster, message) -> assertThatThrownBy(() -> rows(roster)).hasMessageContaining(message));
    }
}
