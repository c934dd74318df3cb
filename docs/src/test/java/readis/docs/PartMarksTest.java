package readis.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import readis.seed.Seed;
import readis.server.check.OneStage;
import readis.server.check.OneStage.Mark;

/// With part marks, a single mistake keeps most of a stage's point, and a program that does none of the task earns nothing.
/// [YourTurnMarksTest] has the solutions, and the mistakes of `wrong.txt`.
@Tag("ci")
class PartMarksTest {

    /// Some mistakes show only as a reply that never comes.
    private static final Duration TIMEOUT = Duration.ofSeconds(8);
    /// Matches a part with credit that has passed, in a table whose rows are unwrapped.
    private static final String EARNED = "(?m)^  ok (?!.*\\(no credit\\)$)";
    private static final List<String> CONSTANTS = List.of("+OK", ":0", ":1", "$-1", "*0", "-ERR no");
    /// A stage, and then its new commands.
    private static final List<String> COMMANDS = List.of("yt02 RANDOMKEY", "yt21 KEYS|SCAN", "yt22 RENAME",
            "yt03 P?EXPIRE|PERSIST|P?TTL", "yt04 RESET|FLUSHDB", "yt05 P(UN)?SUBSCRIBE", "yt09 CLUSTER|ASKING");

    /// Runs several stages at a time, because they mostly wait.
    private final ExecutorService pool = Executors.newFixedThreadPool(3);
    private final SolvedTasks solved;
    private final Path folder;

    PartMarksTest(@TempDir Path folder) {
        this.folder = folder;
        solved = new SolvedTasks(folder);
    }

    @AfterEach
    void stopChecking() {
        pool.close();
    }

    @Test
    void usage() throws IOException {
        TinyProgram program = solved.alone("yt03").replacing("Deadlines", ".orElse(-2L)", ".orElse(-1L)", folder);
        Mark mark = OneStage.withPartMarks("yt03", program.command(), TIMEOUT, 1);
        assertThat(mark.points()).isEqualTo(0.7);
        assertThat(mark.parts()).containsSubsequence("X        1. For a missing key", "ok       4. EXPIRE and PEXPIRE",
                "X        7. A key expires", "skipped 12. ", "X       16. The rules", "7 of the 10 parts that count pass");
    }

    @TestFactory
    List<DynamicTest> aStarterAndAStubEarnNothing() throws IOException {
        return List.of(earnsNothing("yt21", "the starter", starter(SolvedTasks.task("yt21"))),
                earnsNothing("yt04", "always OK", stub("yt04", "RESET|FLUSHDB", "+OK")));
    }

    @TestFactory
    @Tag("slow")
    List<DynamicTest> everyStarterEarnsNothing() throws IOException {
        List<DynamicTest> tests = new ArrayList<>();
        for (YourTurnTask task : YourTurnTask.all()) {
            tests.add(earnsNothing(task.id(), "the starter", starter(task)));
        }
        return tests;
    }

    @TestFactory
    @Tag("slow")
    List<DynamicTest> newCommandsWithAConstantReplyEarnNothing() throws IOException {
        List<DynamicTest> tests = new ArrayList<>();
        TinyProgram oneFile = starter(SolvedTasks.task("yt00"));
        for (String reply : CONSTANTS) {
            tests.add(earnsNothing("yt00", reply,
                    oneFile.replacing("TinyRedis", "error(\"unknown command\")", literal(reply), folder)));
            for (String row : COMMANDS) {
                String[] words = row.split(" ", -1);
                tests.add(earnsNothing(words[0], reply, stub(words[0], words[1], reply)));
            }
        }
        // These stages are long, and 1 passes most of their steps.
        tests.add(earnsNothing("yt23", ":1", stub("yt23", "[LR]PUSH|LLEN|LRANGE|B?LPOP", ":1")));
        tests.add(earnsNothing("yt24", ":1", stub("yt24", "Z\\\\w+", ":1")));
        return tests;
    }

    @TestFactory
    @Tag("slow")
    List<DynamicTest> stubsOfTheOtherTasksEarnNothing() throws IOException {
        String tooFew = "master.goodReplicas(maxLag) < wanted";
        return List.of(
                earnsNothing("yt01", "every line is a PING",
                        solved.alone("yt01").replacing("Parser", "line.split(\" \")", "\"PING\"", folder)),
                earnsNothing("yt07", "no rewrite", stub("yt07", "BGREWRITEAOF",
                        "+Background append only file rewriting started").replacing("Aof", "if (isRewriteDue())",
                        "if (false)", folder)),
                earnsNothing("yt08", "only the flags", solved.alone("yt08").replacing("Server", tooFew, "false", folder)),
                earnsNothing("yt08", "no replica counts",
                        solved.alone("yt08").replacing("Server", tooFew, "wanted > 0", folder)));
    }

    @Test
    @Tag("slow")
    void mostSingleMistakesEarnHalfOrMore() throws IOException, ExecutionException, InterruptedException {
        List<String[]> rows = SolvedTasks.rows("nearly-right.txt").toList();
        List<Future<Mark>> marks = new ArrayList<>();
        for (String[] row : rows) {
            marks.add(submit(row[0], solved.alone(row[0]).replacing(row[1], row[2], row[3], folder)));
        }
        List<String> belowHalf = new ArrayList<>();
        for (int i = 0; i < rows.size(); i++) {
            String mistake = String.join(" | ", rows.get(i));
            Mark mark = marks.get(i).get();
            assertThat(mark.points()).as(mistake).isLessThan(1);
            if (mark.points() < 0.5) {
                belowHalf.add(mistake + "\n" + mark.parts());
            }
        }
        assertThat(rows).hasSize(32);
        assertThat(belowHalf).hasSizeLessThanOrEqualTo(5);
    }

    private TinyProgram starter(YourTurnTask task) throws IOException {
        return TinyProgram.compile(task.programIn(TinyProgram.BOOK), Files.createTempDirectory(folder, "starter"));
    }

    /// The commands keep the solution's arguments and flags, so the gates treat them correctly.
    private TinyProgram stub(String id, String commands, String reply) throws IOException {
        String constant = "syntax.matches(\"(%s)( .*)?\") ? (_, _) -> %s".formatted(commands, literal(reply));
        return solved.alone(id).replacing("Commands", "handler, List.of(flags)", constant + " : handler, List.of(flags)",
                folder);
    }

    private static String literal(String reply) {
        return "\"" + reply + "\\r\\n\"";
    }

    /// Not even one part with credit may pass: a part that does needs the mark `(no credit)`.
    private DynamicTest earnsNothing(String id, String name, TinyProgram program) {
        Future<Mark> mark = submit(id, program);
        return DynamicTest.dynamicTest(id + ", " + name, () -> {
            assertThat(mark.get().points()).as(mark.get().parts()).isZero();
            assertThat(mark.get().parts().replaceAll("\n {10,}", " ")).contains("at least").doesNotContainPattern(EARNED);
        });
    }

    private Future<Mark> submit(String id, TinyProgram program) {
        long seed = Seed.random().nextLong();
        return pool.submit(() -> OneStage.withPartMarks(id, program.command(), TIMEOUT, seed));
    }
}
