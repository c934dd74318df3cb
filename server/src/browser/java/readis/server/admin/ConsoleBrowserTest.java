package readis.server.admin;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static readis.server.admin.BrowserHarness.WIDE;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.LocatorAssertions;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import readis.chromium.Wcag;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.server.WireClient;
import readis.server.nodes.FreePorts;

/// The console page in a real browser.
@Tag("ci")
class ConsoleBrowserTest {

    private static final int NARROW = 380;

    /// Each would call `alert` or break out of its element if it were not escaped.
    private static final List<String> TEXTS = List.of("<script>alert(1)</script>", "<img src=x onerror=alert(2)>",
            "\"' onmouseover=alert(3) x='", "javascript:alert(4)", "{{alert(5)}}", "=HYPERLINK(\"http://x\")",
            "a\nb\tc\u0000d", "\u202egnp.exe");

    @AutoClose
    private static final BrowserHarness browser = new BrowserHarness();

    @Test
    void usage() {
        try (AdminHarness pages = new AdminHarness()) {
            pages.call("HSET user:1 name Ada");
            Page page = browser.open(pages, "overview", WIDE);
            assertThat(page.locator("#state")).hasText("live");
            assertThat(page.locator("#memory")).containsText("1 key in database 0");
            page.locator("#largest a").click();
            assertThat(page.locator("#key-detail h2")).hasText("user:1");
            assertThat(page.locator("#key-detail table")).containsText("Ada");
            assertThat(browser.errors()).isEmpty();
            assertThat(browser.addresses()).allMatch(address -> address.startsWith("http://127.0.0.1:"));
        }
    }

    @Test
    void aDeletedKeyIsGoneOnReturn() {
        try (AdminHarness pages = new AdminHarness()) {
            pages.call("MSET doomed old-value other x");
            Page page = browser.open(pages, "keys", WIDE);
            page.locator("#key-list").getByText("doomed").click();
            page.locator(".actions").getByText("Delete").click();
            page.locator("#command-line").press("Enter");
            assertThat(page.locator("#transcript")).containsText("(integer) 1");
            pages.call("RENAME other renamed");
            page.locator("nav a[href='#keys']").click();
            assertThat(page.locator("#key-list .name")).hasText(new String[] {"renamed"});
            assertThat(page.locator("#key-detail")).containsText("The key does not exist");
        }
    }

    @Test
    void theSelectedKeyGoesWhenAnotherClientDeletesIt() {
        try (AdminHarness pages = new AdminHarness()) {
            pages.call("MSET doomed old-value other x");
            Page page = browser.open(pages, "keys", WIDE);
            page.locator("#key-list").getByText("doomed").click();
            assertThat(page.locator("#key-detail")).containsText("old-value");
            pages.call("DEL doomed");
            assertThat(page.locator("#key-detail")).containsText("The key does not exist");
            assertThat(page.locator("#key-list .name")).hasText(new String[] {"other"});
        }
    }

    @Test
    void aDepartedClientLeavesTheTable() {
        try (AdminHarness pages = new AdminHarness()) {
            Locator table;
            try (WireClient visitor = pages.server().connect()) {
                visitor.call("CLIENT SETNAME visitor");
                pages.call("CLIENT SETNAME resident");
                table = browser.open(pages, "clients", WIDE).locator("#client-table");
                assertThat(table).containsText("visitor");
            }
            assertThat(table).not().containsText("visitor");
            assertThat(table).containsText("resident");
        }
    }

    @Test
    void aLargeReplyShowsItsStartAndCountsTheRest() {
        try (AdminHarness pages = new AdminHarness("--enable-debug-command", "yes")) {
            pages.call("DEBUG POPULATE 100000");
            Page page = browser.open(pages, "command", WIDE);
            page.locator("#command-line").fill("KEYS *");
            page.keyboard().press("Enter");
            // The response has 4 MB. Unlike an assertion, textContent waits for 30 seconds.
            assertThat(page.locator(".entry pre").textContent()).contains("1) \"key:", "1000) \"key:")
                    .endsWith("… 99000 more");
        }
    }

