package readis.kit;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Each gate is seen to close on an exercise that should not pass it.
@Tag("ci")
class BadExercisesTest {

    private static final String MUTANT =
            "# M\n\nLoses: %s\n\nIn `toy.Counter`:\n\n```java\nreturn 2;\n```\n\n```java\n%s\n```\n";

    @TempDir
    private Path root;
    private ToyCourse toy;

    @BeforeEach
    void begin() {
        toy = ToyCourse.in(root);
    }

    @Test
    void usage() {
        toy.write("mutants/wrong.md", MUTANT.formatted("2", "return 3;"));
        assertThat(Starter.drift(toy.course(), toy.exercise())).isEmpty();
        assertThat(complaints(Gates::starter)).isEmpty();
        assertThat(complaints(Gates::solution)).isEmpty();
        assertThat(complaints(gates -> gates.mutant(gates.mutants().getFirst()))).isEmpty();
    }

    @Test
    void aStarterThatSomebodyHasChanged() {
        toy.handIn("", "");
        assertThat(Starter.drift(toy.course(), toy.exercise())).singleElement().asString()
                .startsWith("src/main/java/toy/Counter.java differs");
    }

    @Test
    void aStarterThatHasPoints() {
        toy.write("src/test/java/toy/CounterTest.java", "package toy; class CounterTest {"
                + "@org.junit.jupiter.api.Test @readis.kit.Task(1) void nothing() { } }");
        assertThat(complaints(Gates::starter))
                .anyMatch(complaint -> complaint.startsWith("the starter does not lose task 1"));
    }

    @Test
    void aTaskWithoutATest() {
        toy.write("src/test/java/toy/CounterTest.java", "package toy; class CounterTest { }");
        assertThat(complaints(Gates::starter)).hasSize(3);
        assertThat(complaints(Gates::solution)).hasSize(3);
    }

    @Test
    void testsThatTheRightSolutionFails() {
        String answer = "answer/src/main/java/toy/Counter.java";
        toy.write(answer, Sources.read(toy.folder().resolve(answer)).replace("return 3;", "return 4;"));
        assertThat(complaints(Gates::solution)).singleElement().asString().startsWith("the reference solution loses task 3");
    }

    @Test
    void aMutantThatSurvives() {
        toy.write("mutants/right.md", MUTANT.formatted("2", "return 1 + 1;"));
        assertThat(complaints(gates -> gates.mutant(gates.mutants().getFirst()))).singleElement().asString()
                .startsWith("mutant right does not lose task 2");
    }

    /// Like the judge of a lab, this test reads the limit on tries when its class is loaded.
    @Test
    void aMutantThatOnlyAllTriesCatchPassesTheRetry() {
        toy.write("mutants/rare.md", MUTANT.formatted("2", "return 3;"));
        toy.write("src/test/java/toy/CounterTest.java", """
                package toy;
                import org.junit.jupiter.api.Test;
                import readis.kit.Task;
                class CounterTest {
                    static final boolean HAS_ALL_TRIES = Integer.getInteger("%s") == 0;
                    @Test @Task(1) void one() { }
                    @Test @Task(2) void two() { if (HAS_ALL_TRIES && Counter.two() != 2) throw new AssertionError(); }
                    @Test @Task(3) void three() { }
                }
                """.formatted(FewTries.TRIES));
        assertThat(complaints(gates -> gates.mutant(gates.mutants().getFirst()))).isEmpty();
    }

    @Test
    void aMutantThatLosesMoreThanItSays() {
        toy.write("mutants/wrong.md", MUTANT.formatted("", "return 3;"));
        assertThat(complaints(gates -> gates.mutant(gates.mutants().getFirst()))).singleElement().asString()
                .startsWith("mutant wrong loses task 2");
    }

    @Test
    void aTaskThatNoMutantLoses() {
        toy.write("mutants/wrong.md", MUTANT.formatted("2", "return 3;"));
        assertThat(complaints(Gates::toothless)).containsExactly("no mutant loses task 1", "no mutant loses task 3");
    }

    @Test
    void pagesWithoutTheFixedForm() {
        toy.write("README.md", "# 99z · Counting\n");
        toy.write("HINTS.md", "## Task 1\n<details><summary>Nudge</summary></details>\n");
        assertThat(ExerciseForm.complaints(toy.course(), toy.exercise())).contains("AFTER.md is missing",
                "README.md lacks two numbered questions under '## Explain your design'",
                "mutants/ needs a lazy-*.md and two other wrong solutions",
                "README.md lacks '### Task 2 · Two (30 points)'",
                "'## Task 1' in HINTS.md has the collapsed hints [Nudge], not [Nudge, Approach, Almost the code]");
    }

    @Test
    void aChapterThatShowsASolution() {
        Path chapter = root.resolve("docs/01-toys.md");
        Sources.write(chapter, "```java Counter.one\nreturn 1;\n```\n");
        String complaint = Spoilers.complaints(toy.course(), toy.exercise()).getFirst();
        assertThat(complaint).startsWith("docs/01-toys.md shows Counter.one: fold it away, between\n");
        Sources.write(chapter, complaint.lines().toList().get(1) + "\n\n" + Sources.read(chapter) + "\n</details>\n");
        assertThat(Spoilers.complaints(toy.course(), toy.exercise())).isEmpty();
    }

    @Test
    void pointsThatMakeMoreThanAHundred() {
        toy.write(Manifest.FILE, Sources.read(toy.folder().resolve(Manifest.FILE)).replace("= 50", "= 60"));
        assertThat(ExerciseForm.complaints(toy.course(), toy.exercise())).contains("the points add up to 110, not 100");
    }

    @Test
    void aClassWithABugIsPlanted() {
        toy.write("mutants/bug.md", MUTANT.replace("Loses: %s\n\n", "").formatted("return 3;"));
        toy.write(Manifest.FILE, Sources.read(toy.folder().resolve(Manifest.FILE)).replaceAll("(?m)^.*blank.*$", "")
                + "stub = toy.Counter\nplant = bug\n");
        Starter.write(toy.course(), toy.exercise());
        assertThat(toy.grade().lost()).isEqualTo(List.of(2));
        assertThat(Starter.drift(toy.course(), toy.exercise())).isEmpty();
    }

    private List<String> complaints(Function<Gates, List<String>> gate) {
        try (Gates gates = new Gates(toy.course(), toy.exercise())) {
            return gate.apply(gates);
        }
    }
}
