package readis.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/// Every stage of the build-your-own-Redis challenge that our rooms cover: passed by Readis over a socket, and, where no
/// clock is turned, by a real redis-server. And the page that lists them lists them all.
@Tag("oracle")
class StagesTest {

    /// So many stages has the challenge.
    private static final int STAGES = 115;
    private static final Pattern SHOWN = Pattern.compile("(?m)^\\| \\[([a-z]{2,3}\\d{1,2}) ([^]]+)]\\(([^)]+)\\) \\|");
    private static final Pattern TO_COME = Pattern.compile("(?m)^\\| ([a-z]{2,3}\\d) ");

    private final Repository repository = Repository.here();
    private final List<Stage> stages = Stage.all(repository);
    private final String page = Repository.read(repository.docs().resolve("codecrafters.md"));

    @TempDir
    private Path folder;

    @TestFactory
    Stream<DynamicTest> everyStageIsPassed() {
        return stages.stream().map(stage -> DynamicTest.dynamicTest(stage.toString(), () -> {
            assertThat(stage.fences()).as("what shows it").isNotEmpty();
            StageRunner.runOnReadis(stage, emptyFolder(stage, "readis"));
            StageRunner.runOnOracle(stage, emptyFolder(stage, "redis"));
        }));
    }

    @Test
    void thePageListsWhatIsShownAndNothingElse() {
        assertThat(SHOWN.matcher(page).results().map(StagesTest::row))
                .containsExactlyInAnyOrderElementsOf(stages.stream().map(stage -> stage + " -> " + stage.link()).toList());
    }

    @Test
    void noStageIsSilentlyMissing() {
        List<String> ids = new ArrayList<>(stages.stream().map(Stage::id).toList());
        TO_COME.matcher(page).results().map(found -> found.group(1)).forEach(ids::add);
        assertThat(ids).hasSize(STAGES).doesNotHaveDuplicates();
    }

    private static String row(MatchResult found) {
        return found.group(1) + " " + found.group(2) + " -> " + found.group(3);
    }

    private Path emptyFolder(Stage stage, String server) {
        try {
            return Files.createDirectory(folder.resolve(stage.id() + "-" + server));
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
