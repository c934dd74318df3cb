package readis.kit;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A student's own test passes, fails or is skipped as in Maven.
@Tag("ci")
class OwnTestsTest {

    private static final String CATCHES = "@Test void twoIsTwo() { Assertions.assertEquals(2, Counter.two()); }";
    private static final String HELPER = "class Helper { static void check() { assert Counter.two() == 2; } }";
    private static final String SKIPPED_BY_JQWIK = "@DisplayName(\"mixed\") @net.jqwik.api.Example void mixed() { }";

    /// Each of these would catch the bug if it ran, or if a false assumption were a failure.
    private static final String SKIPPED = """
            @Test @Disabled("unfinished") void draft() { Assertions.fail(); }
            @RepeatedTest(2) @Disabled("unfinished") void rows() { Assertions.fail(); }
            @Nested @Disabled("unfinished") class Later { @Test void inner() { Assertions.fail(); } }
            @net.jqwik.api.Disabled("unfinished") @net.jqwik.api.Example boolean example() { return false; }
            @DisplayName("mixed") @net.jqwik.api.Example boolean mixed() { return false; }
            @Test void assumes() { Assumptions.assumeTrue(Counter.two() == 2); }
            @Test void elsewhere() { Assumptions.abort(); }
            """;

    @TempDir
    private Path root;

    private String card(String members) {
        return card(members, HELPER);
    }

    private String card(String members, String otherClasses) {
        ToyCourse toy = TrialTest.prove(root);
        toy.write("src/test/java/toy/CounterProperties.java", """
                package toy;

                import org.junit.jupiter.api.*;

                class CounterProperties {
                    %s
                }
                %s
                """.formatted(members, otherClasses));
        return toy.card();
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "@Test void twoIsTwo() { assert Counter.two() == 2; }",
        "@Test void twoIsTwo() { Helper.check(); }",
        "@Nested class Inner { @Test void twoIsTwo() { assert Counter.two() == 2; } }"})
    void anAssertStatementCatchesABug(String test) {
        assertThat(card(test)).contains("100 / 100");
    }

    @Test
    void anAssertStatementInMainCodeIsOff() {
        ToyCourse toy = ToyCourse.in(root);
        toy.handIn("return 2;", "assert false; return 2;");
        assertThat(toy.card()).contains("100 / 100");
    }

    @Test
    void aSkippedTestCostsNoMarks() {
        assertThat(card(CATCHES + SKIPPED)).contains("100 / 100").doesNotContain("skipped");
    }

    @Test
    void aSkippedTestCatchesNoBugAndTheCardNamesIt() {
        assertThat(card(SKIPPED)).contains(" 50 / 100", "does not detect the bug 'bug': none of its tests fails",
                "CounterProperties.draft was skipped: unfinished",
                "CounterProperties.rows was skipped: unfinished",
                "Later was skipped: unfinished",
                "CounterProperties.example was skipped: unfinished",
                "CounterProperties.mixed was skipped: A @Property method must not have JUnit annotations",
                "CounterProperties.assumes was skipped: an assumption is false");
    }

    @Test
    void aClassWhoseTestsAreAllSkippedDoesNotHold() {
        assertThat(card("@Disabled " + CATCHES))
                .contains("  0 / 100", "has no test that runs", "CounterProperties.twoIsTwo was skipped");
    }

    @Test
    void aSecondClassInTheFileIsNotRun() {
        assertThat(card("@Test void passes() { }", "class MoreProperties { " + CATCHES + SKIPPED_BY_JQWIK + " }"))
                .contains(" 50 / 100", "none of its tests fails. Only this class is run");
    }

    @Test
    void aScratchTestInTheExercisesFolderFailsNoTask() {
        ToyCourse toy = ToyCourse.in(root);
        toy.handIn("", "");
        toy.write("src/test/java/toy/ScratchTest.java",
                "package toy; import org.junit.jupiter.api.*; class ScratchTest { " + SKIPPED + " }");
        assertThat(toy.card()).contains("100 / 100");
    }

    @Test
    void aHelperInTheExercisesFolderGetsAWarningAndARemedy() {
        ToyCourse toy = TrialTest.prove(root);
        toy.write("src/test/java/toy/CounterProperties.java",
                "package toy; class CounterProperties { Helper helper = new Helper(); }");
        toy.write("src/test/java/toy/Helper.java", "package toy; class Helper { }");
        assertThat(toy.run("--pack", root.resolve("work.zip")))
                .contains("Left out Helper.java", "If you wrote that class, move it into this file")
                .doesNotContain("Left out GradeTest", "Left out CounterProperties").endsWith("exit 1");
    }

    @Test
    void aRenamedTestIsReportedAsMissing() {
        assertThat(card(CATCHES.replace("twoIsTwo", "renamed") + SKIPPED_BY_JQWIK))
                .contains(" 50 / 100", "has no test twoIsTwo").doesNotContain("does not detect");
    }

    @Test
    void aSkippedGradedTestFailsItsTask() {
        ToyCourse toy = ToyCourse.in(root);
        toy.handIn("return 2;", "throw new org.opentest4j.TestAbortedException();");
        String tests = "src/test/java/toy/CounterTest.java";
        toy.write(tests, Sources.read(toy.folder().resolve(tests))
                .replace("@Task(3)", "@Task(3) @org.junit.jupiter.api.Disabled"));
        assertThat(toy.grade().lost()).containsExactly(2, 3);
    }

    @Test
    void aGradedPropertyThatJqwikSkipsFailsOnlyItsTask() {
        ToyCourse toy = ToyCourse.in(root);
        toy.handIn("", "");
        toy.write("src/test/java/toy/MixedProperties.java", "package toy; import org.junit.jupiter.api.*; "
                + "class MixedProperties { @readis.kit.Task(2) " + SKIPPED_BY_JQWIK + " }");
        assertThat(toy.grade().lost()).containsExactly(2);
    }
}
