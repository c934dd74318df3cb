package readis.simulation;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.LocatorAssertions;
import com.microsoft.playwright.options.BoundingBox;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import readis.chromium.InstalledChromium;
import readis.chromium.Wcag;

/// The viewer in Chromium, on real runs. Each test leaves a screenshot in `target/screenshots`.
@Tag("ci")
class ViewerBrowserTest {

    private static final String SPLIT_BRAIN = """
            sentinel a b | s1 s2 s3
            partition a | b s1 s2 s3
            wait 5s
            b> SET j 1
            a> SET k 1
            heal
            wait 14s
            """;

    @AutoClose
    private static final InstalledChromium browser = new InstalledChromium();

    private final List<String> errors = new ArrayList<>();
    private final Page page = browser.newPage(errors);
    private final Locator current = page.locator(".current");
    private final List<String> requests = new ArrayList<>();
    @TempDir
    private Path folder;

    @AfterEach
    void thePageIsSelfContainedAndReportsNoError(TestInfo test) {
        page.screenshot(new Page.ScreenshotOptions()
                .setPath(Path.of("target/screenshots", test.getTestMethod().orElseThrow().getName() + ".png")));
        page.close();
        assertThat(errors).isEmpty();
        assertThat(requests).hasSize(1);
    }

    private void open(String script) throws IOException {
        page.onConsoleMessage(message -> errors.add(message.text()));
        page.onRequest(request -> requests.add(request.url()));
        Path file = Files.writeString(folder.resolve("run.html"), Simulation.run(Script.parse(script)).html());
        page.navigate(file.toUri().toString());
    }

    private void find(String text) {
        page.keyboard().press("/");
        page.keyboard().insertText(text);
        press("Enter", text);
        page.locator("main").focus();
    }

    private void press(String key, String selected) {
        page.keyboard().press(key);
        assertThat(current).containsText(selected);
        assertThat(current).isInViewport();
    }

    private static double centre(Locator element) {
        BoundingBox box = element.boundingBox();
        return box.x + box.width / 2;
    }

    @Test
    void aLossIsShownWithTheOffsetAndTheValuesOfOneMoment() throws IOException {
        open(SPLIT_BRAIN);
        find("lost it");
        List<String> offsets = page.locator("#states .node").all().stream().limit(2)
                .map(node -> node.textContent().replaceAll("(?s).*offset ", "")).toList();
        assertThat(page.locator("#values div").first()).hasText("j = 1");
        assertThat(offsets.getFirst()).isEqualTo(offsets.getLast());
    }

    /// The size of the book's frame on a small phone.
    @Test
    void aLossReportCanBeReadInASmallFrame() throws IOException {
        page.setViewportSize(341, 523);
        open(SPLIT_BRAIN);
        find("lost it");
        press("ArrowRight", "");
        press("ArrowLeft", "a acknowledged SET k 1");
        Locator detail = page.locator("#detail");
        assertThat(detail).isInViewport(new LocatorAssertions.IsInViewportOptions().setRatio(0.99));
        assertThat(detail.evaluate("box => box.scrollHeight - box.clientHeight")).isEqualTo(0);
        assertThat(current.boundingBox().y + current.boundingBox().height).isLessThanOrEqualTo(detail.boundingBox().y + 1);
    }

    @Test
    void aFailoverShowsTheCrashTheVotesAndTheNewRole() throws IOException {
        open("cluster a b c | d\na> SET b 1\nwait 200ms\ncrash a\nwait 5s");
        Locator nodes = page.locator(".node");
        assertThat(nodes.locator("b")).hasText(new String[] {"a", "b", "c", "d"});
        assertThat(nodes.last()).containsText("replica of a");
        find("a is down");
        assertThat(current.locator(".lane.down")).hasCount(1);
        assertThat(centre(current.locator(".cross"))).isCloseTo(centre(nodes.first()), within(2.0));
        find("FAILOVER_AUTH_ACK epoch 5");
        assertThat(current.locator(".arrow")).hasCount(1);
        assertThat(centre(nodes.last()) - centre(current.locator(".mark"))).as("the arrowhead").isBetween(1.0, 12.0);
        find("d is master");
        assertThat(nodes.last()).containsText(Pattern.compile("master\\s+epoch 5\\s+offset [1-9]"));
    }

    @Test
    void aSplitBrainShowsThePartitionAndTheLostWrite() throws IOException {
        open(Files.readString(Path.of("scripts/split-brain.txt")));
        assertThat(current.locator(".wall")).hasCount(1);
        assertThat(centre(current.locator(".isolated"))).isCloseTo(centre(page.locator(".node").first()), within(2.0));
        find("I voted for s");
        find("a> SET k 1");
        assertThat(page.locator(".node.master")).hasCount(2);
        find("later lost");
        assertThat(current.locator(".text")).hasText("a> SET k 1 ← acknowledged, later lost");
        assertThat(page.locator(".lost")).hasCount(1);
        press("ArrowRight", "heal");
        assertThat(current.locator(".wall, .isolated")).hasCount(0);
        page.locator("#overview .LOST").click();
        assertThat(current).containsText("a acknowledged SET k 1 and lost it");
    }

    @ParameterizedTest
    @ValueSource(strings = {"split-brain", "lost-despite-wait", "two-owners"})
    void atTheReportOfALossTheHeadingNoLongerShowsTheValue(String script) throws IOException {
        open(Files.readString(Path.of("scripts", script + ".txt")));
        find("and lost it");
        MatchResult loss = Pattern.compile("(\\w+) acknowledged SET (\\S+) (\\S+).* and lost it")
                .matcher(current.locator(".text").textContent()).results().findFirst().orElseThrow();
        int column = page.locator(".node b").allTextContents().indexOf(loss.group(1));
        assertThat(page.locator("#values div").nth(column).textContent().lines())
                .noneMatch(line -> line.startsWith(loss.group(2) + " = " + loss.group(3)));
    }

