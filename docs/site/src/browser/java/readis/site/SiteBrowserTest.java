package readis.site;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.Media;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.text.PDFTextStripper;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import readis.chromium.Wcag;

/// The site's scripts, its accessibility and its PDF, in Chromium.
@Tag("ci")
class SiteBrowserTest extends BrowserSuite {

    private static SmallBook book;

    @BeforeAll
    static void writeTheBook(@TempDir Path folder) throws IOException {
        book = SmallBook.in(folder);
        book.addExercise();
        addLongPages();
        // The manual ranks like the chapters, so the passing mention of a bucket moves to the reference.
        book.add("docs/manual/settings.md", "# Settings\n");
        book.add("docs/reference/sizes.md", "# Sizes\n## Limits\nA bucket has a limit.\n");
        book.write();
    }

    /// A page with wide listings and a wide table, and enough exercises for the contents to scroll.
    private static void addLongPages() throws IOException {
        book.add("docs/listings.md", """
                # Listings
                ## An edit
                ```java Counter.next
                int next() { return -1; } // %1$s
                ```
                ```diff
                 if (a) {
                -    old();
                +    ++count;
                +
                +-x;
                 }
                ```
                | name | meaning |
                |---|---|
                | `%1$s` | long |
                """.formatted("wide".repeat(60)) + "\nSee [tables](tables.md).\n".repeat(40));
        for (int number = 10; number < 60; number++) {
            book.add("exercises/%sa/README.md".formatted(number), "# Exercise " + number + "\n");
        }
    }

    private void open(String address) {
        page.navigate(book.site().resolve(address).toUri().toString());
    }

