package readis.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import readis.server.check.OneStage;
import readis.site.Program;
import readis.site.Project;

/// The chapters' tasks agree with their stages, and do not get in the way of later listings.
class YourTurnTest {

    private final List<YourTurnTask> tasks = YourTurnTask.all();

    @TempDir
    private Path folder;

    @Test
    void everyTaskHasAStage() {
        assertThat(tasks).filteredOn(task -> !task.isDeferred()).extracting(YourTurnTask::id)
                .containsExactlyElementsOf(OneStage.idsOfTrack("your-turn"));
        assertThat(tasks).extracting(YourTurnTask::id).containsAll(OneStage.DEFERRED_TASKS);
    }

    @Test
    void theStagesQuoteTheChapters() {
        Path page = Repository.here().docs().resolve("stages/your-turn.md");
        String text = Repository.read(page);
        for (YourTurnTask task : tasks) {
            text = text.replaceFirst("(?s)(\n## " + task.id() + " [^\n]*\n\n).*?(\n\nHints are in )",
                    "$1" + Matcher.quoteReplacement(task.specification()) + "$2");
            assertThat(text).contains(task.specification());
        }
        GeneratedPage.check(page, text);
    }

    @Test
    void theListingsApplyAfterAllSolutions() throws IOException {
        assertThat(lastProgram(tasks).sources()).isNotEqualTo(lastProgram(List.of()).sources());
    }

    @Test
    void theSolutionUsesTheMatcherThatTheHintPrints() {
        String hint = YourTurnTask.read(Path.of("docs/05-pubsub.md")).split("Hint: the matcher", 2)[1];
        assertThat(YourTurnTask.read(YourTurnTask.SOLUTIONS.resolve("yt05.txt"))).contains(hint.split("```(java)?", 3)[1]);
    }

    @Test
    @Tag("ci")
    void theLinesThatASolutionAddsAreMutated() throws IOException, ReflectiveOperationException {
        YourTurnTask rename = tasks.stream().filter(task -> task.id().equals("yt22")).findFirst().orElseThrow();
        assertThat(YourTurnMutant.of(rename, folder)).extracting(YourTurnMutant::name)
                .anyMatch(name -> name.endsWith("store.remove(source); => { }")).noneMatch(name -> name.contains("ECHO"));
    }

    @Test
    @Tag("long")
    void aReaderMayDoAnyOneTaskAlone() throws IOException {
        for (YourTurnTask task : tasks) {
            TinyProgram.compile(lastProgram(List.of(task)), Files.createTempDirectory(folder, "program"));
        }
    }

    private Program lastProgram(List<YourTurnTask> done) throws IOException {
        Project book = YourTurnTask.bookWithSolutions(done, Files.createTempDirectory(folder, "book"));
        return Program.complete(book);
    }
}
