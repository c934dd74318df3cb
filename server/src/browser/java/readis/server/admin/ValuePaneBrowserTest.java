package readis.server.admin;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static readis.server.admin.BrowserHarness.WIDE;

import com.microsoft.playwright.APIResponse;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import readis.protocol.Request;

/// The console's pane for the selected key, with values that are too large to read at every poll or in one page.
@Tag("ci")
class ValuePaneBrowserTest {

    private static final int PHONE = 390;
    private static final Pattern LATER_PAGE = Pattern.compile("/key\\?.*cursor=");
    private static final Pattern CONTENTS = Pattern.compile("/key\\?.*count=100");

    @AutoClose
    private static final BrowserHarness browser = new BrowserHarness();

    private AdminHarness pages = new AdminHarness();
    private Page page;

    /// The browser itself reports each failed request.
    @AfterEach
    void noScriptFailed() {
        page.close();
        pages.close();
        assertThat(browser.errors()).allMatch(error -> error.startsWith("Failed to load resource"));
    }

    private void add(int count, IntFunction<String> command) {
        IntStream.range(0, count).mapToObj(command).forEach(pages::call);
    }

    private void open() {
        page = browser.open(pages, "keys/0/%22k%22", WIDE);
        page.locator("#key-value tr").first().waitFor();
    }

    /// Shows a list of 500 KB. The page's clock then stands still, so the next reading is never due.
    private void openLargeList() {
        add(100, i -> "RPUSH k " + "x".repeat(5000) + "old");
        open();
        page.clock().setFixedTime(1);
        page.getByText("Show the rest").first().click();
        assertThat(page.locator("#key-value tr").last()).containsText("xold");
    }

    private void restart() {
        pages.close();
        pages = new AdminHarness("--admin-port", String.valueOf(pages.port()));
    }

    /// The poll is held during the restart, so the page sees no outage, and the new value has the same facts.
    @Test
    void aRestartHidesTheOldContentsUntilTheyAreReadAgain() {
        openLargeList();
        List<Route> held = new ArrayList<>();
        page.route("**/info", held::add);
        page.waitForCondition(() -> !held.isEmpty());
        restart();
        add(100, i -> "RPUSH k " + "x".repeat(5000) + "new");
        page.route(CONTENTS, held::add);
        page.route("**/info", Route::resume);
        held.getFirst().resume();
        assertThat(page.locator("#key-value")).isHidden();
        page.unrouteAll();
        assertThat(page.locator("#key-value tr").last()).containsText("xnew");
        assertThat(page.locator("#key-value")).isVisible();
    }

    @Test
    void aLargeValueGoesIfARestartLosesIt() {
        openLargeList();
        restart();
        assertThat(page.locator("#key-problem")).hasText("The key does not exist.");
        assertThat(page.locator("#key-value")).isHidden();
    }

    @Test
    void aLargeValueCountsDownAndGoesWhenItExpires() {
        openLargeList();
        pages.call("EXPIRE k 6");
        assertThat(page.locator("#key-facts")).containsText("in 6 s");
        pages.server().clock().advance(Duration.ofSeconds(4));
        assertThat(page.locator("#key-facts")).containsText("in 2 s");
        pages.server().clock().advance(Duration.ofSeconds(3));
        assertThat(page.locator("#key-problem")).hasText("The key does not exist.");
        assertThat(page.locator("#key-value")).isHidden();
    }

    @ParameterizedTest
    @ValueSource(strings = {"LPUSH k new", "LSET k 0 new"})
    void aLargeValueIsMarkedFromAChangeUntilItIsReadAgain(String write) {
        openLargeList();
        pages.call(write);
        assertThat(page.locator("#key-problem")).containsText("may be out of date");
        assertThat(page.locator("#key-value")).hasCSS("opacity", "0.5");
        page.locator("#key-value tr").last().scrollIntoViewIfNeeded();
        assertThat(page.locator("#key-problem")).isInViewport();
        // On a phone, the pane hides the search and its button.
        page.setViewportSize(PHONE, PHONE);
        page.getByText("Read again").click();
        assertThat(page.locator("#key-value .code").first()).hasText("new");
        assertThat(page.locator("#key-problem")).isEmpty();
        assertThat(page.locator("#key-value")).isFocused();
    }

    @ParameterizedTest
    @ValueSource(strings = {"RPUSH k #", "ZADD k # #", "SADD k m#", "HSET k # v", "XADD k 1-# f v"})
    void anUnchangedValueOfSeveralPagesIsNotMarked(String command) {
        add(1200, i -> command.replace("#", String.valueOf(i + 1)));
        showAll();
        assertThat(page.locator("#key-value tr")).hasCount(1200);
        assertThat(page.locator("#key-problem")).isEmpty();
    }

