package readis.site;

import static org.assertj.core.api.Assertions.assertThat;
import static readis.site.SmallExample.PAGE;
import static readis.site.SmallExample.TEST;
import static readis.site.SmallExample.TILL;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import readis.build.Processes;

/// `./readis book --path` after a reader's edit of a [SmallExample].
@Tag("ci")
class OnePathTest {

    private final StringWriter terminal = new StringWriter();
    private SmallBook book;

    @BeforeEach
    void create(@TempDir Path folder) throws IOException {
        book = SmallExample.in(folder);
    }

    private int run(String module) {
        return new CommandLine(new BookCommand()).setOut(new PrintWriter(terminal)).setErr(new PrintWriter(terminal))
                .execute("--project", book.root().toString(), "--path", module);
    }

    private Document writePath() throws IOException {
        assertThat(run("shop/")).as("%s", terminal).isZero();
        return book.page(PAGE);
    }

    @Test
    void usage() throws IOException {
        book.edit(TILL, ": tax(20)", ": tax(30)");
        Document page = writePath();
        assertThat(terminal.toString()).contains("<60+3>", "\"(c) A scan\", at ShopExampleTest.java:33: assertEquals(");
        assertThat(page.select(".moment:not([hidden]) h3").eachText()).containsExactly("(c) A scan");
        assertThat(page.select(".failed").eachAttr("data-line")).containsExactly("33");
        assertThat(book.site().resolve("index.html")).doesNotExist();
        assertThat(terminal.toString()).doesNotContain("passes");
    }

    @Test
    void anEditThatTheExampleMissesIsNamedAndLeadsToTheProperties() throws IOException, InterruptedException {
        git("init");
        git("add", ".");
        git("-c", "user.name=test", "-c", "user.email=test@example.org", "commit", "-m", "The shop");
        assertThat(writePath().select(".edited")).isEmpty();
        book.edit(TILL, "price > 0", "price >= 0");
        assertThat(writePath().select(".edited").text()).contains("You have edited Till.", "describe the unedited code");
        assertThat(terminal.toString()).containsSubsequence("The example passes.", "./readis test shop");
    }

    /// Ignores the user's settings, such as signed commits, and the variables that a Git hook sets.
    private void git(String... arguments) throws IOException, InterruptedException {
        ProcessBuilder git = new ProcessBuilder(Stream.concat(Stream.of("git"), Stream.of(arguments)).toList())
                .directory(book.root().toFile()).redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.DISCARD);
        git.environment().keySet().retainAll(List.of("PATH"));
        assertThat(Processes.run(git).status()).isZero();
    }

    @Test
    void aPathWithoutAnExampleLinksThePagesThatExist() throws IOException {
        book.edit("shop/README.md", "[the example](src/test/java/shop/ShopExampleTest.java)", "`sell`");
        assertThat(writePath().select("a[href]").eachAttr("href")).isNotEmpty().allMatch(href -> href.startsWith("#"));
        book.write();
        String inWholeBook = book.page(PAGE).html();
        assertThat(writePath().html()).isEqualTo(inWholeBook);
    }

    @Test
    void anUnknownModuleIsRefused() {
        assertThat(run("shoe")).isOne();
        assertThat(terminal.toString()).contains("no guided path in 'shoe': expected one of shop");
    }

    @Test
    @Tag("slow")
    void aStepShowsItsFigure() throws IOException {
        book.edit("shop/README.md", "Cents need", "![Growth](../docs/figures/rehashing.svg)\n\nCents need");
        Document page = writePath();
        assertThat(book.site().resolve("shop").resolve(page.select("figure img").attr("src"))).isRegularFile();
        assertThat(page.select("#step-1 figure + p").text()).isEqualTo("Cents need no rounding.");
    }

    @Test
    @Tag("slow")
    void momentsAreNumberedAsTheyRunAndNeedNoFullStop() throws IOException {
        book.edit(TEST, "scan();", "");
        book.edit(TEST, "left.add(1);", "left.add(1); scan();");
        book.edit(TEST, "**A scan.** It reads one byte.", "**A scan**");
        book.edit(TEST, "**A refund.**", "**A refund**.");
        assertThat(writePath().select(".moment h3").eachText()).containsExactly("(a) A scan", "(b) A sale", "(c) A refund");
    }

    @Test
    @Tag("slow")
    void anExceptionBetweenMomentsNamesItsMethodAndTheTestsLine() throws IOException {
        book.edit(TEST, "left.add(2)", "left.add(-2)");
        assertThat(writePath().select(".failed")).isEmpty();
        assertThat(terminal.toString()).contains("Till.add (line 22)", "Outside the moments, at ShopExampleTest.java:15");
    }
}
