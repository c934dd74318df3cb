package readis.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import readis.build.NeedsLua;
import readis.docs.Page.Fence;
import readis.testing.TestRedis;

/// The programs in `docs/examples/jedis` print what the pages show, before and after each edit that the reader makes.
@Tag("ci")
@Tag("slow")
class JedisExamplesTest {

    private static final String COMMAND = "$ ./readis example ";

    private final Repository repository = Repository.here();

    @TestFactory
    List<DynamicTest> everyRunPrintsWhatThePageShows(@TempDir Path folder) {
        List<DynamicTest> tests = repository.pages().stream().flatMap(page -> runs(page, folder).stream()).toList();
        assertThat(tests).isNotEmpty();
        return tests;
    }

    /// WAIT after a repeat covers the first attempt only if the repeat writes. The balance is beyond a double's precision.
    @Test
    @NeedsLua
    void aRepeatedDepositWritesAndReturnsTheExactBalance() {
        String script = Repository.read(repository.docs().resolve("examples/jedis/Retry.java")).split("\"\"\"", -1)[1];
        try (TestRedis server = TestRedis.start()) {
            server.freezeTime();
            server.call("SET", "balance", "9007199254740993");
            Object first = server.call("EVAL", script, 2, "balance", "id", 10);
            server.call("PEXPIRE", "id", 1);
            Object repeat = server.call("EVAL", script, 2, "balance", "id", 10);
            assertThat(server.call("PTTL", "id")).as("the renewed TTL").isEqualTo(60_000L);
            assertThat(List.of(first, repeat)).containsOnly("9007199254741003");
        }
    }

    private List<DynamicTest> runs(Path page, Path folder) {
        List<DynamicTest> tests = new ArrayList<>();
        Map<Path, String> programs = new HashMap<>();
        List<Fence> fences = Page.read(page).fences();
        for (int i = 0; i < fences.size(); i++) {
            Fence run = fences.get(i);
            if (run.text().startsWith(COMMAND + "docs/examples/jedis/")) {
                Path file = repository.root().resolve(words(run).getFirst());
                String before = programs.computeIfAbsent(file, Repository::read);
                boolean isEdited = i > 0 && fences.get(i - 1).info().equals("diff");
                String program = isEdited ? edited(before, fences.get(i - 1)) : before;
                programs.put(file, program);
                tests.add(DynamicTest.dynamicTest(repository.name(page) + ":" + run.line(),
                        () -> check(run, program, Files.createTempDirectory(folder, "run"))));
            }
        }
        return tests;
    }

    private static String edited(String program, Fence edit) {
        assertThat(edit.text()).as("the edit at line %s", edit.line()).matches("-.+\n\\+.+");
        String removed = edit.lines().getFirst().substring(1);
        assertThat(program).as("the program before the edit at line %s", edit.line()).containsOnlyOnce(removed);
        return program.replace(removed, edit.lines().getLast().substring(1));
    }

    private static void check(Fence run, String program, Path folder) throws IOException, ReflectiveOperationException {
        List<String> words = words(run);
        String file = Path.of(words.getFirst()).getFileName().toString();
        String printed = Examples.compileWithLibraries(Files.writeString(folder.resolve(file), program), folder)
                .run(file.replace(".java", ""), words.subList(1, words.size()));
        assertThat(printed.lines()).containsExactlyElementsOf(run.lines().subList(1, run.lines().size()));
    }

    /// The program's file, and its arguments.
    private static List<String> words(Fence run) {
        return List.of(run.lines().getFirst().substring(COMMAND.length()).split(" +", -1));
    }
}