    @Test
    void aSplitVoteShowsMessagesInFlightAndTheTally() throws IOException {
        open(Files.readString(Path.of("scripts/split-vote.txt")));
        find("leaves for s2: vote for s1 in epoch 1");
        assertThat(current.locator(".flight").first()).isAttached();
        find("epoch 1: s1 1, s2 1, s3 1, needs 2. The vote is split");
    }

    @Test
    void heldAndLostMessagesAndTheValuesAreShown() throws IOException {
        open("replication a b\na> SET k old\nwait 10ms\ncut a b\na> SET k new\nwait 300ms\nheal\nwait 10ms\n"
                + "cut a b\na> SET k lost\nkill b");
        find("wait 300ms");
        assertThat(current.locator(".flight.held")).hasCount(1);
        assertThat(page.locator("#values div")).hasText(new String[] {"k = new", "k = old"});
        find("never reaches b");
        assertThat(current.locator(".cross")).hasCount(1);
    }

    @Test
    void aMessageOnItsWayAtTheEndHasNoCross() throws IOException {
        open("replication a b\ndelay a 50ms\na> SET k 1\nb> GET k\nexpect 1");
        find("on its way to b when the run ended");
        assertThat(current.locator(".cross")).hasCount(0);
    }

    @Test
    void keysStepAndUnfoldHeartbeats() throws IOException {
        open("replication a b c\na> ECHO hello\nwait 3s\ncut a c\npause b");
        assertThat(page.locator(".HEARTBEAT")).hasCount(0);
        press("ArrowDown", "hello");
        press("ArrowRight", "cut a c");
        assertThat(current.locator(".isolated")).hasCount(0);
        assertThat(centre(current.locator(".one-way"))).as("before the receiver's lane")
                .isBetween(centre(page.locator(".node").nth(1)), centre(page.locator(".node").last()));
        assertThat(page.locator("footer")).containsText("Cut links: a → c");
        press("ArrowRight", "pause b");
        assertThat(page.locator(".node.paused b")).hasText("b");
        press("ArrowLeft", "cut a c");
        press("ArrowUp", "heartbeats");
        page.keyboard().press("Enter");
        assertThat(page.locator(".HEARTBEAT").first()).isVisible();
    }

    @Test
    void atDoubleZoomTheEventsKeepFourRows() throws IOException {
        page.setViewportSize(640, 360);
        open(Files.readString(Path.of("scripts/split-brain.txt")));
        assertThat(page.locator("main").boundingBox().height).isGreaterThanOrEqualTo(4 * current.boundingBox().height);
        press("End", "");
        assertThat(page.locator("#states")).isInViewport();
    }

    @Test
    void thePageMeetsWcag() throws IOException {
        open(Files.readString(Path.of("scripts/split-brain.txt")) + "\npause s1\ncrash s2\nb> GET k\nexpect 2");
        find("a acknowledged SET k 1 and lost it");
        Wcag.check(page);
        press("End", "");
        page.getByText("Script", new Page.GetByTextOptions().setExact(true)).click();
        Wcag.check(page);
    }

    @Test
    void noTwoRolesDifferOnlyInColour() throws IOException {
        open(Files.readString(Path.of("scripts/split-brain.txt")) + "\npause s1\ncrash s2\nwait 100ms");
        assertThat(Stream.of("master", "replica", "sentinel", "paused", "down")
                .map(role -> page.locator("#overview .lane." + role).first().evaluate(
                        "lane => getComputedStyle(lane).strokeWidth + getComputedStyle(lane).strokeDasharray")))
                .doesNotHaveDuplicates();
    }

    @Test
    void theSlashIsAShortcutOnlyInTheEvents() throws IOException {
        open("replication a b\na> PING");
        page.locator("#next").press("/");
        assertThat(page.locator("#next")).isFocused();
    }

    @Test
    void aLongRunFitsAPhone() throws IOException {
        page.setViewportSize(380, 800);
        open("cluster a b c | d e f\nload\nwait 3s\npartition a d | b c e f\nwait 2s");
        page.getByLabel("heartbeats").check();
        page.getByLabel("traffic").check();
        press("End", "");
        assertThat(page.locator("#rows").boundingBox().height).isGreaterThan(20_000);
        assertThat(page.locator(".row").count()).isLessThan(50);
        press("Home", "");
        page.locator("#overview .STEP").nth(1).click();
        assertThat(current).containsText("partition");
        assertThat(page.evaluate("document.documentElement.scrollWidth")).isEqualTo(380);
    }

    @Test
    void aViolationIsSelectedAndUserTextStaysText() throws IOException {
        String markup = "</script><!--<img src=x onerror=console.log(1)>/* CODE */$&";
        open("replication constructor b\nconfig replica-read-only no\nconstructor> SET j '%s'\nb> SET k 1\nwait 1s"
                .formatted(markup));
        assertThat(page.locator("h1")).containsText("Violation · divergence");
        assertThat(page.locator(".current.VIOLATION")).isInViewport();
        find("SET j " + markup);
        assertThat(page.locator("footer")).containsText(markup);
        page.getByText("Script", new Page.GetByTextOptions().setExact(true)).click();
        assertThat(page.locator("#script")).isVisible();
        assertThat(page.locator("#script")).containsText(markup);
        assertThat(page.locator("img")).hasCount(0);
    }
}
