package readis.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Whose submission is whose. A result is `ID=SUBMISSION` for each row of the roster, with `-` for none.
class MatchingTest {

    private static final String WORKSHEET = """
            Identifier,Full name,Status,Group
            Participant 1,Ida Voss,Submitted,Team Red
            Participant 2,Bo Kim,Submitted,Team Blue
            Participant 3,Ada Lee,Submitted,Team Blue
            """;
    private static final String BRIGHTSPACE = """
            OrgDefinedId,Username,Last Name,First Name,End-of-Line Indicator
            #70417,#ivoss,Voss,Ida,#
            #70418,#bkim,Kim,Bo,#
            """;

    @TempDir
    private Path root;
    private ClassList list;

    /// A name that ends in `*` is a Moodle folder.
    private List<String> match(String roster, String... names) throws IOException {
        Path folder = Files.createTempDirectory(root, "class");
        for (String name : names) {
            Files.createDirectory(FileNames.resolve(folder, name.replace("*", "_assignsubmission_file")));
        }
        list = ClassList.read(folder, _ -> Map.of(), Optional.of(Files.writeString(root.resolve("roster.csv"), roster)),
                root.resolve("marks"));
        return list.rows().stream().filter(row -> row.line().isPresent()).map(row -> row.id() + "="
                + row.work().map(work -> work.name().replace("_assignsubmission_file", "")).orElse("-")).toList();
    }

    private List<String> unmatched() {
        return list.rows().stream().filter(row -> row.line().isEmpty()).map(row -> row.problem().orElseThrow()).toList();
    }

    @Test
    void usage() throws IOException {
        assertThat(match(WORKSHEET, "Team Blue_1*", "Team Red_2*"))
                .containsExactly("Participant 1=Team Red_2", "Participant 2=Team Blue_1", "Participant 3=Team Blue_1");
        assertThat(list.matching().orElseThrow().summary())
                .startsWith("Matched 2 of 2 submissions, 2 by the column 'Group'");
    }

    @Test
    void aTeamsNumberIsNeverAStudents() throws IOException {
        assertThat(match(WORKSHEET, "Team Green_1*")).allMatch(row -> row.endsWith("=-"));
        assertThat(match(WORKSHEET, "Team Green_1*", "Team Blue_3*")).startsWith("Participant 1=-");
        assertThat(match(WORKSHEET.replaceAll(",(Group|Team.*)", ""), "Team Blue_1*")).allMatch(row -> row.endsWith("=-"));
    }

    @Test
    void aGroupColumnDoesNotMakeIndividualWorkATeams() throws IOException {
        assertThat(match(WORKSHEET, "Bo Kim_2*")).containsExactly("Participant 1=-", "Participant 2=Bo Kim_2",
                "Participant 3=-");
        assertThat(match(WORKSHEET, "Bo Kim", "Ida Voss", "submitted")).endsWith("Participant 3=-");
    }

    @Test
    void canvasNamesATeamsFilesAfterTheGroupAndOneMember() throws IOException {
        String roster = "Student,ID,Section,Squad\nIda Voss,17,A,Team Blue\nBo Kim,18,A,Team Blue\nAda Lee,19,A,\n";
        assertThat(match(roster, "teamblue_18_901_a", "leeada_19_902_a"))
                .containsExactly("17=teamblue_18_901_a", "18=teamblue_18_901_a", "19=leeada_19_902_a");
        assertThat(match(roster, "teamblue_19_901_a")).allMatch(row -> row.endsWith("=-"));
    }

    @Test
    void moodleIsMatchedInAnyLanguage() throws IOException {
        for (String language : List.of("ID,Vollständiger Name|Teilnehmer/in", "Identifiant,Nom complet|Participant ",
                "識別子,氏名|参加者")) {
            String roster = language.replaceFirst("(.*)\\|(.*)", "$1\n$2801,Ida Voss\n$2802,Ida Voss\n$2803,Bo Kim\n");
            assertThat(match(roster, "Ida Voss_802*", "Bo Kim_803*")).map(row -> row.replaceFirst("^\\D+", ""))
                    .containsExactly("801=-", "802=Ida Voss_802", "803=Bo Kim_803");
        }
    }

    @Test
    void theAdviceCanBeFollowed() throws IOException {
        String roster = "ID,Name\nTeilnehmer/in801,Ida Voss\n";
        match(roster, "unknown");
        assertThat(list.matching().orElseThrow().advice()).contains("'Teilnehmer_in801'");
        assertThat(match(roster, "Teilnehmer_in801")).containsExactly("Teilnehmer/in801=Teilnehmer_in801");
    }

    @Test
    void aNameAndANumberOfDifferentStudentsAssignNothing() throws IOException {
        String roster = "ID,Name\n417,Ida Voss\n418,Bo Kim\n";
        for (String name : List.of("vossida_418_901_a", "Ida Voss_418")) {
            assertThat(match(roster, name)).containsExactly("417=-", "418=-");
            assertThat(unmatched()).containsExactly("Its name points at 417, but its number at 418.");
        }
        assertThat(match(WORKSHEET, "Ida Voss_2*")).allMatch(row -> row.endsWith("=-"));
        assertThat(unmatched()).singleElement().asString().startsWith("Its name points at Participant 1");
    }

    @Test
    void onBrightspaceTheLastAttemptCounts() throws IOException {
        String ida = "52011-9034 - Ida Voss - ";
        assertThat(match(BRIGHTSPACE, ida + "Oct 5, 2026 1224 PM", ida + "Oct 5, 2026 924 AM", ida + "Sep 30, 2026 101 PM",
                ida + "Oct 5, 2026 1259 AM", "index.html", "bkim"))
                .containsExactly("#ivoss=" + ida + "Oct 5, 2026 1224 PM", "#bkim=bkim");
        assertThat(unmatched()).isEmpty();
        assertThat(match(BRIGHTSPACE, ida + "5 octobre 2026 1224", ida + "30 septembre 2026 1301")).startsWith("#ivoss=-");
    }

    @Test
    void aSharedPrefixIsIgnored() throws IOException {
        assertThat(match(BRIGHTSPACE, "lab-9-ivoss", "lab-9-70418")).containsExactly("#ivoss=lab-9-ivoss",
                "#bkim=lab-9-70418");
        assertThat(match(BRIGHTSPACE, "mary-bkim", "ivoss")).endsWith("#bkim=-");
        assertThat(match("ID,Name\n1,Ida Voss\n2,Bo Kim\n", "team-1", "team-2")).containsExactly("1=-", "2=-");
    }

    @Test
    void columnsAreRecognizedByTheirCells() throws IOException {
        assertThat(match("Notes, automne\nMatricule;Nom;Prénom\n70417;Voss;Ida\n70418;Kim;Bo\n", "Ida Voss", "70418"))
                .containsExactly("70417=Ida Voss", "70418=70418");
    }
}
