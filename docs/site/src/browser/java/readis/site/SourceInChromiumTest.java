package readis.site;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static readis.site.SmallSource.SERVER;
import static readis.site.SmallSource.STORE;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Page;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import readis.chromium.Wcag;

/// The scripts and the accessibility of the source browser, on a [SmallSource] and a [SmallExample].
@Tag("ci")
class SourceInChromiumTest extends BrowserSuite {

    private static SmallBook book;
    private static SmallBook example;

    @BeforeAll
    static void writeTheBook(@TempDir Path folder) throws IOException {
        book = SmallSource.in(folder.resolve("source"));
        book.write();
        example = SmallExample.in(folder.resolve("example"));
        example.write();
    }

    private void open(String address) {
        page.navigate(book.site().resolve(address).toUri().toString());
    }

    private void openExample() {
        open(example.site().resolve(SmallExample.PAGE).toString());
    }

    private void press(String key, int times) {
        for (int i = 0; i < times; i++) {
            page.keyboard().press(key);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"source/index.html", "source/" + STORE + ".html", "source/" + STORE + ".uses.html",
        "store/core-idea.html"})
    void aPageMeetsWcag(String address) {
        open(address);
        Wcag.check(page);
    }

    @Test
    void coloursKeepTheTextAndTheLinks() throws IOException {
        open(SmallSource.page(SERVER));
        assertThat(page.locator("pre").textContent()).isEqualTo(Files.readString(book.root().resolve(SERVER)));
        assertThat(page.locator("#L8 .hljs-keyword")).hasText(new String[] {"final", "new"});
        page.locator("#L15 a:text('put')").click();
        assertThat(page.locator("span:has(> :target)")).containsText("public void put(int count)");
    }

    @Test
    void theNumberOfALineLinksItAlsoInAGuidedPath() {
        open("store/core-idea.html");
        page.locator("span:has-text('size += count') > .number").click();
        assertThat(page).hasURL(Pattern.compile("Store.java.html#L21$"));
        assertThat(page.locator(":target")).hasText("size += count;");
    }

    @Test
    void theKeyboardCanPassAListing() {
        open("store/core-idea.html");
        page.locator(".skip-listing").first().press("Enter");
        page.keyboard().press("Tab");
        assertThat(page.locator(".skip-listing").nth(1)).isFocused();
    }

    @Test
    void theArrowKeysStepThroughARunAndPassOverFoldedMethods() {
        openExample();
        Wcag.check(page);
        page.locator("#fold").check();
        press("ArrowRight", 8);
        assertThat(page.locator(".running samp:visible")).hasText(Pattern.compile("total 1 → 12"));
        page.locator("#fold").uncheck();
        press("ArrowLeft", 1);
        assertThat(page.locator(".running")).containsText("return price / 10");
        // axe takes a button that has scrolled partly under a sticky bar for one that is too small.
        page.evaluate("scrollTo(0, 0)");
        Wcag.check(page);
    }

    @Test
    void steppingKeepsTheSentenceInViewAndCollapsesTheMethodsThatDoNotRun() {
        openExample();
        assertThat(page.locator("[data-method=scan] pre")).isVisible();
        press("ArrowRight", 8);
        assertThat(page.locator("#sentence")).hasText("Each price gets its tax.");
        assertThat(page.locator("#sentence")).isInViewport();
        assertThat(page.locator("[data-method=scan] pre")).isHidden();
        page.locator("#whole-moment").click();
        assertThat(page.locator("[data-method=scan] pre")).isVisible();
    }

    @Test
    void thePlayerOpensFoldsAndShowsAnOutcomeOnlyAfterItsCall() {
        openExample();
        page.locator("#fold").check();
        page.locator("#player button:text('4 steps are in folded methods')").click();
        assertThat(page.locator("#open-folds")).isHidden();
        press("ArrowRight", 9);
        assertThat(page.locator(".running")).containsText("return price / 10");
        assertThat(page.locator(".shown span:has-text('gross 11')")).isHidden();
        press("ArrowRight", 1);
        assertThat(page.locator(".shown span:has-text('gross 11')")).isVisible();
    }

    @Test
    void anOutcomeDoesNotWaitForAFoldedCall() {
        openExample();
        page.locator("#fold").check();
        press("ArrowRight", 7);
        assertThat(page.locator(".now span:has-text('gross 11')")).isVisible();
    }

    @Test
    void aMethodShowsOneCallAtATime() {
        openExample();
        page.locator("[aria-label='Next call of add']:visible").click();
        assertThat(page.locator("[data-method=add] .calls span:visible")).hasText("call 2 of 2 on left");
        assertThat(page.locator(".ran:has-text('total +=') samp:visible")).containsText("total 12 → 34");
    }

