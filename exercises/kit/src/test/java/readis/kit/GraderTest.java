package readis.kit;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The grader graded: whatever a student hands in, there is a card, and what one task does costs that task alone.
@Tag("ci")
class GraderTest {

    @TempDir
    private Path root;
    private ToyCourse toy;

    @BeforeEach
    void begin() {
        toy = ToyCourse.in(root);
    }

    @Test
    void usage() {
        toy.handIn("return 2;", "return 3;");
        assertThat(toy.card()).isEqualTo("""
                99z · Counting                                           70 / 100
                 ok 1  One                                                 50/50   STO-1
                 X  2  Two                                                  0/30
                 ok 3  Three                                               20/20

                 Task 2: CounterTest.two (CounterTest.java:18):
                   expected: 2
                   but was: 3
                   | Assertions.assertThat(Counter.two()).isEqualTo(2);
                 Read: docs/reference/laws.md   Hints: HINTS.md#task-2
                """);
    }

    @Test
    void theStudentsLineComesFirstAndARowIsNamed() {
        toy.handIn("return 2;", "return Integer.parseInt(\"two\");");
        toy.write("src/test/java/toy/CounterTest.java", """
                package toy;
                import net.jqwik.api.*;
                import org.junit.jupiter.params.*;
                import org.junit.jupiter.params.provider.*;
                import readis.kit.Task;
                class CounterTest {
                    @ParameterizedTest @ValueSource(ints = {1, 7}) @Task(1)
                    void row(int count) { if (Counter.one() != count) throw new AssertionError("differs"); }
                    @Property @Task(2)
                    void property(@ForAll boolean calls) { if (calls) Counter.two(); }
                    @Example @Task(3)
                    void server() throws InterruptedException {
                        Thread.ofPlatform().start(Counter::two).join();
                        throw new AssertionError("no reply");
                    }
                }
                """);
        String origin = "NumberFormatException at Counter.two(Counter.java:11), from its call of Integer.parseInt\n";
        assertThat(toy.card()).contains("Task 1: CounterTest.row (CounterTest.java:8):\n   Row [2] count = 7\n   differs\n",
                "Task 2: " + origin + "   Test CounterTest.property fails:\n    calls: true\n",
                "Task 3: " + origin + "     For input string: \"two\"\n   Test CounterTest.server (CounterTest.java:14):");
    }

    @Test
    void bytesAreEscapedAndNoObjectHashIsShown() {
        toy.handIn("", "");
        toy.write("src/test/java/toy/CounterTest.java", """
                package toy;
                import static org.assertj.core.api.Assertions.assertThat;
                import net.jqwik.api.*;
                import readis.kit.Task;
                import readis.protocol.*;
                class CounterTest {
                    @Example @Task(1)
                    void reply() { assertThat(Reply.bulk(Bytes.ofLatin1("\\377"))).isEqualTo(Reply.bulk("\\r\\n")); }
                    @Example @Task(2)
                    void alike() { assertThat(new Object()).isEqualTo(new Object()); }
                    @Property @Task(3)
                    boolean input(@ForAll("requests") Request request) { return false; }
                    @Provide
                    Arbitrary<Request> requests() { return Arbitraries.just(Request.of("GET", "\\0")); }
                }
                """);
        assertThat(toy.card()).contains("expected: Bulk[value=\"\\r\\n\"]", "but was: Bulk[value=\"\\xff\"]",
                "(some Object)", "\n    request: GET \"\\x00\"\n").doesNotContain("@");
    }

    @Test
    void anExceptionThatCannotBePrintedStillFailsItsTest() {
        toy.handIn("return 2;", """
                throw new IllegalStateException("wrapped", new RuntimeException() {
                    @Override public String getMessage() { return "".substring(1); }
                });""");
        toy.write("src/test/java/toy/PassingTest.java", """
                package toy;
                class PassingTest {
                    @org.junit.jupiter.api.Test @readis.kit.Task(2)
                    void passes() { }
                }
                """);
        assertThat(toy.grade().lost()).containsExactly(2);
    }

    @Test
    void aStarterHasNoPoints() {
        assertThat(toy.card()).contains(" 0 / 100").contains("Task 1: not written yet (99z task 1: One)");
    }