    /// A short array of binary strings has that many, because each escaped byte is a node.
    @Test
    void anElementTakesMoreNodesThanACallTakesArguments() {
        try (AdminHarness pages = new AdminHarness()) {
            assertThat(browser.open(pages, "command", WIDE).evaluate(
                    "import('/dom.js').then(({element}) => element('pre', {}, Array(200000).fill('x')).childNodes.length)"))
                    .isEqualTo(200_000);
        }
    }

    @Test
    void anExactKeyIsFoundWithoutScanning() {
        try (AdminHarness pages = new AdminHarness()) {
            pages.call("MSET a*b 1 axb 2");
            Page page = browser.open(pages, "keys", WIDE);
            Locator names = page.locator("#key-list .name");
            assertThat(names).hasCount(2);
            pages.call("ACL SETUSER default -scan");
            page.locator("#key-pattern").fill("axb");
            page.keyboard().press("Enter");
            assertThat(names).hasText(new String[] {"axb"});
            page.locator("#key-pattern").fill("a\\*b");
            page.keyboard().press("Enter");
            assertThat(names).hasText(new String[] {"a*b"});
            page.locator("#key-type").selectOption("list");
            assertThat(page.locator("#key-note")).containsText("No matching keys");
        }
    }

    @Test
    void theLargestKeysSayThatTheyAreOfASample() {
        try (AdminHarness pages = new AdminHarness("--enable-debug-command", "yes")) {
            pages.call("SELECT 2");
            pages.call("DEBUG POPULATE 5000");
            assertThat(browser.open(pages, "overview", WIDE).locator("#largest"))
                    .containsText(Pattern.compile("A sample of [\\d,]+ of 5,000 keys in database 2"));
        }
    }

    @ParameterizedTest
    @CsvSource({"overview, #largest a", "keys, #key-list .name"})
    void theEndOfALongNameStaysVisible(String part, String name) {
        try (AdminHarness pages = new AdminHarness()) {
            pages.call("SET " + "myapp:production:".repeat(9) + "0000000001 v");
            Locator end = browser.open(pages, part, WIDE).locator(name + " span span").last();
            assertThat(end).hasText("n:0000000001");
            assertThat(end).isInViewport(new LocatorAssertions.IsInViewportOptions().setRatio(0.99));
        }
    }

    @Test
    void theOverviewOfAClusterShowsItsShards(@TempDir Path firstFolder, @TempDir Path secondFolder) {
        int secondBus = FreePorts.next();
        try (AdminHarness first = ClusterKeyPagesTest.node(firstFolder, FreePorts.next());
                AdminHarness second = ClusterKeyPagesTest.node(secondFolder, secondBus)) {
            first.call("CLUSTER ADDSLOTSRANGE 0 8191");
            second.call("CLUSTER ADDSLOTSRANGE 8192 16383");
            first.call("CLUSTER MEET 127.0.0.1 " + second.server().port() + " " + secondBus);
            ClusterKeyPagesTest.awaitCluster(List.of(first, second));
            first.call("SET b 1");
            Page page = browser.open(first, "overview", WIDE);
            assertThat(page.locator("#topology h3")).hasText(new String[] {"0–8191", "8192–16383"});
            assertThat(page.locator("#topology .server[data-state=up]")).hasText(new String[] {
                "127.0.0.1:" + first.server().port() + "master", "127.0.0.1:" + second.server().port() + "master"});
            assertThat(page.locator("#topology .slots rect")).hasCount(2);
            assertThat(page.locator("#largest a")).hasText("b");
            assertThat(page.locator("#state")).hasText("live");
            assertThat(browser.errors()).isEmpty();
            Wcag.check(page);
        }
    }

    @Test
    void aTypeIsNamed() {
        try (AdminHarness pages = new AdminHarness()) {
            pages.call("RPUSH key x");
            Page page = browser.open(pages, "overview", WIDE);
            assertThat(page.locator("#largest li")).containsText("list");
            page.locator("nav a[href='#keys']").click();
            assertThat(page.locator("#key-list li")).containsText("list");
        }
    }

