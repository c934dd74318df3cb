package readis.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import readis.docs.Page.Fence;
import readis.laws.PlantedBug;

/// Applies each edit that a page invites the reader to make, and sees the named test fail.
///
/// An edit is a fence `diff Class Test` or `diff Class Test#method`. Its lines begin with `-` (removed), `+` (added) or a
/// space (context). `-Dpage=cluster` checks only the pages whose path contains that text.
@Tag("ci")
class BreakItTest {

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
                .map(fence -> DynamicTest.dynamicTest(name + ":" + fence.line(), () -> check(fence)));
    }

    private static void check(Fence edit) {
        String[] words = edit.info().split(" +", -1);
        assertThat(words).as("diff, the class to edit, the test that fails").hasSize(3);
        PlantedBug.in(words[1]).replace(without("+", edit), without("-", edit)).assertCaughtBy(words[2]);
    }

    private static String without(String marker, Fence edit) {
        return edit.lines().stream().filter(line -> !line.isEmpty() && !line.startsWith(marker))
                .map(line -> line.substring(1)).collect(Collectors.joining("\n"));
    }
}
