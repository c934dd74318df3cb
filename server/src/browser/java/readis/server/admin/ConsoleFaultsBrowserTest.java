package readis.server.admin;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static readis.server.admin.BrowserHarness.WIDE;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.assertions.LocatorAssertions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.server.WireClient;

/// The console while replies are late or missing, other clients change the data, and values are too long to show whole.
@Tag("ci")
class ConsoleFaultsBrowserTest {

    private static final String EVERYTHING = "**/*";
    /// Longer than each of the console's time limits.
    private static final LocatorAssertions.ContainsTextOptions SLOWLY =
            new LocatorAssertions.ContainsTextOptions().setTimeout(20_000);

    @AutoClose
    private static final BrowserHarness browser = new BrowserHarness();

    private AdminHarness pages = new AdminHarness("--enable-debug-command", "yes");
    private final List<Route> held = new ArrayList<>();
    private Page page;

    /// The browser itself reports each failed request.
    @AfterEach
    void noScriptFailed() {
        page.close();
        pages.close();
        assertThat(browser.errors()).allMatch(error -> error.startsWith("Failed to load resource"));
    }

    private void open(String part) {
        page = browser.open(pages, part, WIDE);
        assertThat(page.locator("#state")).containsText("live", SLOWLY);
    }

    private void enter(String field, String text) {
        page.locator(field).fill(text);
        page.keyboard().press("Enter");
    }

    private void choose(String key) {
        page.locator("#key-list").getByText(key, new Locator.GetByTextOptions().setExact(true)).click();
    }

    /// Holds back the next request that matches `glob`, until the test resumes it. Removing the route would release it too.
    private void holdNext(String glob) {
        page.route(glob, route -> {
            if (held.isEmpty()) {
                held.add(route);
            } else {
                route.resume();
            }
        });
    }

    private void runLate(String line) {
        holdNext("**/command");
        enter("#command-line", line);
        page.waitForCondition(() -> !held.isEmpty());
    }

    private void push(String key, int count) {
        pages.call("RPUSH " + key + IntStream.range(0, count).mapToObj(i -> " item" + i).collect(Collectors.joining()));
    }

    private void awaitBlocked() {
        page.waitForCondition(() -> pages.call("INFO clients").toString().contains("blocked_clients:1"));
    }

    /// Types the lines key by key, and checks that each stays in the field and is not sent while `waiting` waits.
    private void typeInVain(String waiting, String... lines) {
        long sent = commandsSent();
        for (String line : lines) {
            page.keyboard().type(line + "\n");
            assertThat(page.locator(".entry").last()).hasText("Not sent while %s is waiting: %s".formatted(waiting, line));
            assertThat(page.locator("#command-line")).hasValue(line);
        }
        assertThat(commandsSent()).isEqualTo(sent);
    }

    private long commandsSent() {
        return browser.addresses().stream().filter(address -> address.endsWith("/command")).count();
    }

    @ParameterizedTest
    @CsvSource({"PING, 3, [3]>", "SELECT 5, 3, [3]>", "SELECT 99, 3, [3]>", "SELECT 5, 0, >"})
    void aLateReplyDoesNotChangeTheDatabaseOfACommandFromTheKeysPage(String late, String database, String prompt) {
        pages.call("SELECT " + database);
        pages.call("SET user:8 doomed");
        open("command");
        runLate(late);
        page.locator("nav a[href='#keys']").click();
        page.locator("#key-database").selectOption(database);
        choose("user:8");
        page.locator(".actions").getByText("Delete").click();
        held.getFirst().resume();
        assertThat(page.locator(".entry pre")).hasCount(1);
        page.keyboard().press("Enter");
        assertThat(page.locator(".entry").last()).hasText(prompt + " DEL user:8(integer) 1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"SELECT 99", "SELECT 00", "select \"4'"})
    void thePromptFollowsOnlyAnAcceptedSelect(String refused) {
        open("command");
        enter("#command-line", "\"select\" 3");
        assertThat(page.locator("#prompt")).hasText("[3]>");
        enter("#command-line", refused);
        assertThat(page.locator(".entry").last().locator(".failed")).isVisible();
        assertThat(page.locator("#prompt")).hasText("[3]>");
    }