    @Test
    void eachPageMeetsWcag() {
        try (AdminHarness pages = new AdminHarness("--slowlog-log-slower-than", "0", "--enable-xray-command", "local")) {
            pages.call("HSET user:1 name Ada");
            pages.call("RPUSH list a");
            Page page = browser.open(pages, "overview", WIDE);
            assertThat(page.locator("#largest a")).hasCount(2);
            Wcag.check(page);
            page.locator("#largest").getByText("user:1").click();
            assertThat(page.locator("#key-detail")).containsText("Ada");
            Wcag.check(page);
            page.locator("nav a[href='#clients']").click();
            assertThat(page.locator("#client-table table")).isVisible();
            Wcag.check(page);
            page.locator("nav a[href='#command']").click();
            page.locator("#command-xray").check();
            type(page, "INCR list");
            Wcag.check(page);
        }
    }

    @Test
    void aMissingPermissionAffectsOnlyItsPanel() {
        try (AdminHarness pages = new AdminHarness("--databases", "20", "--admin-user", "viewer")) {
            pages.call("ACL SETUSER viewer on nopass +@all -slowlog ~own*");
            pages.call("MSET own 1 foreign 2");
            Page page = browser.open(pages, "overview", WIDE);
            assertThat(page.locator("#slow")).containsText("NOPERM");
            assertThat(page.locator("#memory")).containsText("1 key in database 0");
            assertThat(page.locator("#state")).hasText("live");
            assertThat(page.locator("#key-database option")).hasCount(20);
        }
    }

    @Test
    void aNamespaceUserBrowsesAndRunsCommands() {
        try (AdminHarness pages = new AdminHarness("--admin-user", "viewer")) {
            pages.call("NSCREATE shop DB 3");
            pages.call("ACL SETUSER viewer on nopass +@all ~* namespace=shop");
            Page page = browser.open(pages, "command", WIDE);
            for (int count = 1; count <= 2; count++) {
                page.locator("#command-line").fill("INCR visits");
                page.keyboard().press("Enter");
                assertThat(page.locator("#transcript")).containsText("(integer) " + count);
            }
            page.locator("nav a[href='#overview']").click();
            page.locator("#largest a").click();
            assertThat(page.locator("#key-list")).containsText("visits");
            assertThat(page.locator("#key-database option")).hasCount(1);
        }
    }

    @Test
    void textsAreShownAndNeverRun() {
        try (AdminHarness pages = new AdminHarness("--slowlog-log-slower-than", "0", "--hotkeys-tracking", "yes")) {
            for (String text : TEXTS) {
                pages.call(Request.of("SET", text, text));
                pages.call(Request.of("HSET", "hash", text, text));
                pages.call(Request.of("XADD", "stream", "*", text, text));
            }
            Page page = browser.open(pages, "overview", WIDE);
            assertThat(page.locator("#largest")).containsText("<img src=x onerror=alert(2)>");
            assertThat(page.locator("#slow")).containsText("XADD");
            page.keyboard().press("2");
            for (String text : TEXTS) {
                page.locator("#key-list button", new Page.LocatorOptions().setHasText(shown(text))).first().click();
                assertThat(page.locator("#key-detail h2")).hasText(shown(text));
                assertThat(page.locator("#key-detail pre")).containsText(shown(text).replaceFirst("\\\\n.*", ""));
            }
            for (String key : List.of("hash", "stream")) {
                page.locator("#key-list button", new Page.LocatorOptions().setHasText(key)).click();
                assertThat(page.locator("#key-detail table")).containsText("<script>alert(1)</script>");
            }
            assertThat(browser.errors()).isEmpty();
        }
    }

    /// As redis-cli writes it.
    private static String shown(String text) {
        return text.replace("\n", "\\n").replace("\t", "\\t").replace("\u0000", "\\x00")
                .replace("\u202e", "\\xe2\\x80\\xae");
    }

    @Test
    void aLongValueComesPieceByPiece() {
        try (AdminHarness pages = new AdminHarness()) {
            Bytes value = Bytes.of("x".repeat(5000) + "end");
            pages.call(Request.of(List.of(Bytes.of("SET"), Bytes.ofLatin1("\u00ffkey"), value)));
            Page page = browser.open(pages, "keys", WIDE);
            page.locator("#key-list button").click();
            assertThat(page.locator("#key-detail h2")).hasText("\\xffkey");
            assertThat(page.locator(".contents")).not().containsText("end");
            page.locator(".contents button").click();
            assertThat(page.locator(".contents")).containsText("end");
        }
    }

