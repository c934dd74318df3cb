package readis.report;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.w3c.dom.Document;
import readis.report.Report.Item;

class ReportFilesTest {

    @TempDir
    private Path folder;

    private static Report failingWith(String output) {
        List<Item> items = List.of(new Item("9", "PING", 40, true, List.of("PRO-1"), "", false, 5),
                new Item("10", "ECHO", 60, false, List.of(), output, true, 1500));
        return new Report("demo", "A server", "stage", items, "", output);
    }

    @Test
    void usage() throws IOException {
        ReportFiles.write(failingWith("no reply\n"), folder);
        assertThat(folder.resolve("card.txt")).hasContent("""
                A server                                                  40 / 100
                 ok 9   PING                                                40/40   PRO-1
                 X  10  ECHO                                                 0/60
                no reply
                """);
    }

    @Test
    void gradescopeShowsAHiddenItemOnlyAfterTheDueDate() {
        JsonObject results = JsonParser.parseString(ReportFiles.gradescope(failingWith("secret"))).getAsJsonObject();
        assertThat(results.get("score").getAsInt()).isEqualTo(40);
        assertThat(results.get("output").getAsString()).isEmpty();
        assertThat(results.getAsJsonArray("tests").get(1)).isEqualTo(JsonParser.parseString("""
                {"number": "10", "name": "ECHO", "score": 0, "max_score": 60, "status": "failed", "output": "secret",
                 "output_format": "text", "tags": [], "visibility": "after_due_date"}"""));
    }

    @Test
    void anyOutputStaysText() throws Exception {
        ReportFiles.write(failingWith("\0\033[2J\ud800</failure>\n````\n# heading"), folder);
        String escaped = "\\x00\\x1b[2J\\ud800</failure>\n````\n# heading";
        Document xml = DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(folder.resolve("junit.xml").toFile());
        assertThat(xml.getElementsByTagName("failure").item(0).getTextContent()).isEqualTo(escaped);
        assertThat(Files.readString(folder.resolve("card.md"))).endsWith(escaped + "\n`````\n");
    }

    @Test
    void deletingLeavesOtherFilesAlone() throws IOException {
        ReportFiles.write(failingWith(""), folder);
        Files.writeString(folder.resolve(ReportFiles.TRANSCRIPT), "");
        Files.writeString(folder.resolve("notes.txt"), "");
        ReportFiles.delete(folder);
        assertThat(folder.toFile().list()).containsExactly("notes.txt");
    }
}
