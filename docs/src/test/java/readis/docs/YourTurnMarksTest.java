package readis.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import readis.seed.Seed;
import readis.server.check.OneStage;
import readis.server.check.OneStage.Mark;
import readis.site.Program;

/// The track `your-turn` gives the printed program nothing, the reference solutions everything, and a mistake less than the
/// stage's point, even with part marks.
class YourTurnMarksTest {

    /// A row of `wrong.txt`.
    ///
    /// @param showsLater whether it shows only once the program has the later chapters
    private record Mistake(String stage, boolean showsLater, String file, String text, String replacement, String step) {

        /// Whether `step` quotes the rule of the part that must fail.
        boolean namesRule() {
            return OneStage.DEFERRED_TASKS.contains(stage);
        }
    }

    private static final Duration GENEROUS = Duration.ofSeconds(50);
    /// Some mistakes show only as a reply that never comes.
    private static final Duration SHORT = Duration.ofSeconds(8);
    private static final List<YourTurnTask> TASKS = YourTurnTask.all();

    @TempDir
    private static Path folder;

    private static SolvedTasks solutions;
    private static TinyProgram solved;
    /// Runs several stages at a time, because they mostly wait.
    private static ExecutorService pool;

    @BeforeAll
    static void solveAllTasks() throws IOException {
        solved = TinyProgram.compile(YourTurnTask.allSolved(folder), folder.resolve("solved"));
        solutions = new SolvedTasks(folder);
        pool = Executors.newFixedThreadPool(3);
    }

    @AfterAll
    static void stopChecking() {
        pool.close();
    }

    /// A sample of the tests below, which take minutes.
    @TestFactory
    @Tag("ci")
    List<DynamicTest> threeSolutionsPassAndTheirFirstMistakesFail() throws IOException {
        List<DynamicTest> tests = new ArrayList<>();
        for (String id : List.of("yt07", "yt21", "yt09")) {
            tests.add(passes(id, solutions.alone(id)));
            tests.addAll(allFail(List.of(firstMistake(id))));
        }
        return tests;
    }

    @TestFactory
    @Tag("ci")
    @Tag("slow")
    List<DynamicTest> thePrintedProgramPassesNoStage() throws IOException {
        TinyProgram printed = TinyProgram.compile(Program.complete(TinyProgram.BOOK), folder.resolve("printed"));
        return TASKS.stream().map(task -> check(task.id(), printed, GENEROUS, failure ->
                assertThat(failure.orElseThrow()).containsPattern("-ERR |is not one of"))).toList();
    }

    @TestFactory
    @Tag("ci")
    @Tag("slow")
    List<DynamicTest> aSolutionPassesAloneAtTheEndOfItsChapter() throws IOException {
        List<DynamicTest> tests = new ArrayList<>();
        for (YourTurnTask task : TASKS) {
            tests.add(passes(task.id(), solutions.alone(task.id())));
        }
        return tests;
    }

    @TestFactory
    @Tag("ci")
    @Tag("slow")
    List<DynamicTest> allSolutionsStillEarnFullMarksAtTheEndOfTheBook() {
        return TASKS.stream().map(task -> {
            long seed = Seed.random().nextLong();
            Future<Mark> mark = pool.submit(() -> OneStage.withPartMarks(task.id(), solved.command(), GENEROUS, seed));
            return DynamicTest.dynamicTest(task.id() + " with seed " + seed,
                    () -> assertThat(mark.get().points()).as(mark.get().firstFailure()).isEqualTo(1));
        }).toList();
    }

    @TestFactory
    @Tag("ci")
    @Tag("slow")
    List<DynamicTest> otherCorrectSolutionsPass() throws IOException {
        List<DynamicTest> tests = new ArrayList<>();
        for (String[] row : SolvedTasks.rows("right.txt").toList()) {
            tests.add(check(row[0], solutions.alone(row[0]).replacing(row[1], row[2], row[3], folder), GENEROUS,
                    failure -> assertThat(failure).as(row[3]).isEmpty()));
        }
        return tests;
    }

    @TestFactory
    @Tag("long")
    List<DynamicTest> aSolutionPassesAloneOnManySeeds() throws IOException {
        List<DynamicTest> tests = new ArrayList<>();
        for (long seed : Seed.random().longs(100).toArray()) {
            for (YourTurnTask task : TASKS) {
                tests.add(check(task.id(), solutions.alone(task.id()), GENEROUS, seed,
                        failure -> assertThat(failure).isEmpty()));
            }
        }
        return tests;
    }

    @TestFactory
    @Tag("long")
    List<DynamicTest> theSolutionsBreakNoOtherTrack() {
        return Stream.of("base", "network", "transactions", "optimistic-locking", "pub-sub", "persistence", "recovery",
                        "replication", "copies", "cluster", "lists", "sorted-sets", "random")
                .flatMap(track -> OneStage.idsOfTrack(track).stream()).map(id -> passes(id, solved)).toList();
    }

    @TestFactory
    @Tag("ci")
    @Tag("slow")
    List<DynamicTest> noMistakeEarnsTheWholePoint() throws IOException {
        return allFail(mistakes().toList());
    }

    private static Mistake firstMistake(String id) {
        return mistakes().filter(mistake -> mistake.stage.equals(id)).findFirst().orElseThrow();
    }

    private static Stream<Mistake> mistakes() {
        return SolvedTasks.rows("wrong.txt").map(row -> new Mistake(
                row[0].replace(" later", ""), row[0].endsWith(" later"), row[1], row[2], row[3], row[4]));
    }

    private static List<DynamicTest> allFail(List<Mistake> mistakes) throws IOException {
        List<DynamicTest> tests = new ArrayList<>();
        for (Mistake mistake : mistakes) {
            List<String> command = with(mistake).command();
            long seed = Seed.random().nextLong();
            Future<Mark> result = pool.submit(() -> OneStage.withPartMarks(mistake.stage, command, SHORT, seed));
            tests.add(DynamicTest.dynamicTest(mistake.stage + " with seed " + seed, () -> {
                Mark mark = result.get();
                assertThat(mark.points()).as(mistake.toString()).isLessThan(1);
                assertThat(mistake.namesRule() ? mark.brokenRule() : mark.firstFailure()).as(mistake.toString())
                        .contains(mistake.step);
            }));
        }
        return tests;
    }

    private static TinyProgram with(Mistake mistake) throws IOException {
        return (mistake.showsLater ? solved : solutions.alone(mistake.stage))
                .replacing(mistake.file, mistake.text, mistake.replacement, folder);
    }

    private static DynamicTest passes(String id, TinyProgram program) {
        return check(id, program, GENEROUS, failure -> assertThat(failure).isEmpty());
    }

    private static DynamicTest check(String id, TinyProgram program, Duration timeout, Consumer<Optional<String>> verdict) {
        return check(id, program, timeout, Seed.random().nextLong(), verdict);
    }

    private static DynamicTest check(String id, TinyProgram program, Duration timeout, long seed,
            Consumer<Optional<String>> verdict) {
        Future<Optional<String>> failure = pool.submit(() -> OneStage.firstFailure(id, program.command(), timeout, seed));
        return DynamicTest.dynamicTest(id + " with seed " + seed, () -> verdict.accept(failure.get()));
    }
}