    @Test
    void commandsAreTyped() {
        try (AdminHarness pages = new AdminHarness()) {
            Page page = browser.open(pages, "overview", WIDE);
            assertThat(page.locator("#state")).hasText("live");
            page.keyboard().press("4");
            type(page, "RPUSH list a \"b c\"");
            type(page, "LRANGE list 0 -1");
            Locator last = page.locator("#transcript pre").last();
            assertThat(last).hasText(Pattern.compile("1\\) \"a\"\\s+2\\) \"b c\""));
            type(page, "INCR list");
            assertThat(last).containsText("(error) WRONGTYPE");
            page.keyboard().press("ArrowUp");
            page.keyboard().press("ArrowUp");
            assertThat(page.locator("#command-line")).hasValue("LRANGE list 0 -1");
            type(page, "SELECT 3");
            assertThat(page.locator("#prompt")).hasText("[3]>");
        }
    }

    @Test
    void aCommandIsSeenOnItsWay() {
        try (AdminHarness pages = new AdminHarness("--enable-xray-command", "local")) {
            pages.call("SET k v");
            Page page = browser.open(pages, "command", WIDE);
            page.locator("#command-xray").check();
            type(page, "GET k");
            assertThat(page.locator(".entry pre")).hasText("\"v\"");
            assertThat(page.locator(".way")).containsText("string as embstr");
            type(page, "DEL k");
            assertThat(page.locator(".way").last()).containsText("event del k");
            type(page, "GET");
            assertThat(page.locator(".way").last()).containsText("the number of arguments is valid");
            assertThat(browser.errors()).isEmpty();
        }
    }

    private static void type(Page page, String line) {
        page.locator("#command-line").fill(line);
        page.keyboard().press("Enter");
        assertThat(page.locator(".entry").last().locator("pre")).isVisible();
    }

    @ParameterizedTest
    @ValueSource(strings = {"overview", "keys", "clients", "command"})
    void nothingIsWiderThanASmallScreen(String part) {
        try (AdminHarness pages = new AdminHarness()) {
            pages.call("SET " + "long".repeat(50) + " v");
            Page page = browser.open(pages, part, NARROW);
            assertThat(page.locator("#state")).hasText("live");
            assertThat((int) page.evaluate("document.documentElement.scrollWidth")).isLessThanOrEqualTo(NARROW);
        }
    }

    @Test
    void thePageAsksForTheToken() {
        try (AdminHarness pages = new AdminHarness("--admin-token", "0123456789abcdef")) {
            Page page = browser.open(pages, "overview", WIDE);
            page.locator("#token").fill("wrong");
            page.keyboard().press("Enter");
            assertThat(page.locator("#token-error")).hasText("Incorrect token.");
            page.locator("#token").fill("0123456789abcdef");
            page.keyboard().press("Enter");
            assertThat(page.locator("#state")).hasText("live");
            page.reload();
            assertThat(page.locator("#state")).hasText("live");
        }
    }

    /// Its script attempts cross-origin requests.
    @Test
    void aPageOfAnotherOriginCannotRunCommands() throws IOException {
        HttpServer other = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        try (AdminHarness pages = new AdminHarness()) {
            String target = "http://127.0.0.1:" + pages.port();
            serve(other, """
                    <!doctype html><title>waiting</title><script>
                    const body = '{"line": "SET k v"}';
                    const tries = ['text/plain', 'application/json'].flatMap(type => ['cors', 'no-cors'].map(mode =>
                      fetch('%s/command', {method: 'POST', mode, body, headers: {'Content-Type': type}})
                        .then(answer => answer.text())));
                    tries.push(fetch('%s/keys').then(answer => answer.text()));
                    Promise.allSettled(tries).then(all => {
                      document.title = all.map(one => one.value ? 'read' : 'nothing').join(' ');
                    });
                    </script>""".formatted(target, target));
            Page page = browser.open(pages, "overview", WIDE);
            page.navigate("http://127.0.0.1:" + other.getAddress().getPort() + "/");
            assertThat(page).hasTitle("nothing nothing nothing nothing nothing");
            assertThat(pages.call("EXISTS k")).isEqualTo(Reply.integer(0));
        } finally {
            other.stop(0);
        }
    }

    private static void serve(HttpServer server, String html) {
        server.createContext("/", exchange -> {
            byte[] body = html.getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().set("Content-Type", "text/html; charset=utf-8");
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        server.start();
    }
}
