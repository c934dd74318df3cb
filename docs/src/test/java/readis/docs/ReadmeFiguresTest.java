package readis.docs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/// The project's README repeats a few figures of `benchmarks.md` and the sizes of the modules, and must not drift from them.
class ReadmeFiguresTest {

    private static final Pattern NUMBER = Pattern.compile("\\d+(?:\\.\\d+)?");
    private static final Pattern MODULE_ROW = Pattern.compile("(?m)^\\| \\d\\d \\| \\[([\\w-]+)].*");
    private static final List<String> TEST_LIBRARIES = List.of("protocol/workload", "storage/fixtures");
    /// The README rounds a module's lines to hundreds, and those of a path to tens. The larger of the first two applies.
    private static final long MODULE_TOLERANCE = 100;
    private static final long MODULE_TOLERANCE_PERCENT = 2;
    private static final long PATH_TOLERANCE = 10;

    private final Repository repository = Repository.here();
    private final String readme = Repository.read(repository.root().resolve("README.md"));
    private final String benchmarks = Repository.read(repository.docs().resolve("manual/benchmarks.md"));

    @Test
    void speed() {
        MatchResult mean = find(benchmarks,
                "Over all (\\d+) tests, the geometric mean against Redis (\\S+) is ([\\d.]+\\d)");
        MatchResult wide = find(benchmarks, "Over (\\d+) cases, Readis takes ([\\d.]+) times the CPU time");
        assertThat(numbersOf("Speed")).as("the README's ratios, Redis version and numbers of tests, against benchmarks.md")
                .containsExactly(mean.group(3), mean.group(2), mean.group(1), wide.group(1), wide.group(2));
    }

    @Test
    void memory() {
        MatchResult empty = find(benchmarks, "\\| none \\| (\\d+) MB \\| (\\d+) MB \\|");
        MatchResult full = find(benchmarks, "\\| a million strings of (\\d+) bytes \\| (\\d+) MB \\| (\\d+) MB \\|");
        assertThat(numbersOf("Memory")).as("the README's sizes, each before that of Redis, against benchmarks.md")
                .containsExactly(empty.group(2), empty.group(1), full.group(3), full.group(1), full.group(2));
    }

    @TestFactory
    Stream<DynamicTest> moduleSizes() {
        List<MatchResult> rows = MODULE_ROW.matcher(readme).results().toList();
        assertThat(rows).as("the README's table of modules").isNotEmpty();
        return rows.stream().map(row -> DynamicTest.dynamicTest(row.group(1), () -> {
            Path module = repository.root().resolve(row.group(1));
            MatchResult sizes = find(row.group().replace(",", ""), "\\| (\\d+) \\| (\\d+) \\|$");
            long lines = mainLines(module);
            assertThat(Long.parseLong(sizes.group(1))).as("the README's lines of %s", row.group(1))
                    .isCloseTo(lines, within(Math.max(MODULE_TOLERANCE, lines * MODULE_TOLERANCE_PERCENT / 100)));
            assertThat(Long.parseLong(sizes.group(2))).as("the README's lines of the path of %s", row.group(1))
                    .isCloseTo(ReadmeRules.pathLines(module), within(PATH_TOLERANCE));
        }));
    }

    private static long mainLines(Path module) {
        return Repository.filesUnder(module, "pom.xml").stream().map(Path::getParent)
                .filter(folder -> TEST_LIBRARIES.stream().noneMatch(folder::endsWith))
                .flatMap(folder -> Repository.filesUnder(folder.resolve("src/main"), ".java").stream())
                .mapToLong(file -> Repository.read(file).lines().count()).sum();
    }

    /// All numbers in the README's list item with this label, in order.
    private List<String> numbersOf(String label) {
        String item = find(readme, "- \\*\\*" + label + "\\*\\*.*(?:\\n  .*)*").group();
        return NUMBER.matcher(item).results().map(MatchResult::group).toList();
    }

    private static MatchResult find(String text, String pattern) {
        Matcher matcher = Pattern.compile(pattern).matcher(text);
        assertThat(matcher.find()).as("a passage that matches %s", pattern).isTrue();
        return matcher.toMatchResult();
    }
}