    @ParameterizedTest
    @CsvSource({"SELECT 3, [3]>, 0", "SELECT 99, >, 1"})
    void aLineThatWasHeldBackRunsInTheDatabaseOfThePrompt(String select, String prompt, int deleted) {
        pages.call("SET k v");
        open("command");
        runLate(select);
        typeInVain(select, "DEL k");
        held.getFirst().resume();
        assertThat(page.locator(".entry").first().locator("pre")).isVisible();
        assertThat(page.locator("#prompt")).hasText(prompt);
        page.keyboard().press("Enter");
        assertThat(page.locator(".entry").last()).hasText("%s DEL k(integer) %s".formatted(prompt, deleted));
    }

    @Test
    void aDeleteIsNotSentAfterACancelledCopy() {
        pages.call("SET orig precious");
        pages.call("CLIENT PAUSE 17000 WRITE");
        open("command");
        enter("#command-line", "COPY orig backup");
        awaitBlocked();
        typeInVain("COPY orig backup", "DEL orig");
        assertThat(page.locator(".entry").first()).containsText("cancelled", SLOWLY);
        enter("#command-line", "CLIENT UNPAUSE");
        assertThat(page.locator(".entry").last()).hasText("> CLIENT UNPAUSEOK");
        assertThat(commandsSent()).isEqualTo(2);
        assertThat(pages.call("GET orig")).isEqualTo(Reply.bulk("precious"));
    }

