package readis.site;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The book of this project in Chromium, for what depends on its real pages: the search's ranking and the fit on a phone.
@Tag("ci")
@Tag("slow")
class WholeBookBrowserTest extends BrowserSuite {

    private static final List<Integer> PHONE_WIDTHS = List.of(320, 390);
    private static final int PHONE_HEIGHT = 844;
    /// Lists the elements that cut their content off without a sign, after the page's scripts have seen its size. A row of
    /// the viewer ends in an ellipsis, and shows its whole text when it is selected.
    private static final String HIDDEN_WITHOUT_A_SIGN = """
            async () => {
              document.querySelectorAll('main details').forEach(fold => fold.open = true);
              await new Promise(done => requestAnimationFrame(() => requestAnimationFrame(done)));
              const cuts = box => box.scrollWidth > box.clientWidth + 1 && getComputedStyle(box).textOverflow !== 'ellipsis'
                && (box === document.documentElement || getComputedStyle(box).overflowX !== 'visible');
              return [document.documentElement, ...document.querySelectorAll('main *:not(.unseen, .skip-listing)')]
                .filter(box => cuts(box) && !getComputedStyle(box, '::before').content.includes('Scroll'))
                .map(box => `${location.pathname} at ${innerWidth}: ${box.tagName} ${box.textContent.slice(0, 40)}`);
            }""";
    /// Lists the words in tables that are spread over two lines.
    private static final String BROKEN_WORDS = """
            () => [...document.querySelectorAll('main table')].flatMap(textNodes).flatMap(({node}) =>
              [...node.data.matchAll(/\\w+/g)].filter(word => {
                const range = new Range();
                range.setStart(node, word.index);
                range.setEnd(node, word.index + word[0].length);
                return new Set([...range.getClientRects()].map(box => box.top)).size > 1;
              }).map(String))""";
    /// Searches for each command in capitals and in small letters.
    private static final String COMMANDS_THAT_ARE_NOT_FIRST = """
            async () => {
              const find = await loadIndex();
              return window.book
                .filter(([link, , title]) => link.startsWith('manual/commands.html#') && title === title.toUpperCase())
                .flatMap(([link, , title]) => [title, title.toLowerCase()].filter(query => find(query)[0].link !== link));
            }""";

    @TempDir
    private static Path site;

    @BeforeAll
    static void writeTheBook() throws IOException {
        new Book(new Project(Path.of("../..").toAbsolutePath().normalize())).write(site);
    }

    private void open(String address) {
        page.navigate(site.toUri() + address);
    }

    /// Leaves out the thousands of source files, whose lines wrap.
    @Test
    void onAPhoneNoPageHidesAnythingWithoutASign() throws IOException {
        page.setViewportSize(PHONE_WIDTHS.getLast(), PHONE_HEIGHT);
        open("storage/sortedsets/README.html");
        assertThat(page.locator("pre.scrolls").first()).containsText("level 0");
        List<Object> hidden = new ArrayList<>();
        try (Stream<Path> files = Files.walk(site)) {
            for (Path file : files.filter(found -> found.toString().endsWith(".html"))
                    .filter(found -> !found.startsWith(site.resolve("source"))).toList()) {
                page.navigate(file.toUri().toString());
                for (int width : PHONE_WIDTHS) {
                    page.setViewportSize(width, PHONE_HEIGHT);
                    // Unlike evaluate, this has a timeout. The script waits for frames, which Chromium may never draw.
                    hidden.addAll((List<?>) page.waitForFunction(HIDDEN_WITHOUT_A_SIGN).jsonValue());
                }
            }
        }
        assertThat(hidden).isEmpty();
    }

    /// With some fonts, kerning leaves a column slightly narrower than its longest word. The added style does so with any.
    @ParameterizedTest
    @ValueSource(strings = {"course/syllabuses.html", "course/codecrafters.html", "reference/redis-source-map.html"})
    void onAPhoneATableScrollsInsteadOfBreakingWords(String address) {
        for (int width : PHONE_WIDTHS) {
            page.setViewportSize(width, PHONE_HEIGHT);
            open(address);
            assertThat((List<?>) page.evaluate(BROKEN_WORDS)).isEmpty();
            page.addStyleTag(new Page.AddStyleTagOptions().setContent("th, td { max-width: 3em; }"));
            assertThat((List<?>) page.evaluate(BROKEN_WORDS)).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"testing", "modules", "tls", "windows"})
    void onAPhoneCodeInACellLeavesRoomForTheNextColumn(String guide) {
        page.setViewportSize(350, PHONE_HEIGHT);
        open("manual/" + guide + ".html");
        assertThat(page.locator("main td:has(code)").all()).isNotEmpty()
                .allSatisfy(cell -> assertThat(cell.boundingBox().width).as(cell.textContent()).isLessThan(300));
    }

    @ParameterizedTest
    @CsvSource({"RESP, resp, 01-protocol.html#the-idea", "RDB, rdb, 07-persistence.html#snapshots",
        "ACL, acl, 10-security.html#the-idea", "skip list, skip-list, 02-storage-sorted-sets.html#the-idea",
        "rehash, rehashing, 02-storage.html#the-idea", "log compaction, aof-rewrite, 07-persistence.html#aof-rewrite",
        "SCAN cursor, cursor, 02-storage-scan.html#the-idea", "partitioning, sharding, 09-cluster.html#the-idea",
        "partition, partition, 08-replication-sentinel.html#the-obvious-way",
        "memory full, memory-limit, 03-expiration.html#eviction",
        "redis runs out of memory, memory-limit, 03-expiration.html#eviction",
        "two masters at once, split-brain, 08-replication-sentinel.html#the-obvious-way",
        "why does redis need eviction, eviction, 03-expiration.html#eviction"})
    void aConceptFindsItsDefinitionAndThenItsSection(String query, String term, String section) {
        assertThat(hitsFor(query)).startsWith("reference/glossary.html#term-" + term, section);
    }