    @ParameterizedTest
    @ValueSource(strings = {"search.js", "members.js"})
    void aScriptOfTheSearchThatFailsToLoadIsReportedAndRequestedAgain(String name) throws IOException {
        Path script = book.site().resolve("assets").resolve(name);
        Path aside = Files.move(script, script.resolveSibling("aside"));
        try {
            open("index.html");
            page.locator("#search").fill("listings");
            page.locator("#found li").getByText("could not be loaded").waitFor();
        } finally {
            Files.move(aside, script);
        }
        page.keyboard().press("Enter");
        assertThat(page).hasURL(Pattern.compile("listings.html"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"index.html", "tables.html", "listings.html", "exercises/01a-ping/README.html",
        "source/exercises/01a-ping/index.html", "source/" + SmallBook.OLD_SOURCE + ".html"})
    void aPageMeetsWcag(String address) {
        open(address);
        Wcag.check(page);
    }

    @Test
    void theResultsOfASearchMeetWcagAndNeverCoverTheFocus() {
        open("tables.html");
        page.keyboard().press("Control+k");
        page.keyboard().type("bucket");
        assertThat(page.locator("#found-count")).hasText("Results: 2");
        Wcag.check(page);
        page.keyboard().press("Tab");
        assertThat(page.locator("#found a").first()).isFocused();
        page.locator("main p a").first().focus();
        assertThat(page.locator("#found")).isHidden();
    }

    @Test
    void theResultsWorkByKeyboardAndCloseOnAClickElsewhere() {
        open("index.html");
        page.locator("#search").fill("bucket");
        assertThat(page.locator("#found a")).hasCount(2);
        for (String key : List.of("ArrowDown", "ArrowDown", "ArrowUp")) {
            page.keyboard().press(key);
        }
        assertThat(page.locator("#found a").first()).isFocused();
        page.locator("main th").last().click();
        assertThat(page.locator("#found")).isHidden();
    }

    /// The page is read in the same task as the events, before any script of the search can have loaded.
    @Test
    void theSearchSaysThatItsIndexIsLoading() {
        open("index.html");
        Locator field = page.locator("#search");
        assertThat(field.evaluate("""
                field => {
                  field.focus();
                  field.value = 'bucket';
                  field.dispatchEvent(new Event('input'));
                  return [field.placeholder, found.checkVisibility() && found.textContent];
                }""")).isEqualTo(List.of("Loading the search index …", "Loading the search index …"));
        assertThat(page.locator("#found a")).hasCount(2);
        assertThat(field).hasAttribute("placeholder", "Search the book (Ctrl+K)");
    }

    @Test
    void enterWaitsForTheFirstResults() {
        open("index.html");
        page.locator("#search").evaluate("""
                field => {
                  field.value = 'bucket';
                  field.dispatchEvent(new KeyboardEvent('keydown', {key: 'Enter'}));
                }""");
        assertThat(page).hasURL(Pattern.compile("tables.html#growth$"));
    }

    @Test
    void resultsThatArriveAfterTheReaderHasLeftStayClosed() {
        open("index.html");
        page.locator("#search").evaluate("""
                field => {
                  field.focus();
                  field.value = 'bucket';
                  field.dispatchEvent(new Event('input'));
                  field.blur();
                }""");
        assertThat(page.locator("#found a")).hasCount(2);
        assertThat(page.locator("#found")).isHidden();
    }

    @Test
    void theFirstLinkSkipsTheContents() {
        open("listings.html");
        page.keyboard().press("Tab");
        assertThat(page.locator(".skip")).isFocused();
        assertThat(page.locator(".skip").boundingBox().width).isGreaterThan(50);
        page.keyboard().press("Enter");
        page.keyboard().press("Tab");
        assertThat(page.locator("main :focus")).hasText("An edit");
        page.keyboard().press("Enter");
        assertThat(page).hasURL(Pattern.compile("listings.html#an-edit$"));
    }

    @Test
    void theHeaderNeverCoversTheFocus() {
        open("listings.html");
        page.locator("main p a").last().focus();
        for (int press = 0; press < 39; press++) {
            page.keyboard().press("Shift+Tab");
            assertThat(page.locator(":focus").boundingBox().y).isGreaterThan(page.locator("header").boundingBox().height);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aDiffIsCopiedAsItsNewCode(boolean hasClipboardApi) {
        if (!hasClipboardApi) {
            page.addInitScript("delete Navigator.prototype.clipboard");
        }
        open("listings.html");
        assertThat(copiedBy(page.locator(".copy").last())).isEqualTo("if (a) {\n    ++count;\n\n-x;\n}\n");
        assertThat(copiedBy(page.locator(".copy").first())).isEqualTo(page.locator("pre.java code").textContent());
    }

    private String copiedBy(Locator button) {
        button.click();
        assertThat(button).hasText("Copied");
        page.evaluate("document.body.append(document.createElement('textarea'))");
        Locator pasted = page.locator("textarea").last();
        pasted.press("ControlOrMeta+v");
        return pasted.inputValue();
    }

    @Test
    void theContentsShowTheCurrentPageAlsoAfterZoomingOut() {
        open("exercises/59a/README.html");
        assertThat(page.locator(".contents [aria-current]")).isInViewport();
        page.setViewportSize(640, 360);
        page.reload();
        assertThat(page.locator(".contents [aria-current]")).isHidden();
        page.setViewportSize(1280, 720);
        assertThat(page.locator(".contents [aria-current]")).isInViewport();
    }

    @Test
    void aFigureStepsWithButtonsAndKeys() {
        open("tables.html");
        Locator shown = page.locator(".steps img:visible");
        assertThat(shown).hasAttribute("src", "figures/rehashing/1.svg");
        page.locator(".steps .next").click();
        page.keyboard().press("ArrowRight");
        assertThat(shown).hasAttribute("src", "figures/rehashing/3.svg");
        page.keyboard().press("End");
        page.keyboard().press("ArrowRight");
        page.locator(".steps .previous").click();
        assertThat(shown).hasAttribute("src", "figures/rehashing/4.svg");
        page.locator(".steps .all").click();
        assertThat(shown).hasCount(5);
        assertThat(shown.evaluateAll("images => images.every(image => image.naturalWidth > 0)")).isEqualTo(true);
    }

    @Test
    void aChapterRanksAboveTheReference() {
        open("index.html");
        page.locator("#search").fill("bucket");
        assertThat(page.locator("#found a")).hasText(new String[] {"1 · Tables › Growth", "Sizes › Limits"});
    }

    @Test
    void theSearchTakesQuestionsAndUnfinishedWords() {
        open("index.html");
        for (String query : List.of("how does expiry work", "split-brain", "expirat", "GET", "title:brain^ *")) {
            page.locator("#search").fill("zzz");
            assertThat(page.locator("#found")).hasText("Nothing found.");
            page.locator("#search").fill(query);
            assertThat(page.locator("#found a").first()).hasText("2 · Logs › Expiration");
        }
    }

    @Test
    void tooltipsSurviveHighlighting() throws IOException {
        open("source/" + SmallBook.OLD_SOURCE + ".html");
        assertThat(page.locator("abbr:has(.hljs-comment)")).hasAttribute("title", "expired");
        assertThat(page.locator("abbr")).hasText(new String[] {"dead", "Stage", "AofRoom", "Dead", "also"});
        assertThat(page.locator("pre").textContent()).isEqualTo(Files.readString(book.root().resolve(SmallBook.OLD_SOURCE)));
    }

    @Test
    void onPaperOnlyTheRestOfAWrappedLineHasAnArrow() {
        String code = "/* a comment\n   of two lines */\n\n    call(" + "argument, ".repeat(20) + "last);\n";
        open("listings.html");
        Locator listing = page.locator("pre.java code");
        listing.evaluate("(code, text) => { code.textContent = text; highlight(code, 'java'); }", code);
        page.pdf();
        page.emulateMedia(new Page.EmulateMediaOptions().setMedia(Media.PRINT));
        assertThat(listing.textContent()).isEqualTo(code);
        assertThat(listing.locator(".line").evaluateAll(
                "lines => lines.map(line => parseFloat(getComputedStyle(line, '::after').height) > 5)"))
                .isEqualTo(List.of(false, false, true));
    }

    @Test
    void thePdfRefersToItsOwnPagesAndToNoLocalFile() throws IOException, InterruptedException {
        Path pdf = book.site().resolve("the book.pdf");
        book.write().print(Chromium.find().orElseThrow(), pdf);
        assertThat(book.page("index.html").select("h1 + p > a").eachAttr("href")).containsExactly("the%20book.pdf");
        assertThat(Files.readString(pdf, StandardCharsets.ISO_8859_1))
                .startsWith("%PDF").contains("/Dest /page2-growth", "https://redis.io").doesNotContain("file:/");
        try (PDDocument printed = Loader.loadPDF(pdf.toFile())) {
            assertThat(textAt(printed, "Answers")).contains("Answers");
            assertThat(textAt(printed, "Answer: no. 1 on page")).contains("Eight.");
            assertThat(textAt(printed, "asked on page")).contains("Answer: no. 1").doesNotContain("Eight.");
        }
    }

    /// The text of the page whose number follows the first `label`.
    private static String textAt(PDDocument pdf, String label) throws IOException {
        PDFTextStripper reader = new PDFTextStripper();
        reader.setSortByPosition(true);
        int number = Integer.parseInt(Pattern.compile(Pattern.quote(label) + " (\\d+)").matcher(reader.getText(pdf))
                .results().findFirst().orElseThrow().group(1));
        reader.setStartPage(number);
        reader.setEndPage(number);
        return reader.getText(pdf);
    }
}