    @Test
    void whatCostsManyTasksIsToldOnce() {
        toy.handIn("return 1;", "return 0;");
        toy.write("src/test/java/toy/CounterTest.java", """
                package toy;
                class CounterTest {
                    @org.junit.jupiter.api.BeforeEach
                    void begin() { if (Counter.one() != 1) throw new AssertionError("not one"); }
                    @org.junit.jupiter.api.Test @readis.kit.Task(1) void one() { }
                    @org.junit.jupiter.api.Test @readis.kit.Task(2) void two() { }
                    @org.junit.jupiter.api.Test @readis.kit.Task(3) void three() { }
                }
                """);
        assertThat(toy.card()).containsOnlyOnce("not one")
                .endsWith(" Task 2: same failure as task 1.\n\n Task 3: same failure as task 1.\n");
    }

    @Test
    void anEndlessLoopCostsItsTaskAlone() {
        toy.handIn("return 2;", "System.out.print(\"looping\"); while (true) { Thread.onSpinWait(); }");
        ScoreCard card = toy.grade();
        assertThat(card.lost()).containsExactly(2);
        assertThat(new CardText(card, new LawTexts(root)).text())
                .contains("Task 2: timed out after 5 s of CPU time; it was in Counter.two(Counter.java:")
                .endsWith("Your output in task 2:\n   looping\n");
    }

    @Test
    void whoEndsTheProgramLosesItsTaskAlone() {
        toy.handIn("return 1;", "System.exit(0); return 1;");
        ScoreCard card = toy.grade();
        assertThat(card.lost()).containsExactly(1);
        assertThat(new CardText(card, new LawTexts(root)).text())
                .contains("Task 1: the JVM exited during a test, with exit status 0.");
    }

    @Test
    void soDoesACrash() {
        toy.handIn("return 3;", "Runtime.getRuntime().halt(134); return 3;");
        assertThat(toy.grade().lost()).containsExactly(3);
        assertThat(toy.card()).contains("exit status 134");
    }

    @Test
    void soDoesMemoryWithoutEnd() {
        toy.handIn("return 2;", "return String.valueOf(new long[Integer.MAX_VALUE - 8]).length();");
        assertThat(toy.grade().lost()).containsExactly(2);
        assertThat(toy.card()).contains("OutOfMemoryError", " at Counter.two(Counter.java:11)");
    }

    @Test
    void aTaskThatNeedsTheOneThatEndedTheProgramIsNotRun() {
        toy.write(Manifest.FILE, Sources.read(toy.folder().resolve(Manifest.FILE)) + "task.3.needs = 1\n");
        toy.handIn("return 1;", "System.exit(0); return 1;");
        assertThat(toy.card()).contains(" 30 / 100").contains("Task 3: same failure as task 1.");
    }

    @Test
    void aCompileErrorIsShownWithItsLineAndACaret() {
        toy.handIn("return 2;", "return two;");
        assertThat(toy.card()).isEqualTo("""
                99z · Counting                                            0 / 100
                 X  1  One                                                  0/50   STO-1
                 X  2  Two                                                  0/30
                 X  3  Three                                                0/20

                 The code does not compile, so no tests were run.

                  src/main/java/toy/Counter.java:11: cannot find symbol
                          return two;
                                 ^
                    symbol:   variable two
                    location: class toy.Counter
                """);
    }

    @Test
    void aFileThatWasBegunBeforeAClassMovedIsToldWhichLinesItLacks() {
        toy.handIn("return 2;", "ClientState state = null; return new Oops() == state ? 1 : 2;");
        assertThat(toy.card()).contains("""
                  src/main/java/toy/Counter.java:11: imports are missing. Add:
                      import readis.server.client.ClientState;
                """).contains("symbol:   class Oops");
    }

    @Test
    void anEmptyFileIsNotTheReference() {
        toy.write("src/main/java/toy/Counter.java", "");
        assertThat(toy.card()).contains(" 0 / 100")
                .contains("  src/main/java/toy/Counter.java: there is no class toy.Counter here");
    }

    @Test
    void theCardIsWrittenInAllForms() {
        toy.handIn("return 2;", "System.exit(1); return 2;");
        Path folder = toy.exercise().results();
        toy.grade();
        assertThat(folder.resolve("card.txt")).content().startsWith("99z · Counting");
        assertThat(folder.resolve("card.md")).content().contains("| ✗ | 2. Two | 0/30 |  |");
        assertThat(folder.resolve("results.json")).content().contains("\"score\": 70.0")
                .contains("\"max_score\": 30.0").contains("\"visibility\": \"visible\"");
        assertThat(folder.resolve("junit.xml")).content().contains("tests=\"3\" failures=\"1\"");
    }
}
