package readis.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import readis.docs.Page.Fence;
import readis.laws.Law;
import readis.laws.PlantedBug;

/// Applies each edit that a page invites the reader to make, and sees the named test fail. For a README, it also
/// reads the report: it states the law that the README names, and a whole input, on one screen.
///
/// An edit is a fence `diff Class Test` or `diff Class Test#method`. Its lines begin with `-` (removed), `+` (added) or a
/// space (context). `-Dpage=cluster` checks only the pages whose path contains that text.
@Tag("ci")
class BreakItTest {

    private static final int SCREEN_LINES = 24;
    private static final long DEFAULT_SEED = 1;
    private static final Pattern NAMED_LAW = Pattern.compile("violation of\\s+([A-Z]+-\\d+)");
    private static final Pattern IDENTITY_HASH = Pattern.compile("\\w@\\p{XDigit}{6}");

    @TestFactory
    List<DynamicTest> everyEditBreaksItsTest() {
        Repository repository = Repository.here();
        List<DynamicTest> tests = repository.pages().stream()
                .filter(page -> repository.name(page).contains(System.getProperty("page", "")))
                .flatMap(page -> edits(repository.name(page), Page.read(page))).toList();
        assertThat(tests).isNotEmpty();
        return tests;
    }

    private static Stream<DynamicTest> edits(String name, Page page) {
        return page.fences().stream().filter(fence -> fence.info().startsWith("diff "))
                .map(fence -> DynamicTest.dynamicTest(name + ":" + fence.line(), () -> check(page, fence)));
    }

    private static void check(Page page, Fence edit) {
        String[] words = edit.info().split(" +", -1);
        assertThat(words).as("diff, the class to edit, the test that fails").hasSize(3);
        PlantedBug bug = PlantedBug.in(words[1]).replace(without("+", edit), without("-", edit));
        if (page.path().endsWith("README.md")) {
            assertReadable(bug.reportOf(words[2]), page);
        } else {
            bug.assertCaughtBy(words[2]);
        }
    }

    private static void assertReadable(String report, Page page) {
        Matcher law = NAMED_LAW.matcher(Repository.read(page.path()));
        assertThat(law.find()).as("the README names the law, as in: a violation of EXP-1").isTrue();
        assertThat(report).contains("Law " + law.group(1) + ": ", "The smallest failing input:")
                .doesNotContainPattern(IDENTITY_HASH);
        // How far an input shrinks depends on the seed, and the README's command uses the default one.
        if (Long.getLong("readis.seed", 0) == DEFAULT_SEED) {
            assertThat(report.lines()).hasSizeLessThanOrEqualTo(SCREEN_LINES);
        }
    }

    private static String without(String marker, Fence edit) {
        return edit.lines().stream().filter(line -> !line.isEmpty() && !line.startsWith(marker))
                .map(line -> line.substring(1)).collect(Collectors.joining("\n"));
    }
}
