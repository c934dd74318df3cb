package readis.site;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.jsoup.select.Elements;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Contents, figures, source pages and the print edition of a [SmallBook].
class SiteTest {

    private SmallBook book;

    @BeforeEach
    void write(@TempDir Path folder) throws IOException {
        book = SmallBook.in(folder);
        book.write();
    }

    @Test
    void theContentsTakeOrderAndNumbersFromTheFrontPage() throws IOException {
        assertThat(book.page("index.html").select(".contents a").eachText())
                .containsExactly("Book", "1 · Tables", "2 · Logs", "Settings", "Glossary");
    }

    @Test
    void theToolsAreAGroupOfTheirOwn() throws IOException {
        book.add("tools/main/README.md", "# Entry point\n");
        book.add("tools/check/README.md", "# Checker\n");
        book.write();
        assertThat(book.page("tools/check/README.html").select("nav h2:containsOwn(Tools) + ul a").eachText())
                .containsExactly("Entry point", "Checker");
    }

    @Test
    void aPageUnfoldsOnlyItsOwnPartOfTheContents() throws IOException {
        assertThat(book.page("reference/glossary.html").select(".part[open] > summary").eachText())
                .containsExactly("Reference");
        assertThat(book.page("manual/settings.html").select(".part[open] > summary").eachText())
                .containsExactly("Operator's manual");
    }

    @Test
    void aSolutionIsReachedOnlyByALinkThatWarns() throws IOException {
        book.addExercise();
        book.write();
        Document exercise = book.page("exercises/01a-ping/README.html");
        assertThat(exercise.select("a[href*=AFTER], a[href*=answer]").eachText())
                .containsExactly("AFTER.md (spoiler: the solution and the rubric)");
        assertThat(book.page("exercises/01a-ping/HINTS.html").select(".onwards .next").text()).isEqualTo("Settings →");
        Document after = book.page("exercises/01a-ping/AFTER.html");
        assertThat(after.select(".spoiler a").eachAttr("href")).containsExactly("answer/changes.html");
        assertThat(after.select(".onwards a, .contents [aria-current]").eachText()).containsExactly("Ping", "Ping");
        assertThat(book.page("source/exercises/01a-ping/index.html").select("main a").eachText()).containsExactly(
                "AFTER.md (spoiler: the solution and the rubric)", "HINTS.md", "README.md",
                "answer (spoiler: the sample answer)");
    }

    @Test
    void theSearchHasNoSolutionAndNothingFolded() throws IOException {
        book.addExercise();
        book.write();
        assertThat(book.site().resolve("assets/search.js")).content().contains("Task 1", "Hints are free", "A bucket moves")
                .doesNotContain("Rubric", "PONG", "Eight");
    }

    @Test
    void theFrontPageLinksThePdfOnlyIfTheSiteHoldsIt() throws IOException {
        assertThat(book.page("index.html").select("a[href$=.pdf]")).isEmpty();
        Files.writeString(book.site().resolve("readis.pdf"), "%PDF");
        book.write();
        assertThat(book.page("index.html").select("h1 + p > a").eachAttr("href")).containsExactly("readis.pdf");
    }

    @Test
    void eachStepOfAFigureIsAnImageWithItsCaption() throws IOException {
        Elements steps = book.page("tables.html").select("figure.steps img");
        assertThat(steps).hasSize(5);
        assertThat(steps.get(1).attr("alt")).startsWith("SET e. The fifth key");
        Document second = book.page(steps.get(1).attr("src"));
        assertThat(second.select("text.large").eachText()).containsExactly("SET e");
        assertThat(second.select("svg").attr("viewBox")).isEqualTo("0 0 400 " + steps.get(1).attr("height"));
    }

    @Test
    void anExampleCanBeReadAndDownloaded() throws IOException {
        Document page = book.page("source/docs/examples/Pause.java.html");
        assertThat(page.select("pre").text()).isEqualTo("class Pause { }");
        assertThat(book.site().resolve("source/docs/examples").resolve(page.select("a[download]").attr("href")))
                .hasContent("class Pause { }");
    }

    @Test
    void anOlderFileShowsTheStandardTerms() throws IOException {
        Document page = book.page("source/" + SmallBook.OLD_SOURCE + ".html");
        assertThat(tooltips(page)).containsExactly("dead: expired", "Stage: script runner", "AofRoom: a \"subsystem\"",
                "Dead: expired", "also: propagate");
        assertThat(page.select(".terms dt").eachText()).containsExactly("*Room", "also()", "dead", "Stage");
        assertThat(book.root().resolve(SmallBook.OLD_SOURCE)).hasContent(page.selectFirst("pre").wholeText());
    }

    @Test
    void aNewerFileHasTooltipsOnlyForTheClassThatItSees() throws IOException {
        assertThat(tooltips("lua/src/test/java/lua/A.java", "Stage dead")).containsExactly("Stage: script runner");
        assertThat(tooltips("b/src/main/java/b/B.java", "import lua.Stage;")).containsExactly("Stage: script runner");
        assertThat(tooltips("b/src/main/java/b/B.java", "Stage dead")).isEmpty();
    }

    private List<String> tooltips(String file, String source) throws IOException {
        book.add(file, source);
        book.add("docs/linking.md", "# Linking\n[The file](../%s)\n".formatted(file));
        book.write();
        return tooltips(book.page("source/" + file + ".html"));
    }

    private static List<String> tooltips(Document page) {
        return page.select("abbr").stream().map(term -> term.text() + ": " + term.attr("title")).toList();
    }

    @Test
    void thePrintEditionHasTheLossesAndTheLawsWithoutTheirTests() throws IOException {
        book.add("docs/reference/what-can-be-lost.md",
                "# Losses\n| setup | fault | loss |\n|---|---|---|\n| one | killed | all |\n");
        book.add("docs/reference/laws.md", """
                # Laws

                | law | statement | checked by |
                |---|---|---|
                | WIR-1 | Bytes arrive. | WireProperties |

                The link works.
                """);
        assertThat(Jsoup.parse(book.write().printEdition()).select("main").eachText())
                .contains("Laws law statement WIR-1 Bytes arrive. The link works.")
                .contains("Losses setup fault loss one killed all");
    }

    @Test
    void thePrintEditionIsSelfContained() throws IOException {
        Document edition = Jsoup.parse(book.write().printEdition());
        assertThat(edition.select("h1").eachText())
                .containsExactly("Contents", "Book", "Hash tables", "Logs", "Glossary", "Answers");
        assertThat(edition.select("main:contains(Eight.)").eachAttr("id")).containsExactly("answers");
        assertThat(edition.select("img").eachAttr("src")).hasSize(5)
                .allMatch(src -> book.site().resolve(src).toFile().exists());
        assertThat(edition.select("a").eachText()).contains("Redis").doesNotContain("Pause", "Settings");
        assertThat(edition.select("main p > code").text()).isEqualTo("Pause");
        String target = edition.selectFirst("main p > a:containsOwn(logs)").attr("href").substring(1);
        assertThat(edition.getElementById(target).previousElementSibling().text()).isEqualTo("Logs");
    }
}