    @ParameterizedTest
    @CsvSource({"harmonic mean, 02-storage-counting.html#hyperloglog",
        "SENTINEL MASTERS, manual/commands.html#sentinel-masters",
        "ONE_IN, SkipList.java.html#SkipList.ONE_IN", "the replica resumes reconnects, replication/core-idea.html#moment-2",
        "add a command, CONTRIBUTING.html#add-a-command", "shorter course, course/syllabuses.html#a-shorter-course",
        "course of 14 weeks, course/syllabuses.html", "what do students hand in, course/grading.html#1-set-it"})
    void theFirstHitExplainsTheQuery(String query, String address) {
        assertThat(hitsFor(query).getFirst()).endsWith(address);
    }

    /// A glossary's entry may come first, and is then followed by its section.
    @ParameterizedTest
    @CsvSource({"save data to disk, 07-persistence.html", "what if the master crashes, 08-replication",
        "set a password, 10-security.html", "run several commands all at once, 04-transactions.html",
        "several commands at once, 04-transactions.html", "key timeout, 03-expiration.html",
        "many servers share keys, 09-cluster.html", "list commands, 02-storage-collections.html"})
    void everydayWordsFindTheChapterOnTheirSubject(String query, String chapter) {
        assertThat(hitsFor(query)).filteredOn(hit -> !hit.startsWith("reference/glossary.html")).first().asString()
                .startsWith(chapter);
    }

    @ParameterizedTest
    @CsvSource({"run server in docker, manual/containers.html", "run server on windows, manual/windows.html",
        "install, manual/use-as-your-redis.html", "changelog, upgrading.html", "prerequisites, course/syllabuses.html",
        "code coverage, reference/test-strength.html"})
    void aPracticalQuestionFindsItsGuide(String query, String guide) {
        assertThat(hitsFor(query).getFirst()).startsWith(guide);
    }

    private List<String> hitsFor(String query) {
        open("index.html");
        page.locator("#search").fill(query);
        Locator hits = page.locator("#found a");
        // Unlike an assertion, waitFor waits for 30 seconds, which is enough to build the index.
        hits.first().waitFor();
        return hits.all().stream().map(hit -> hit.getAttribute("href")).toList();
    }

    /// A new term in the glossary must not take the first place from an ordinary command.
    @Test
    void aCommandComesFirstUnlessItIsTypedAsTheNameOfAConcept() {
        open("index.html");
        assertThat((List<?>) page.evaluate(COMMANDS_THAT_ARE_NOT_FIRST)).map(String::valueOf)
                .containsExactlyInAnyOrder("client tracking", "failover", "geohash");
    }

    @ParameterizedTest
    @CsvSource({"REP-5, REP-5", "pro-2, PRO-2", "REP5, REP-5", "REP 5, REP-5", "law REP-5, REP-5"})
    void theIdOfALawFindsItsRow(String query, String id) {
        open(hitsFor(query).getFirst());
        assertThat(page.locator("tr:has(:target) td").first()).hasText(id);
        assertThat(page.locator("tr:has(:target)")).isInViewport();
    }

    @Test
    void aNameThatOnlyLooksLikeALawFindsNoRow() {
        assertThat(hitsFor("CRC-64")).doesNotContain("reference/laws.html#CRC-64");
    }

    @Test
    void aGlossaryHitLeadsToItsRow() {
        open("index.html");
        page.locator("#search").fill("event loop");
        page.locator("#found a").getByText("Glossary › event loop").click();
        assertThat(page.locator("tr:target")).containsText("One thread");
        assertThat(page.locator("tr:target")).isInViewport();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            sortedsets | tossed                                 | SkipList.java.html#SkipList.tossed(Bytes,double)
            sortedsets | roomFor(Bytes, Ranking)                | #SortedSetEncodings.roomFor(Bytes,Ranking)
            sortedsets | insert(Node)                           | #SkipList.insert(Node)
            keyspace   | serve(BlockedClientQueue, Place, Door) | #BlockedClients.serve(BlockedClientQueue,Place,Door)
            """)
    void aShortPathLinksTheMethodThatItsStepDiscusses(String module, String name, String address) {
        open("storage/" + module + "/README.html");
        page.locator("main p a").getByText(name, new Locator.GetByTextOptions().setExact(true)).click();
        page.waitForURL(url -> url.endsWith(address));
        assertThat(page.locator(":target")).isInViewport();
    }

    @Test
    void aPathLinksItsOwnBreakIt() {
        open("replication/core-idea.html");
        assertThat(page.locator("#after-the-path + p a").getByText("Break it")).hasAttribute("href", "#break-it");
    }

    @Test
    void psyncRunsInTheMomentWhoseTextNamesIt() {
        open("replication/core-idea.html#moment-2");
        assertThat(page.locator(".moment:visible")).containsText("sends PSYNC");
        assertThat(page.locator("[data-method=psync] .calls:visible")).hasCount(1);
    }
}