    @Test
    void aMethodThatDoesNotRunKeepsItsColoursAndItsLinkSelectsAMoment() {
        openExample();
        String colour = (String) page.locator(".ran .hljs-keyword").first().evaluate("word => getComputedStyle(word).color");
        assertThat(page.locator("[data-method=scan] .hljs-keyword").first()).hasCSS("color", colour);
        page.locator("[data-method=scan] .absent a:visible").press("Enter");
        assertThat(page.locator("[data-method=scan] .calls")).isFocused();
        assertThat(page.locator(".ran:has-text('int fee')")).isInViewport();
    }

    @Test
    void withoutScriptsTheLinkShowsTheMomentsText() {
        try (Page plain = browser.newPage(new Browser.NewPageOptions().setJavaScriptEnabled(false), errors)) {
            plain.navigate(example.site().resolve(SmallExample.PAGE).toUri().toString());
            plain.locator(".absent a:visible").press("Enter");
            assertThat(plain.getByText("It reads one byte.")).isInViewport();
        }
    }

    @Test
    void aReloadAfterAnEditShowsTheFailedAssertion(@TempDir Path folder) throws IOException {
        SmallBook edited = SmallExample.in(folder);
        edited.write();
        open(edited.site().resolve(SmallExample.PAGE).toString());
        press("ArrowRight", 3);
        page.evaluate("scrollTo(0, document.body.scrollHeight)");
        edited.edit(SmallExample.TILL, ": tax(20)", ": tax(30)");
        edited.write();
        page.reload();
        assertThat(page.locator(".failed")).isInViewport();
    }

    @Test
    void theSwitchAndTheMomentSurviveBack() {
        openExample();
        assertThat(page.locator(".methods details pre")).isVisible();
        page.locator("#fold").check();
        page.locator("button:has-text('A refund')").click();
        page.locator("header .home").click();
        page.goBack();
        assertThat(page.locator(".methods details pre")).isHidden();
        assertThat(page.locator("#fold")).isChecked();
        assertThat(page.locator(".ran:has-text('throw new')")).isVisible();
    }

    @Test
    void anAddressThatNamesAMomentOpensIt() {
        openExample();
        String address = page.url();
        page.locator("[data-choose='1']").click();
        page.locator("header .home").click();
        page.navigate(address + "#moment-0");
        assertThat(page.locator("#moment-0")).isInViewport();
        page.navigate(address + "#moment-1");
        assertThat(page.locator("#moment-1")).isInViewport();
        page.locator("[data-choose='0']").click();
        page.reload();
        assertThat(page.locator("#moment-0")).isVisible();
    }

    @Test
    void backAndForwardReturnToTheMomentAndStepOfEachAddress() {
        openExample();
        page.navigate(page.url() + "#moment-1");
        press("ArrowRight", 2);
        page.locator("nav a[href$='#step-1']").click();
        page.locator("#player select").selectOption("2");
        press("ArrowRight", 1);
        page.goBack();
        assertThat(page.locator("#player select")).hasValue("1");
        assertThat(page.locator("#player [role=status]")).containsText("#2 of");
        page.goForward();
        assertThat(page).hasURL(Pattern.compile("#step-1$"));
        assertThat(page.locator("#player select")).hasValue("2");
        assertThat(page.locator("#player [role=status]")).containsText("#1 of");
    }

    @Test
    void anArrowStepsAfterAMomentIsChosenInTheMenu() {
        openExample();
        page.locator("#player select").focus();
        page.locator("#player select").selectOption("1");
        press("ArrowRight", 1);
        assertThat(page.locator("#player [role=status]")).containsText("#1 of");
        assertThat(page.locator("#player select")).hasValue("1");
    }

    @Test
    void theSearchOffersACommandFirst() {
        open("index.html");
        page.locator("#search").fill("get");
        assertThat(page.locator("#found a").first()).hasText("Commands › GET");
    }

    @Test
    void theSearchLoadsTheSourcesIndexLateAndKeepsTheBookFirstForAWord() {
        open("index.html");
        page.locator("#search").fill("split brain");
        assertThat(page.locator("#found a").first()).hasText("2 · Logs › Expiration");
        assertThat(page.evaluate("'members' in window")).isEqualTo(false);
        page.locator("#search").fill("Store.put");
        assertThat(page.locator("#found a").nth(1)).hasText("Store.put(int)");
        page.locator("#search").fill("Store.pu");
        assertThat(page.locator("#found .members a")).hasText(new String[] {"Store.put(String)", "Store.put(int)"});
        page.locator("#search").fill("gate");
        assertThat(page.locator("#found .members a")).hasText(new String[] {"Gate"});
        assertThat(page.locator("#found a").first()).hasText(Pattern.compile("^02 · Store"));
    }
}
