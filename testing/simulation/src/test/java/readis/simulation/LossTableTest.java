package readis.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import readis.build.NeedsLua;

/// Runs the scripts of the page "What can be lost". Their `expect` lines state what is lost and what is kept.
class LossTableTest {

    private static final Path PAGE = Path.of("../../docs/reference/what-can-be-lost.md");
    private static final Path SCRIPTS = Path.of("scripts/loss");
    private static final Pattern LINK =
            Pattern.compile("\\(\\.\\./\\.\\./testing/simulation/scripts/loss/([a-z-]+\\.txt)\\) \\|$");
    private static final int HEADER_LINES = 2;

    private static List<String> scriptsOfTheRows() throws IOException {
        return Files.readAllLines(PAGE).stream().filter(line -> line.startsWith("|")).skip(HEADER_LINES)
                .map(LossTableTest::scriptOf).toList();
    }

    private static List<String> scriptsThatLoseNothing() throws IOException {
        return Files.readAllLines(PAGE).stream().filter(line -> line.contains("| nothing")).map(LossTableTest::scriptOf)
                .toList();
    }

    private static String scriptOf(String row) {
        return LINK.matcher(row).results().findFirst()
                .orElseThrow(() -> new AssertionError("this row links to no script: " + row)).group(1);
    }

    @Test
    void everyRowHasAScriptAndEveryScriptARow() throws IOException {
        try (Stream<Path> files = Files.list(SCRIPTS)) {
            assertThat(files.map(file -> file.getFileName().toString()).filter(name -> name.endsWith(".txt")))
                    .containsExactlyInAnyOrderElementsOf(scriptsOfTheRows());
        }
    }

    @Tag("ci")
    @Tag("slow")
    @ParameterizedTest
    @MethodSource("scriptsOfTheRows")
    void theScriptEndsAsItsRowSays(String name) throws IOException {
        String text = Files.readString(SCRIPTS.resolve(name));
        assumeFalse(text.contains("> EVAL ") && OS.WINDOWS.isCurrentOs(), NeedsLua.REASON);
        Script script = Script.parse(text);
        assertThat(script.steps().getLast()).as("the last line of %s", name).startsWith("expect ");
        assertThat(Simulation.check(script).violation()).as(name).isEmpty();
    }

    @Tag("ci")
    @Tag("slow")
    @ParameterizedTest
    @MethodSource("scriptsThatLoseNothing")
    void aScriptThatLosesNothingPrintsNoLoss(String name) throws IOException {
        Run run = Simulation.run(Script.parse(Files.readString(SCRIPTS.resolve(name))));
        assertThat(run.events()).as(name).filteredOn(event -> event.kind() == Run.Kind.LOST).isEmpty();
    }
}
