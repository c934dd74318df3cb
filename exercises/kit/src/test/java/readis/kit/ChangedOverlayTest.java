package readis.kit;

import static org.assertj.core.api.Assertions.assertThat;
import static readis.kit.ToyCourse.ANSWER;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What an overlay's files do to a class's marks: when they change, when they share a student's names, and as samples.
@Tag("ci")
class ChangedOverlayTest {

    private static final String TEST = """
            package toy;
            class HiddenTest { @org.junit.jupiter.api.Test @readis.kit.Task(2) void a() { %s } }
            """;
    private static final String USES_KEYS = ANSWER.replace("return 2;", "return Keys.two();");
    private static final String OWN_KEYS = "class Keys { static int two() { return 2; } }";
    private static final String HIDDEN_KEYS = "class Keys { static void check() { } }";

    @TempDir
    private Path root;
    private ToyCourse toy;
    private Path overlay;

    @BeforeEach
    void createCourse() {
        toy = ToyCourse.in(root.resolve("course"));
        overlay = root.resolve("hidden/99z");
    }

    private void hide(String name, String text) {
        Sources.write(overlay.resolve("src/test/java/toy").resolve(name), text);
    }

    private String grade(String download) {
        Path results = root.resolve("results");
        String regrade = Files.exists(results) ? "--regrade" : "--jobs=1";
        return toy.run("--task", 2, "--overlay", overlay, "--class", root.resolve(download), "--results", results, regrade);
    }

    @Test
    void onlyTheGradedTasksTestsAndPointsOutdateAScore() throws IOException {
        Sources.write(root.resolve("first/ada/Counter.java"), ANSWER);
        Sources.write(root.resolve("late/dee/Counter.java"), ANSWER);
        hide("HiddenTest.java", TEST.formatted(""));
        assertThat(grade("late")).endsWith("exit 0");
        assertThat(root.resolve("results/score-origins.json")).as("stored scores need the same hash in every release")
                .content().contains("ca692df1586faedbeedb1745b83a0315ab3b8de072e7440bc512d5d2bf8054a4");

        overlay = Files.move(overlay.getParent(), root.resolve("moved")).resolve("99z");
        Sources.write(overlay.resolve("answer/src/main/java/toy/Counter.java"), ANSWER.replace("2;", "1 + 1;"));
        Sources.write(overlay.resolve(Manifest.FILE), "task.2 = Another title\n");
        hide("OtherTest.java", TEST.formatted("").replace("Hidden", "Other").replace("(2)", "(3)"));
        assertThat(grade("first")).endsWith("exit 0");

        hide("HiddenTest.java", TEST.formatted("Counter.two();"));
        assertThat(grade("first")).contains("outdated dee: ").endsWith("exit 1");

        hide("HiddenTest.java", TEST.formatted(""));
        hide("CounterTest.java", "package toy; class CounterTest { @org.junit.jupiter.api.Test @readis.kit.Task(1) "
                + "void one() { } }");
        assertThat(grade("first")).as("a public test is removed").contains("outdated dee: ").endsWith("exit 1");
    }

    @Test
    void aClassWithTheNameOfAHiddenHelperIsADoubt() {
        Sources.write(root.resolve("class/ada/Counter.java"), USES_KEYS);
        Sources.write(root.resolve("class/ada/Keys.java"), "package toy; " + OWN_KEYS);
        Sources.write(root.resolve("class/bob/Counter.java"), USES_KEYS + OWN_KEYS);
        Sources.write(root.resolve("class/cai/Counter.java"), ANSWER.replace("return 2;", "return 0;"));
        Sources.write(root.resolve("class/cai/Keys.java"), "package toy; " + OWN_KEYS);

        hide("HiddenTest.java", TEST.formatted("Keys.check();") + HIDDEN_KEYS);
        assertOnlyTheUsersOfKeysAreInDoubt();

        hide("HiddenTest.java", TEST.formatted("Keys.check();"));
        hide("Keys.java", "package toy; " + HIDDEN_KEYS);
        assertOnlyTheUsersOfKeysAreInDoubt();
        assertThat(toy.run("--task", 2, "--overlay", overlay, "--submission", root.resolve("class/ada")))
                .contains("may be too low", "toy.Keys");
    }

    private void assertOnlyTheUsersOfKeysAreInDoubt() {
        assertThat(grade("class")).containsPattern("cai +0 / 30").contains("not graded ada: Keys.java declares toy.Keys",
                "not graded bob: Counter.java declares toy.Keys", "rename that helper").endsWith("exit 1");
    }

    @Test
    void onlyOneSubmissionGoesOnWithAnOverlayThatHasNoAnswer() {
        Path ada = root.resolve("class/ada");
        Sources.write(ada.resolve("Counter.java"), ANSWER.replace("/// One.", "static void four() { }"));
        hide("HiddenTest.java", TEST.formatted("Counter.four();"));
        assertThat(toy.run("--task", 2, "--overlay", overlay, "--submission", ada)).contains("has no answer", " 30 / 30")
                .endsWith("exit 0");

        for (List<?> mode : List.of(List.of("--class", ada.getParent()), List.of("--gradescope", root.resolve("a.zip")),
                List.of("--all", "--submission=" + ada))) {
            assertThat(toy.run("--overlay", overlay, mode.getFirst(), mode.getLast())).contains("does not compile")
                    .endsWith("exit 2");
        }
        Sources.write(overlay.resolve("answer/src/main/java/toy/Counter.java"), ANSWER);
        assertThat(toy.run("--overlay", overlay, "--submission", ada)).contains("does not compile").endsWith("exit 2");
    }
}
