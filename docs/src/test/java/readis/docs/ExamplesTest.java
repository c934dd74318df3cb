package readis.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.function.ThrowingConsumer;
import org.junit.jupiter.api.io.TempDir;
import readis.docs.Page.Fence;

/// The pages quote the programs in `docs/examples`, and what they print, correctly.
class ExamplesTest {

    private static final String FOLDER = "docs/examples/";
    private static final String COMMAND = "$ ./readis example " + FOLDER;

    private final Repository repository = Repository.here();

    @TestFactory
    Stream<DynamicTest> everyProgramPrintsWhatThePageShows(@TempDir Path classes) {
        Examples examples = Examples.compileInto(classes);
        return fences(ExamplesTest::runsAProgramWithoutJedis, fence -> {
            for (String run : fence.text().split("\n(?=\\$ )", -1)) {
                checkOutput(examples, run.lines().toList());
            }
        });
    }

    /// [JedisExamplesTest] checks the others.
    private static boolean runsAProgramWithoutJedis(Fence fence) {
        return fence.text().startsWith(COMMAND) && !fence.text().startsWith(COMMAND + "jedis/");
    }

    @Test
    void noPageRunsAProgramWithTheDefaultJava() {
        assertThat(repository.pages()).as("pages that must use ./readis example, because the default java may be too old")
                .filteredOn(page -> Repository.read(page).contains("$ java " + FOLDER)).isEmpty();
    }

    private static void checkOutput(Examples examples, List<String> shown) throws IOException, ReflectiveOperationException {
        List<String> words = List.of(shown.getFirst().substring(COMMAND.length()).split(" +", -1));
        String printed = examples.run(words.getFirst().replace(".java", ""), words.subList(1, words.size()));
        assertThat(withoutMeasurements(printed))
                .isEqualTo(withoutMeasurements(String.join("\n", shown.subList(1, shown.size()))));
    }

    /// A number after `~` is a measurement, which differs from run to run.
    private static List<String> withoutMeasurements(String output) {
        return output.strip().lines().map(line -> line.stripTrailing().replaceAll(" *~[\\d.,]+", " ~")).toList();
    }

    @TestFactory
    Stream<DynamicTest> everyExcerptIsInItsProgram() {
        return fences(fence -> fence.info().startsWith("java ") && fence.info().endsWith(".java"), fence -> {
            String program = Repository.read(repository.root().resolve(fence.info().substring("java ".length())));
            assertThat(unindented(program)).containsSubsequence(fence.text().lines().map(String::strip)
                    .collect(Collectors.joining("\n", "\n", "\n")).split("(?<=\n)// \\.\\.\\.\n", -1));
        });
    }

    private static String unindented(String text) {
        return text.lines().map(String::strip).collect(Collectors.joining("\n", "\n", "\n"));
    }

    @Test
    void everyProgramIsUsedByAPage() {
        String book = repository.pages().stream().map(Repository::read).collect(Collectors.joining());
        assertThat(Examples.sources()).isNotEmpty().filteredOn(file -> !book.contains(repository.name(file))).isEmpty();
    }

    private Stream<DynamicTest> fences(Predicate<Fence> wanted, ThrowingConsumer<Fence> check) {
        return repository.pages().stream().flatMap(page -> Page.read(page).fences().stream().filter(wanted).map(fence ->
                DynamicTest.dynamicTest(repository.name(page) + ":" + fence.line(), () -> check.accept(fence))));
    }
}
