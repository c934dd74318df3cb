package readis.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import readis.site.Program;

/// The exercises on TinyRedis have the program that the chapters print. `-Dregenerate=true` writes their copies.
///
/// The files that a student edits go into `answer`. The kit applies `answer/changes.md` to them, and derives the starter.
class TinyExercisesTest {

    private static final String TESTS = "src/test/java";

    @Test
    void theScanPropertyRunsOnThePrintedDict() throws IOException {
        Map<String, String> program = printed("15");
        program.keySet().retainAll(Set.of("Dict.java", "Entry.java", "test/DictProperties.java"));
        check("15a-scan-property", program, Set.of("DictProperties.java"));
    }

    @Test
    void theSimulatorRunsOnThePrintedServer() throws IOException {
        Map<String, String> program = printed("16");
        program.keySet().removeAll(Set.of("TinyRedis.java", "FileDisk.java", "test/DictProperties.java"));
        check("16d-atomic-transactions", program, Set.of("Simulator.java", "Wire.java", "MemoryDisk.java"));
    }

    private static Map<String, String> printed(String chapter) {
        return new TreeMap<>(Program.asOf(TinyProgram.BOOK, chapter).sources());
    }

    private static void check(String exercise, Map<String, String> program, Set<String> edited) throws IOException {
        Path folder = TinyProgram.BOOK.root().resolve("exercises").resolve(exercise);
        Path given = Files.createDirectories(folder.resolve(TESTS));
        Path answer = Files.createDirectories(folder.resolve("answer").resolve(TESTS));
        Map<String, String> files = new TreeMap<>();
        program.forEach((name, text) -> files.put(Path.of(name).getFileName().toString(), text));
        files.forEach((name, text) -> GeneratedPage.check((edited.contains(name) ? answer : given).resolve(name), text));
        List<String> copies = Repository.filesUnder(given, ".java").stream().map(file -> file.getFileName().toString())
                .filter(name -> !name.matches(".*(Test|SimulatorProperties)\\.java")).toList();
        assertThat(files.keySet()).as("the printed files; delete any other from %s", exercise).containsAll(copies);
    }
}