    @Test
    void nothingIsSentDuringABlockedReadAndTheConsoleSaysThatItEndedTheWait() {
        String read = "XREAD BLOCK 0 STREAMS s $";
        open("command");
        enter("#command-line", read);
        awaitBlocked();
        typeInVain(read, "SET important 1", "SAVE", "SHUTDOWN", "SHUTDOWN SAVE NOW", "SELECT 3", "SELECT 99");
        assertThat(page.locator(".entry").first()).containsText("The console ended the wait", SLOWLY);
        assertThat(page.locator("#state")).hasText("live");
        enter("#command-line", "SET where 1");
        assertThat(page.locator(".entry").last()).hasText("> SET where 1OK");
        assertThat(commandsSent()).isEqualTo(2);
        assertThat(pages.call("GET where")).isEqualTo(Reply.bulk("1"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"SCRIPT KILL", "function  kill", "CLIENT UNPAUSE", "CLIENT UNBLOCK 7", "SHUTDOWN NOSAVE",
        "SHUTDOWN NOW NOSAVE", "SHUTDOWN ABORT"})
    void whatEndsAWaitIsSentMeanwhileAndUntraced(String line) {
        open("command");
        page.route("**/command", held::add);
        page.locator("#command-xray").check();
        enter("#command-line", "PING");
        enter("#command-line", line);
        page.waitForCondition(() -> held.size() == 2);
        assertThat(held.getLast().request().postData()).contains("\"line\":\"" + line + "\"");
    }

    @Test
    void theReplyToACommandThatEndsAWaitLetsNoOtherOneOvertake() {
        open("command");
        runLate("SELECT 3");
        enter("#command-line", "CLIENT UNPAUSE");
        assertThat(page.locator(".entry").last()).hasText("> CLIENT UNPAUSEOK");
        typeInVain("SELECT 3", "DEL k");
        held.getFirst().resume();
        assertThat(page.locator("#prompt")).hasText("[3]>");
    }

    /// A poll beside the sample would count the sample's connection and commands. The page's clock makes one due.
    @Test
    void noPollRunsWhileTheMemoryIsSampled() {
        pages.call("SET k v");
        open("command");
        page.clock().install();
        page.route("**/memory?*", held::add);
        page.locator("nav a[href='#overview']").click();
        page.waitForCondition(() -> !held.isEmpty());
        int requests = browser.addresses().size();
        page.clock().runFor(3000);
        // Its response shows that every earlier request has been recorded.
        page.evaluate("fetch('health').then(response => response.status)");
        assertThat(browser.addresses().subList(requests, browser.addresses().size()))
                .singleElement().asString().endsWith("/health");
        held.getFirst().resume();
        assertThat(page.locator("#memory")).containsText("1 key in database 0");
    }

    /// The poll is held during the restart, so the page sees no outage.
    @Test
    void theMemoryPanelsOfAnEarlierRunAreDimmedUntilTheNextSample() {
        pages.call("SET old v");
        open("overview");
        assertThat(page.locator("#largest a")).hasText("old");
        holdNext("**/info");
        page.waitForCondition(() -> !held.isEmpty());
        pages.close();
        pages = new AdminHarness("--admin-port", String.valueOf(pages.port()));
        pages.call("SET new v");
        page.route("**/memory?*", held::add);
        held.getFirst().resume();
        page.waitForCondition(() -> held.size() == 2);
        assertThat(page.locator("#memory")).hasCSS("opacity", "0.5");
        assertThat(page.locator("#largest")).hasCSS("opacity", "0.5");
        held.getLast().resume();
        assertThat(page.locator("#largest a")).hasText("new");
        assertThat(page.locator("#largest")).hasCSS("opacity", "1");
    }

    /// The large key is one that a scan returns early. With 50 keys, the shares are those of the whole database.
    @ParameterizedTest
    @CsvSource({"50, 0", "5000, 1"})
    void theOverviewSaysWhenOneSampledKeyDecidesAShare(int keys, int notes) {
        pages.call("DEBUG POPULATE " + keys);
        Bytes early = Excerpt.bytes(KeyPages.items(KeyPages.items(pages.call("SCAN 0")).getLast()).getFirst());
        pages.call("DEL " + early);
        pages.call("XADD " + early + " * f " + "x".repeat(2 << 20));
        open("overview");
        assertThat(page.locator("#memory")).containsText("As of");
        assertThat(page.locator("#memory").getByText("One sampled stream key")).hasCount(notes);
    }

    /// Strings have all the memory with or without these keys.
    @Test
    void severalLargeKeysGetOneNoteThatSaysWhatTheLargestTakes() {
        pages.call("DEBUG POPULATE 5000");
        KeyPages.items(KeyPages.items(pages.call("SCAN 0")).getLast()).stream().limit(2)
                .forEach(early -> pages.call("SET " + Excerpt.bytes(early) + " " + "x".repeat(2 << 20)));
        open("overview");
        assertThat(page.locator("#memory").getByText("One sampled")).containsText(Pattern.compile("takes 4\\d %"));
    }

    @Test
    void pastedLinesAreNeverJoined() {
        open("command");
        paste("DEL p1\nGET p2");
        assertThat(page.locator(".entry")).containsText("several lines");
        assertThat(page.locator("#command-line")).hasValue("");
        paste("DEL p1\n");
        paste("\nGET p2");
        assertThat(page.locator("#command-line")).hasValue("DEL p1");
    }

    private void paste(String text) {
        page.context().grantPermissions(List.of("clipboard-write"));
        page.evaluate("text => navigator.clipboard.writeText(text)", text);
        page.locator("#command-line").press("ControlOrMeta+V");
    }

    @Test
    void theXrayBoxSaysHowToAllowIt() {
        open("command");
        assertThat(page.locator("#command-help")).containsText("--enable-xray-command local");
        page.locator("#command-xray").check();
        enter("#command-line", "PING");
        assertThat(page.locator(".entry pre")).containsText("enable-xray-command");
    }

    @Test
    void theAddressFollowsTheSelectedKey() {
        pages.call("SET first zero");
        pages.call("COPY first second DB 3");
        open("keys/0/%22first%22");
        assertThat(page.locator("#key-value")).hasText("zero");
        page.locator("#key-database").selectOption("3");
        choose("second");
        page.reload();
        assertThat(page.locator("#key-detail h2")).hasText("second");
        assertThat(page.locator("#key-facts")).containsText("Database3");
    }

    @Test
    void anotherDatabaseClearsTheSelectedKey() {
        pages.call("SET user:7 zero");
        pages.call("COPY user:7 user:7 DB 3");
        open("keys");
        choose("user:7");
        assertThat(page.locator("#key-facts")).containsText("Database0");
        page.locator("#key-database").selectOption("3");
        assertThat(page.locator("#key-detail")).isEmpty();
        choose("user:7");
        assertThat(page.locator("#key-facts")).containsText("Database3");
        page.locator(".actions").getByText("Delete").click();
        page.locator("#command-line").press("Enter");
        assertThat(page.locator(".entry")).containsText("[3]> DEL user:7(integer) 1");
        assertThat(pages.call("EXISTS user:7")).isEqualTo(Reply.integer(1));
    }

    @Test
    void aStalledConnectionShowsOnEveryPageAndLeavesAGapInTheChart() {
        open("overview");
        page.onResponse(_ -> pages.server().clock().advance(Duration.ofMillis(100)));
        assertThat(page.locator(".curve")).hasCount(1, new LocatorAssertions.HasCountOptions().setTimeout(20_000));
        page.route(EVERYTHING, held::add);
        page.locator("nav a[href='#command']").click();
        enter("#command-line", "PING");
        assertThat(page.locator("#state")).containsText("no response", SLOWLY);
        assertThat(page.locator(".entry pre")).containsText("may still take effect", SLOWLY);
        for (String part : List.of("keys", "clients", "overview")) {
            page.locator("nav a[href='#%s']".formatted(part)).click();
            assertThat(page.locator("#warning")).containsText("last updated at");
            assertThat(page.locator("#warning")).isInViewport();
        }
        assertThat(page.locator("#rate")).hasText("–");
        assertThat(page.locator(".uptime")).isHidden();
        for (String panel : List.of("#hot", "#slow", "#topology")) {
            assertThat(page.locator(panel)).hasCSS("opacity", "0.5");
        }
        page.unroute(EVERYTHING);
        assertThat(page.locator("#state")).containsText("live", SLOWLY);
        assertThat(page.locator(".curve")).hasCount(2, new LocatorAssertions.HasCountOptions().setTimeout(20_000));
    }

    @Test
    void aKeyThatGetsNoReplyIsNotLive() {
        pages.call("SET k v");
        open("keys");
        choose("k");
        page.route("**/key?*", held::add);
        assertThat(page.locator("#state")).containsText("no response", SLOWLY);
    }

    /// The replies are those of a loading server, because a real one finishes too soon.
    @Test
    void aLoadingServerIsNotLiveAndItsSearchGoesOnAfterwards() {
        pages.call("SET k v");
        open("keys");
        String loading = "{\"error\": \"LOADING Redis is loading the dataset in memory\"}";
        page.route("**/info", route -> {
            String info = route.fetch().text().replace("\"loading\":\"0\"", "\"loading\":\"1\"");
            route.fulfill(new Route.FulfillOptions().setBody(info));
        });
        page.route("**/health", route -> route.fulfill(new Route.FulfillOptions().setStatus(503).setBody(loading)));
        page.route("**/keys?*", route -> route.fulfill(new Route.FulfillOptions().setStatus(400).setBody(loading)));
        enter("#key-pattern", "k*");
        assertThat(page.locator("#state")).hasText("loading");
        assertThat(page.locator("#warning")).containsText("in memory. This page");
        page.unrouteAll();
        assertThat(page.locator("#key-note")).containsText("1 key for k*");
    }

    @Test
    void aSearchStartsAgainAfterARestart() {
        pages.call("DEBUG POPULATE 150 old");
        open("keys");
        assertThat(page.locator("#key-note")).containsText("so far");
        // No poll notices the restart, so the next step of the scan has to.
        page.route("**/info", held::add);
        page.waitForCondition(() -> !held.isEmpty());
        pages.close();
        pages = new AdminHarness("--enable-debug-command", "yes", "--admin-port", String.valueOf(pages.port()));
        pages.call("DEBUG POPULATE 50 new");
        page.locator("#key-more").click();
        assertThat(page.locator("#key-note")).containsText(Pattern.compile("^50 keys, as of"));
        assertThat(page.locator("#key-list .name").allTextContents()).allMatch(name -> name.startsWith("new:"));
    }

    @Test
    void aServerThatIsBusyWithAScriptIsNotLive() {
        pages.call("CONFIG SET busy-reply-threshold 1");
        open("command");
        try (WireClient looping = pages.server().connect()) {
            looping.send(Request.of("EVAL", "while true do end", "0"));
            page.onRequest(_ -> pages.server().clock().advance(Duration.ofMillis(100)));
            try {
                assertThat(page.locator("#warning")).containsText("BUSY", SLOWLY);
            } finally {
                pages.call("SCRIPT KILL");
            }
        }
        assertThat(page.locator("#state")).hasText("live");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aScriptCanBeKilledFromAnyDatabase(boolean isTraced) {
        pages.call("CONFIG SET busy-reply-threshold 1");
        open("command");
        enter("#command-line", "SELECT 3");
        assertThat(page.locator("#prompt")).hasText("[3]>");
        enter("#command-line", "EVAL \"while true do end\" 0");
        try {
            assertThat(page.locator("#warning")).containsText("BUSY", SLOWLY);
            page.locator("#command-xray").setChecked(isTraced);
            enter("#command-line", "SCRIPT KILL");
            assertThat(page.locator(".entry").last()).hasText("[3]> SCRIPT KILLOK");
            assertThat(page.locator("#prompt")).hasText("[3]>");
        } finally {
            pages.call("SCRIPT KILL");
        }
    }

    @Test
    void theCommandLineKeepsTheFocusAfterAClickOnRun() {
        open("command");
        page.locator("#command-line").fill("PING");
        page.locator("#command-form button").click();
        page.keyboard().type("SET k 1");
        assertThat(page.locator("#command-line")).hasValue("SET k 1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"App\\Models\\User", "cache[1]", "C:\\new\\*"})
    void aPastedNameIsFoundOrElseThePageExplainsEscapes(String name) {
        open("keys");
        enter("#key-pattern", name);
        assertThat(page.locator("#key-note")).containsText("write \\\\ for \\, and \\[ for [.");
        pages.call(Request.of("SET", name, "v"));
        enter("#key-pattern", name);
        assertThat(page.locator("#key-list .name")).hasText(new String[] {name});
    }

    @Test
    void aPatternWorksAlthoughTheKeyOfThatNameIsForbidden() {
        pages.call("MSET a1 v b1 v");
        pages.call("ACL SETUSER default resetkeys ~a*");
        open("keys");
        enter("#key-pattern", "[ab]1");
        assertThat(page.locator("#key-note")).containsText("1 key for [ab]1");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            keys/99/%22user:1%22 | database 99, but the last database is 15
            keys/99              | database 99, but the last database is 15
            keys/0/user:1        | must be in double quotes
            keys/0/1             | must be in double quotes
            keys/0/%             | must be in double quotes
            """)
    void aWrongLinkNamesItsFaultAndShowsNoKey(String part, String fault) {
        pages.call("SET user:1 v");
        open(part);
        assertThat(page.locator("#link-problem")).containsText(fault);
        assertThat(page.locator("#key-detail")).isEmpty();
        choose("user:1");
        assertThat(page.locator("#link-problem")).isEmpty();
    }

    @Test
    void theSelectedKeyFollowsItsValueTypeAndTtl() {
        pages.call("SET k first EX 30");
        open("keys");
        choose("k");
        assertThat(page.locator("#key-facts")).containsText("in 30 s");
        pages.server().clock().advance(Duration.ofSeconds(10));
        pages.call("SET k second KEEPTTL");
        assertThat(page.locator("#key-facts")).containsText("in 20 s");
        assertThat(page.locator("#key-value")).hasText("second");
        pages.call("DEL k");
        assertThat(page.locator("#key-detail")).containsText("The key does not exist");
        pages.call("HSET k name Ada");
        assertThat(page.locator("#key-value th")).hasText("name");
    }

    @Test
    void theMemoryPanelsFollowAFlush() {
        pages.call("SET k v");
        open("overview");
        assertThat(page.locator("#largest")).containsText("As of");
        pages.call("FLUSHALL");
        assertThat(page.locator("#memory")).containsText("There are no keys yet", SLOWLY);
    }

    @Test
    void theRestOfALongReplyCanBeReached() {
        pages.call("SET long " + "x".repeat(20_000) + "end");
        push("list", 1500);
        open("command");
        Locator last = page.locator(".entry").last();
        enter("#command-line", "EVAL \"return {ok = redis.call('GET', 'long')}\" 0");
        last.getByText("… 3619 more characters").click();
        assertThat(last).containsText("xend");
        enter("#command-line", "LRANGE list 0 -1");
        last.getByText("… 500 more").click();
        assertThat(last).containsText("1500) \"item1499\"");
    }

    @Test
    void quotesAndBackslashesAreEscapedAsInRedisCli() {
        open("command");
        enter("#command-line", "ECHO 'a\"b\\n'");
        assertThat(page.locator(".entry pre")).hasText("\"a\\\"b\\\\n\"");
    }

    @ParameterizedTest
    @ValueSource(strings = {"HSET k f %s", "RPUSH k %s", "SADD k %s", "ZADD k 1 %s", "XADD k * f %s"})
    void theRestOfALongItemCanBeReached(String command) {
        pages.call(command.formatted("x".repeat(794) + "end"));
        open("keys");
        choose("k");
        page.getByText("Show the rest").click();
        assertThat(page.locator("#key-value")).containsText("xend");
    }

    /// Each quote takes six bytes in a response, so the value needs several pages.
    @ParameterizedTest
    @ValueSource(strings = {"HSET k N TEXT", "RPUSH k TEXT", "SADD k TEXT", "ZADD k N TEXT", "XADD k * a 1 b TEXT c last"})
    void extendingAnItemKeepsEveryRowAndShowsThemWhole(String command) {
        for (int i = 0; i < 100; i++) {
            String numbered = command.replace("N", String.valueOf(i));
            pages.call(numbered.replace("TEXT", "'%s%send'".formatted(100 + i, "\"".repeat(15_000))));
        }
        open("keys");
        choose("k");
        page.getByText("Show the rest").nth(95).click();
        assertThat(page.locator("#key-value")).containsText("\"end", SLOWLY);
        assertThat(page.locator("#key-value tr").allTextContents()).hasSize(100).doesNotHaveDuplicates()
                .allMatch(row -> row.endsWith("\"end") || row.endsWith("\"endc last"));
    }

    @Test
    void aStreamEntryThatFitsNoPageSaysWhatItLacks() {
        pages.call("XADD k * a " + "x".repeat(5 << 20) + " b 2 c 3");
        open("keys");
        choose("k");
        page.getByText("Show the rest").click();
        assertThat(page.locator("#key-value .cut").last()).containsText("2 more fields", SLOWLY);
    }

    @Test
    void showMoreSkipsNothingAndSurvivesAnOutage() {
        push("k", 150);
        open("keys");
        choose("k");
        assertThat(page.locator("#key-value tr")).hasCount(100);
        page.route(EVERYTHING, Route::abort);
        pages.call("LPOP k 10");
        page.getByText("Show more").click();
        assertThat(page.locator("#key-problem")).containsText("No response");
        page.unroute(EVERYTHING);
        assertThat(page.locator("#key-value .code"))
                .hasText(IntStream.range(10, 150).mapToObj(i -> "item" + i).toArray(String[]::new));
        assertThat(page.locator("#key-problem")).isEmpty();
    }

    @Test
    void moreKeysListsEachKeyOnceAndAKeyFarDownOpensInView() {
        pages.call("DEBUG POPULATE 150");
        open("keys");
        page.locator("#key-more").dblclick();
        assertThat(page.locator("#key-note")).containsText("150 keys, as of");
        assertThat(page.locator("#key-list .name").allTextContents()).doesNotHaveDuplicates();
        page.locator("#key-list button").nth(60).click();
        assertThat(page.locator("#key-detail h2")).isInViewport();
        assertThat(page.locator("#key-list [aria-current]")).isInViewport();
    }

    @Test
    void aSearchCanBeStoppedAndGoesOnUntilItHasAResult() {
        pages.call("DEBUG POPULATE 50000");
        pages.call("RPUSH needle x");
        open("keys");
        holdNext("**/keys?*type=list");
        page.locator("#key-type").selectOption("list");
        assertThat(page.locator("#key-note")).containsText("Scanning");
        page.locator("#key-stop").click();
        page.waitForCondition(() -> !held.isEmpty());
        held.getFirst().resume();
        assertThat(page.locator("#key-note")).containsText("so far");
        page.locator("#key-more").click();
        assertThat(page.locator("#key-note")).containsText("1 key, as of", SLOWLY);
    }

    @Test
    void aFailedSearchResumesWhenTheServerReturns() {
        pages.call("SET k v");
        open("keys");
        page.route(EVERYTHING, Route::abort);
        enter("#key-pattern", "k*");
        assertThat(page.locator("#key-note")).containsText("No response");
        page.unroute(EVERYTHING);
        assertThat(page.locator("#key-note")).containsText("1 key for k*");
    }

    @Test
    void aPatternTakesTheListsEscapesAndSurvivesAReload() {
        pages.call(Request.of("MSET", "bin:\u0000\n\u202e", "1", "bin:x00", "2"));
        open("keys");
        enter("#key-pattern", "bin:\\x00\\n\\xe2*");
        assertThat(page.locator("#key-list .name")).hasText(new String[] {"bin:\\x00\\n\\xe2\\x80\\xae"});
        page.reload();
        assertThat(page.locator("#key-note")).containsText("1 key for bin:\\x00");
    }

    @Test
    void aClickStraightAfterTypingChoosesTheKey() {
        pages.call("SET k v");
        open("keys");
        page.locator("#key-pattern").pressSequentially("k*");
        choose("k");
        assertThat(page.locator("#key-value")).hasText("v");
    }

    @Test
    void aLongClientNameLeavesTheOtherColumnsInView() {
        pages.call("CLIENT SETNAME " + "name".repeat(100));
        open("clients");
        assertThat(page.locator("#client-table th").last()).isInViewport();
    }

    @ParameterizedTest
    @ValueSource(strings = {"\u0436", "\u201cquoted\u201d", "0123456789abcdef\u200b"})
    void theTokenIsAskedForAgainAfterEscapeAndAfterAnyWrongOne(String wrong) {
        try (AdminHarness guarded = new AdminHarness("--admin-token", "0123456789abcdef")) {
            page = browser.open(guarded, "overview", WIDE);
            assertThat(page.locator("#token")).isVisible();
            page.keyboard().press("Escape");
            page.keyboard().press("Escape");
            enter("#token", wrong);
            assertThat(page.locator("#token-error")).hasText("Incorrect token.");
            enter("#token", "0123456789abcdef");
            assertThat(page.locator("#state")).hasText("live");
        }
    }
}
