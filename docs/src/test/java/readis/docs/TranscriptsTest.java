package readis.docs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.condition.OS;
import readis.build.NeedsLua;

/// Every conversation that the book, the READMEs and the golden files show: held with Readis and, where no clock is
/// turned in it, with a real redis-server. Those of the stages are held by `StagesTest`.
/// Each is also typed into the REPL.
@Tag("oracle")
class TranscriptsTest {

    private final Repository repository = Repository.here();

    @TestFactory
    List<DynamicTest> everyTranscriptIsTrue() {
        List<Transcript> transcripts = new ArrayList<>();
        pages().forEach(page -> transcripts.addAll(inPage(page)));
        Repository.filesUnder(repository.docs().resolve("src/test/resources/transcripts"), ".transcript")
                .forEach(file -> transcripts.add(inFile(file)));
        assertThat(transcripts).isNotEmpty();
        return transcripts.stream().map(TranscriptsTest::test).toList();
    }

    /// A reader types a page's transcripts in order, into the same clients of one server.
    @TestFactory
    List<DynamicTest> theTranscriptsOfAPageAreTrueInOrder() {
        List<Transcript> pages = pages().map(this::inPage).filter(transcripts -> transcripts.size() > 1)
                .map(Transcript::inOrder).toList();
        assertThat(pages).isNotEmpty();
        return pages.stream().map(TranscriptsTest::test).toList();
    }

    private Stream<Path> pages() {
        return repository.pages().stream().filter(page -> !page.startsWith(repository.docs().resolve("stages")));
    }

    private static DynamicTest test(Transcript transcript) {
        return DynamicTest.dynamicTest(transcript.place(), () -> {
            assumeFalse(needsLua(transcript) && OS.WINDOWS.isCurrentOs(), NeedsLua.REASON);
            TranscriptRunner.runOnReadis(transcript);
            ReplTranscriptRunner.run(transcript);
            TranscriptRunner.runOnOracle(transcript);
        });
    }

    private static boolean needsLua(Transcript transcript) {
        return transcript.steps().stream().anyMatch(step -> step instanceof Transcript.Step.Call call
                && call.command().matches("(EVAL|FUNCTION LOAD) .*"));
    }

    private List<Transcript> inPage(Path page) {
        return Page.read(page).fences().stream().filter(fence -> fence.info().equals("transcript"))
                .map(fence -> Transcript.parse(repository.name(page), fence.line() + 1, fence.lines())).toList();
    }

    private Transcript inFile(Path file) {
        return Transcript.parse(repository.name(file), 1, Repository.read(file).lines().toList());
    }
}