    /// Only the last write changes the key's size.
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            RPUSH k #  | LMOVE k k LEFT RIGHT
            ZADD k # # | ZADD k 5000 500
            RPUSH k #  | EVAL "redis.call('LSET', 'k', 5, 'x') return redis.call('LSET', 'k', 1100, 'x')" 0
            HSET k # v | EVAL "for i = 0, 1199 do redis.call('HSET', 'k', i, 'w') end" 0
            SADD k m#  | EVAL "for i = 100, 199 do redis.call('SREM', 'k', 'm'..i) redis.call('SADD', 'k', 'n'..i) end" 0
            SADD k m#  | SREM k m500
            """)
    void aValueThatChangesBetweenItsPagesSaysSo(String command, String write) {
        add(1200, i -> command.replace("#", String.valueOf(i)));
        showAll();
        // The page's next poll would read the value again, and remove the note.
        page.route(LATER_PAGE, route -> {
            pages.call(write);
            page.route("**/info", _ -> { });
            route.resume();
        });
        assertThat(page.locator("#key-problem")).containsText("changed while it was read");
        page.unrouteAll();
        assertThat(page.locator("#key-problem")).isEmpty();
    }

    /// The write lasts only while the second page is read, so a repetition of the first page cannot show it.
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            RPUSH k #  | LMOVE k k LEFT RIGHT | LMOVE k k RIGHT LEFT
            ZADD k # # | ZADD k 5000 500      | ZADD k 500 500
            """)
    void itemsThatShiftAndShiftBackBetweenPagesAreMarked(String command, String write, String undo) {
        add(1200, i -> command.replace("#", String.valueOf(i)));
        showAll();
        page.route(LATER_PAGE, route -> {
            pages.call(write);
            APIResponse shifted = route.fetch();
            pages.call(undo);
            page.route("**/info", _ -> { });
            route.fulfill(new Route.FulfillOptions().setResponse(shifted));
        });
        assertThat(page.locator("#key-problem")).containsText("changed while it was read");
    }

    /// A quote takes six bytes in a response, so only the last *Show more* needs two requests.
    @Test
    void aStringThatChangesBetweenItsPagesSaysSo() {
        pages.call(Request.of("SET", "k", "\"".repeat(720_000)));
        page = browser.open(pages, "keys/0/%22k%22", WIDE);
        page.route(LATER_PAGE, route -> {
            pages.call(Request.of("SET", "k", "'".repeat(720_000)));
            page.route("**/info", _ -> { });
            route.resume();
        });
        showMoreUntilAllIsShown();
        assertThat(page.locator("#key-problem")).containsText("changed while it was read");
    }

    @ParameterizedTest
    @ValueSource(strings = {"B", "\u20ac"})
    void aStringThatFitsAResponseIsReadByOneRequest(String letter) {
        pages.call(Request.of("SET", "k", letter.repeat(12_000)));
        page = browser.open(pages, "keys/0/%22k%22", WIDE);
        showMoreUntilAllIsShown();
        assertThat(page.locator("#key-value")).hasText(letter.repeat(12_000));
        assertThat(browser.addresses()).noneMatch(LATER_PAGE.asPredicate());
    }

    /// The size and the items are read by two commands, between which another client can write.
    @Test
    void rowsThatDifferFromTheSizeAreMarked() {
        pages.call("SADD k a b c");
        open();
        page.route(CONTENTS, route -> route.fulfill(new Route.FulfillOptions()
                .setBody(route.fetch().text().replace("\"length\":3", "\"length\":4"))));
        assertThat(page.locator("#key-problem")).containsText("changed while it was read");
    }

    @ParameterizedTest
    @ValueSource(strings = {"LSET k 0 new", "LPUSH k new"})
    void showTheRestKeepsTheFocusWhileAnotherItemChanges(String write) {
        add(3, i -> "RPUSH k " + i + "x".repeat(1000));
        open();
        page.getByText("Show the rest").nth(1).focus();
        pages.call(write);
        assertThat(page.locator("#key-value .code").first()).hasText("new");
        assertThat(page.locator("#key-value .code:has(:focus)")).containsText("1xxx");
    }

    @ParameterizedTest
    @CsvSource({"Show the rest, 1, 1000", "Show more, 150, 1"})
    void theFocusStaysInThePaneWhenItsButtonGoes(String button, int items, int length) {
        add(items, _ -> "RPUSH k " + "x".repeat(length));
        open();
        page.getByText(button).press("Enter");
        assertThat(page.getByText(button)).isHidden();
        assertThat(page.locator("#key-value")).isFocused();
    }

    private void showAll() {
        open();
        showMoreUntilAllIsShown();
    }

    private void showMoreUntilAllIsShown() {
        Locator value = page.locator("#key-value > *");
        value.waitFor();
        while (page.locator("#value-more").isVisible()) {
            int shown = value.textContent().length();
            page.locator("#value-more").click();
            page.waitForCondition(() -> value.textContent().length() > shown);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 500})
    void showTheRestAlsoOpensLongerItems(int growth) {
        add(20, i -> "RPUSH k " + "x".repeat(4800 + growth * i));
        open();
        page.getByText("Show the rest").first().click();
        assertThat(page.getByText("Show the rest")).hasCount(0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"XADD k * f v#", "RPUSH k #", "SADD k m#"})
    void aValueThatFillsItsPageOffersNoMore(String command) {
        pages.call("CONFIG SET set-max-listpack-entries 0");
        add(100, i -> command.replace("#", String.valueOf(i)));
        open();
        assertThat(page.locator("#key-value tr")).hasCount(100);
        assertThat(page.locator("#value-more")).isHidden();
    }

    @Test
    void anOutageDimsTheListAndTheValue() {
        pages.call("RPUSH k x");
        open();
        assertThat(page.locator("#state")).hasText("live");
        page.route("**/*", Route::abort);
        for (String panel : List.of("#key-list", "#key-facts", "#key-value")) {
            assertThat(page.locator(panel)).hasCSS("opacity", "0.5");
        }
    }
}
