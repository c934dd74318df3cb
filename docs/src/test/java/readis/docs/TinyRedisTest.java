package readis.docs;

import static org.assertj.core.api.Assertions.assertThat;
import static readis.build.Await.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import readis.build.Processes;
import readis.docs.Page.Fence;
import readis.server.WireClient;
import readis.site.Program;

/// What the chapters say about TinyRedis holds for the program that a reader has at that line.
class TinyRedisTest {

    private static final String CHECK = "./readis check ";
    private static final String FROM_SOURCE = " -- java tiny/TinyRedis.java";
    private static final String COMPILE = "javac -d tiny/classes tiny/*.java";
    private static final String COMPILED = " -- java -cp tiny/classes TinyRedis";
    private static final String START = "-- start with ";
    private static final String CRASH = "-- kill -9, and start again --";

    private interface FenceCheck {
        void run(TinyProgram program, Path page, Fence fence) throws IOException, InterruptedException;
    }

    @TempDir
    private static Path folder;

    private static final Map<Map<String, String>, TinyProgram> compiled = new HashMap<>();

    @TestFactory
    Stream<DynamicTest> everyChapterEndsWithAProgramThatCompiles() {
        return Program.chapters(TinyProgram.BOOK).stream().map(page ->
                DynamicTest.dynamicTest(page.toString(), () -> programBefore(page, Integer.MAX_VALUE)));
    }

    @Test
    void theDeferredListingsCompile() throws IOException {
        TinyProgram.compile(Program.complete(TinyProgram.BOOK), folder.resolve("complete"));
    }

    @Test
    void theOneFileServerIsAlsoAnExample() {
        GeneratedPage.check(Repository.here().docs().resolve("examples/TinyRedis.java"),
                Program.asOf(TinyProgram.BOOK, "00").sources().get("TinyRedis.java"));
    }

    @Test
    void itsFieldsArePrivate() {
        Map<String, String> classes = new HashMap<>(Program.asOf(TinyProgram.BOOK, "09").sources());
        classes.remove("TinyRedis.java");
        classes.forEach((name, text) -> assertThat(text.lines()).as(name)
                .noneMatch(line -> line.matches(" {4}(?!private |static final )\\w[^(]*[=;].*")));
    }

    /// Only a single file is run from its source. Several take so long to compile that the checker would give up.
    @TestFactory
    @Tag("ci")
    @Tag("slow")
    Stream<DynamicTest> itPassesTheStagesThatThePageNames() {
        return fences(TinyRedisTest::isCheck, (program, page, fence) -> {
            boolean isOneFile = Program.before(TinyProgram.BOOK, page, fence.line()).sources().size() == 1;
            String command = isOneFile ? FROM_SOURCE : COMPILED;
            if (!isOneFile) {
                assertThat(fence.lines()).startsWith(COMPILE);
            }
            for (String line : fence.lines().subList(isOneFile ? 0 : 1, fence.lines().size())) {
                assertThat(line).startsWith(CHECK).endsWith(command);
                check(program, line.substring(CHECK.length(), line.length() - command.length()));
            }
        });
    }

    private static boolean isCheck(Fence fence) {
        return fence.info().equals("sh") && (fence.text().contains(FROM_SOURCE) || fence.text().contains(COMPILED));
    }

    private static void check(TinyProgram program, String options) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(TinyProgram.JAVA);
        command.addAll(List.of("--enable-native-access=ALL-UNNAMED", "-cp", System.getProperty("java.class.path"),
                "readis.server.tools.ToolsMain", "check", "--timeout=60", "--seed=1"));
        command.addAll(List.of(options.split(" ", -1)));
        command.add("--");
        command.addAll(program.command());
        Path output = Files.createTempDirectory(folder, "check").resolve("output");
        int status = Processes.run(Duration.ofMinutes(30), new ProcessBuilder(command).directory(output.getParent().toFile())
                .redirectErrorStream(true).redirectOutput(output.toFile())).status();
        assertThat(status).as(Repository.read(output)).isZero();
    }

    /// A fence `tiny` is a [Transcript] with a fresh server. Its first line may give options, and a line may crash it.
    @TestFactory
    @Tag("ci")
    Stream<DynamicTest> itRepliesAsThePageShows() {
        return fences(fence -> fence.info().equals("tiny"), (program, page, fence) -> {
            String first = fence.lines().getFirst();
            boolean hasOptions = first.startsWith(START);
            String[] options = hasOptions ? first.replace(START, "").split(" --$| ", 0) : new String[0];
            try (TinyServer server = new TinyServer(program, Files.createTempDirectory(folder, "server"), options)) {
                List<String> rest = fence.lines().subList(hasOptions ? 1 : 0, fence.lines().size());
                for (int crash = rest.indexOf(CRASH); crash >= 0; crash = rest.indexOf(CRASH)) {
                    converse(server, Transcript.parse(page.toString(), fence.line(), rest.subList(0, crash)));
                    server.kill();
                    server.start();
                    rest = rest.subList(crash + 1, rest.size());
                }
                converse(server, Transcript.parse(page.toString(), fence.line(), rest));
            }
        });
    }

    /// TinyRedis has only the real clock, so time has to pass. A request then wakes its loop, in case a tick is overdue.
    private static void converse(TinyServer server, Transcript transcript) {
        TranscriptRunner.run(transcript, "TinyRedis", server::connect, (Duration time) -> {
            long end = System.nanoTime() + time.toNanos();
            await(() -> System.nanoTime() >= end);
            try (WireClient client = server.connect()) {
                client.call("PING");
            }
        });
    }

    private static Stream<DynamicTest> fences(Predicate<Fence> wanted, FenceCheck check) {
        List<DynamicTest> tests = Program.chapters(TinyProgram.BOOK).stream().flatMap(page ->
                Page.read(TinyProgram.BOOK.root().resolve(page)).fences().stream().filter(wanted).map(fence ->
                        DynamicTest.dynamicTest(page + ":" + fence.line(),
                                () -> check.run(programBefore(page, fence.line()), page, fence)))).toList();
        assertThat(tests).isNotEmpty();
        return tests.stream();
    }

    private static TinyProgram programBefore(Path page, int line) throws IOException {
        Program program = Program.before(TinyProgram.BOOK, page, line);
        if (!program.sources().isEmpty() && !compiled.containsKey(program.sources())) {
            compiled.put(program.sources(), TinyProgram.compile(program, Files.createTempDirectory(folder, "program")));
        }
        return compiled.get(program.sources());
    }
}
