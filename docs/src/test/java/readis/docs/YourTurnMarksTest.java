package readis.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import readis.server.check.OneStage;
import readis.site.Program;
import readis.site.Project;

/// The track `your-turn` gives the printed program nothing, the reference solutions everything, and a mistake no point.
class YourTurnMarksTest {

    /// A row of `wrong.txt`.
    ///
    /// @param showsLater whether it shows only once the program has the later chapters
    private record Mistake(String stage, boolean showsLater, String file, String text, String replacement, String step) {
    }

    private static final Duration GENEROUS = Duration.ofSeconds(50);
    /// Some mistakes show only as a reply that never comes.
    private static final Duration SHORT = Duration.ofSeconds(8);
    private static final List<YourTurnTask> TASKS = YourTurnTask.all();

    @TempDir
    private static Path folder;

    private static final Map<String, TinyProgram> solvedAlone = new HashMap<>();
    private static TinyProgram solved;
    /// Runs several stages at a time, because they mostly wait.
    private static ExecutorService pool;

    @BeforeAll
    static void solveAllTasks() throws IOException {
        Project book = YourTurnTask.bookWithSolutions(TASKS, folder.resolve("book"));
        Program last = Program.before(book, Program.chapters(book).getLast(), Integer.MAX_VALUE);
        solved = TinyProgram.compile(last, folder.resolve("solved"));
        pool = Executors.newFixedThreadPool(3);
    }

    @AfterAll
    static void stopChecking() {
        pool.close();
    }

    @TestFactory
    @Tag("ci")
    List<DynamicTest> thePrintedProgramPassesNoStage() throws IOException {
        TinyProgram printed = TinyProgram.finished(folder.resolve("printed"));
        return TASKS.stream().map(task -> check(task.id(), printed, GENEROUS, failure ->
                assertThat(failure.orElseThrow()).containsPattern("-ERR |is not one of"))).toList();
    }

    @TestFactory
    @Tag("ci")
    List<DynamicTest> aSolutionPassesAloneAtTheEndOfItsChapter() throws IOException {
        List<DynamicTest> tests = new ArrayList<>();
        for (YourTurnTask task : TASKS) {
            tests.add(passes(task.id(), solvedAlone(task.id())));
        }
        return tests;
    }

    @TestFactory
    @Tag("ci")
    List<DynamicTest> allSolutionsStillPassAtTheEndOfTheBook() {
        return TASKS.stream().map(task -> passes(task.id(), solved)).toList();
    }

    @TestFactory
    @Tag("long")
    List<DynamicTest> theSolutionsBreakNoOtherTrack() {
        return Stream.of("base", "network", "transactions", "optimistic-locking", "pub-sub", "persistence", "recovery",
                        "replication", "copies", "cluster")
                .flatMap(track -> OneStage.idsOfTrack(track).stream()).map(id -> passes(id, solved)).toList();
    }

    @TestFactory
    @Tag("ci")
    List<DynamicTest> theFirstMistakeInEachTaskLosesItsStage() throws IOException {
        return allFail(TASKS.stream().map(task ->
                mistakes().filter(mistake -> mistake.stage.equals(task.id())).findFirst().orElseThrow()).toList());
    }

    @TestFactory
    @Tag("long")
    List<DynamicTest> everyMistakeLosesItsStage() throws IOException {
        return allFail(mistakes().toList());
    }

    private static Stream<Mistake> mistakes() {
        return YourTurnTask.read(YourTurnTask.SOLUTIONS.resolve("wrong.txt")).lines().filter(line -> line.startsWith("yt"))
                .map(line -> line.split(" \\| ", -1)).map(row -> new Mistake(
                        row[0].replace(" later", ""), row[0].endsWith(" later"), row[1], row[2], row[3], row[4]));
    }

    private static List<DynamicTest> allFail(List<Mistake> mistakes) throws IOException {
        List<DynamicTest> tests = new ArrayList<>();
        for (Mistake mistake : mistakes) {
            tests.add(check(mistake.stage, with(mistake), SHORT, failure ->
                    assertThat(failure.orElse("the stage passed")).as(mistake.toString()).contains(mistake.step)));
        }
        return tests;
    }

    /// Copies the solved program, and compiles only the file with the mistake.
    private static TinyProgram with(Mistake mistake) throws IOException {
        Path copy = Files.createTempDirectory(folder, "wrong");
        try (Stream<Path> files = Files.list((mistake.showsLater ? solved : solvedAlone(mistake.stage)).folder())) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Files.copy(file, copy.resolve(file.getFileName()));
            }
        }
        Path file = copy.resolve(mistake.file + ".java");
        assertThat(Files.readString(file)).containsOnlyOnce(mistake.text);
        Files.writeString(file, Files.readString(file).replace(mistake.text, mistake.replacement));
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, "-proc:none",
                "-sourcepath", "", "-cp", copy.toString(), file.toString())).as(mistake.toString()).isZero();
        return new TinyProgram(copy);
    }

    /// The program of a reader who joins at the task's chapter, and does only this task.
    private static TinyProgram solvedAlone(String id) throws IOException {
        if (!solvedAlone.containsKey(id)) {
            YourTurnTask task = TASKS.stream().filter(other -> other.id().equals(id)).findFirst().orElseThrow();
            Project book = YourTurnTask.bookWithSolutions(List.of(task), folder.resolve(id + "-book"));
            Program program = Program.before(book, task.page(), Integer.MAX_VALUE);
            solvedAlone.put(id, TinyProgram.compile(program, folder.resolve(id)));
        }
        return solvedAlone.get(id);
    }

    private static DynamicTest passes(String id, TinyProgram program) {
        return check(id, program, GENEROUS, failure -> assertThat(failure).isEmpty());
    }

    private static DynamicTest check(String id, TinyProgram program, Duration timeout, Consumer<Optional<String>> verdict) {
        Future<Optional<String>> failure = pool.submit(() -> OneStage.failure(id, program.command(), timeout));
        return DynamicTest.dynamicTest(id, () -> verdict.accept(failure.get()));
    }
}
