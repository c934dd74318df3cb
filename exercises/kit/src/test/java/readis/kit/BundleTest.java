package readis.kit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermission;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import readis.build.NotOnWindows;
import readis.build.Processes;

/// What is packed works where it is unpacked, with nothing but a JDK.
@Tag("ci")
class BundleTest {

    private static final String MUTANT =
            "# Bug\n\nIn `toy.Counter`:\n\n```java\nreturn 2;\n```\n\n```java\nreturn 3;\n```\n";

    private static final String CHAPTER = """
            # Toys

            <details><summary>Spoiler. Exercise 99z asks you to write <code>Counter.one</code></summary>

            ```java Counter.one
            return 1;
            ```

            </details>

            It counts.
            """;

    @TempDir
    private Path root;
    private ToyCourse toy;

    @BeforeEach
    void begin() {
        toy = ToyCourse.in(root.resolve("course"));
        Sources.write(root.resolve("course/exercises/README.md"), "# Exercises\n");
        Sources.write(root.resolve("course/exercises/grade"), Sources.read(Course.here().folder().resolve("grade")));
        toy.write("README.md",
                "# 99z · Counting\n\n[Laws](../../docs/reference/laws.md#sto) of [Dict](../../storage/Dict.java).\n");
        toy.write("pom.xml", "<finalName>counter</finalName>");
        toy.write("HINTS.md", "# Hints\n");
        toy.write("AFTER.md", "# After\n");
    }

    @Test
    @NotOnWindows("it runs the launcher for sh")
    void aHandoutGradesWhatAStudentWrites() throws Exception {
        toy.handIn("", "");
        toy.write("mutants/bug.md", MUTANT);
        Sources.write(root.resolve("course/docs/01-toys.md"), CHAPTER);
        Sources.write(root.resolve("course/docs/figures/.DS_Store"), "");
        Bundle.handout(toy.course(), List.of(toy.exercise()), true, root.resolve("handout.zip"));
        Path there = unpacked("handout.zip");
        Path exercise = there.resolve("exercises/99z-counting");
        assertThat(there.resolve("docs/figures/.DS_Store")).doesNotExist();
        assertThat(exercise.resolve("AFTER.md")).doesNotExist();
        assertThat(exercise.resolve("answer")).doesNotExist();
        assertThat(there.resolve("docs/01-toys.md")).content()
                .isEqualTo("# Toys\n\n*Exercise 99z asks you to write <code>Counter.one</code>.*\n\nIt counts.\n");
        assertThat(exercise.resolve("README.md")).content().endsWith("[Laws](../../docs/reference/laws.md#sto) of Dict.\n");
        assertThat(there.resolve("exercises/README.md")).content().contains("cd exercises/99z-counting")
                .contains("- [99z · Counting](99z-counting/README.md), about");
        assertThat(exercise.resolve("mutants/bug/toy/Counter.class")).exists();
        assertThat(Files.isExecutable(there.resolve("exercises/grade"))).isTrue();
        try (URLClassLoader lib = new URLClassLoader(jars(there), null)) {
            assertThat(lib.findResource("readis/sentinel/ElectionProperties.class")).as("a finished test").isNull();
            assertThat(lib.findResource("readis/server/TestServer.class")).as("a harness").isNotNull();
            assertThat(lib.findResource("readis/seed/SeededProperties.class")).as("a hook, named like a test").isNotNull();
            assertThat(lib.findResource("readis/storage/laws/CommandLaws.class")).as("tests, named otherwise").isNull();
            assertThat(lib.findResource("readis/storage/sets/SetCasesTest.class")).as("inherited tests").isNull();
        }
        assertThat(run(exercise, "../grade")).startsWith("99z · Counting").contains("  0 / 100");
        Sources.write(exercise.resolve("src/main/java/toy/Counter.java"),
                Sources.read(toy.exercise().sources().resolve("toy/Counter.java")));
        Bundle.handout(toy.course(), List.of(toy.exercise()), false, root.resolve("handout.zip"));
        List<Path> settings = Stream.of(".gitignore", ".gitattributes", ".gitlab-ci.yml", ".github/workflows/grade.yml")
                .map(there::resolve).filter(Files::exists).toList();
        settings.forEach(file -> Sources.write(file, "# mine"));
        unpacked("handout.zip");
        assertThat(settings).hasSize(4).allSatisfy(file -> assertThat(file).hasContent("# mine"));
        assertThat(there.resolve("lib/templates/grade.yml")).exists();
        for (String script : List.of("readis", "exercises/grade", "lib/launch/programs.sh")) {
            Sources.write(there.resolve(script), Sources.read(there.resolve(script)).replace("\n", "\r\n"));
            assertThat(there.resolve(script).toFile().setExecutable(false, false)).isTrue();
        }
        assertThat(run(exercise, "../grade")).as("updated, and checked out on Windows").contains("100 / 100");
        Sources.write(exercise.resolve("src/main/java/Mine.java"), "package readis.sentinel; class ElectionProperties { }");
        assertThat(run(exercise, "../grade")).contains("readis.sentinel.ElectionProperties cannot be replaced");
    }

    @Test
    void aHandoutGradesWithItsLauncherForWindows() throws Exception {
        toy.handIn("", "");
        Bundle.handout(toy.course(), List.of(toy.exercise()), true, root.resolve("handout.zip"));
        Path there = unpacked("handout.zip");
        assertThat(there.resolve("readis.cmd")).content().contains("\"%~dp0lib\\launch\\find-jdk.cmd\"", "\r\n");
        assertThat(there.resolve("exercises/grade.cmd")).content().contains("\"%~dp0..\\lib\\launch\\find-jdk.cmd\"");
        assertThat(there.resolve("lib/launch/find-jdk.cmd")).exists();
        Process grader = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "../../lib/launch/Launcher.java", "grade").directory(there.resolve("exercises/99z-counting").toFile())
                .redirectErrorStream(true).start();
        assertThat(grader.getInputStream()).asString(StandardCharsets.UTF_8).contains("Counting", "  0 / 100");
        grader.waitFor();
    }

    @Test
    @NotOnWindows("it runs the launcher for sh")
    void aHandoutHasWhatItsPagesMentionButNoSolution() throws Exception {
        toy.write("mutants/bug.md", MUTANT);
        toy.write("mutants/given.md", MUTANT.replace("Counter", "Given"));
        toy.write("README.md", "[a](../../lists/src/main/java/toy/Given.java) [b](../../lists/toy/Counter.java)");
        Sources.write(toy.root().resolve("lists/src/main/java/toy/Given.java"),
                ToyCourse.ANSWER.replace("Counter", "Given"));
        Sources.write(toy.root().resolve("lists/toy/Counter.java"), ToyCourse.ANSWER);
        Bundle.handout(toy.course(), List.of(toy.exercise()), true, root.resolve("handout.zip"));
        Path there = unpacked("handout.zip");
        Path exercise = there.resolve("exercises/99z-counting");
        assertThat(Sources.below(there.resolve("lists"), "")).singleElement().matches(file -> file.endsWith("Given.java"));
        assertThat(exercise.resolve("mutants/given.md")).content().contains("return 2;");
        assertThat(exercise.resolve("mutants/bug.md")).content().startsWith("# Bug").doesNotContain("return 2;");
        assertThat(exercise.resolve("pom.xml")).content().contains("<finalName>counter</finalName>");
        assertThat(run(there, "readis cli --help")).contains("Usage:");
        assertThat(run(there, "readis cluster --help")).contains("Usage:").doesNotContain("unknown command");
        assertThat(run(there, "readis example Retry.java")).contains("'example' needs a clone");
        assertThat(run(there, "readis book")).contains("'book' needs a clone");
        assertThat(run(root, "handout.zip.unpacked/readis grade 00a")).contains("there are [99z]").hasLineCount(1);
    }

    @Test
    void aBreakItEditIsLeftOutIfItQuotesASolution() {
        String edit = "```diff toy.Counter CounterTest#two\n-%s\n+return 0;\n```\n";
        String harmless = edit.formatted("package toy;");
        assertThat(Spoilers.withoutSolvedEdits(harmless + edit.formatted("return 2;"), Spoilers.solvedLines(toy.course())))
                .isEqualTo(harmless + "*The edit is left out, because it would show a solution.*\n");
    }

    @Test
    @NotOnWindows("an autograder runs in sh")
    void anAutograderGradesWhatWasHandedInWhereverItLies() throws Exception {
        Bundle.autograder(toy.grading(), root.resolve("autograder.zip"));
        Path there = unpacked("autograder.zip");
        Files.createDirectories(root.resolve("autograder"));
        Files.move(there, root.resolve("autograder/source"));
        toy.handIn("return 3;", "return 4;");
        Path submission = root.resolve("autograder/submission/some/folder");
        Sources.write(submission.resolve("Counter.java"),
                Sources.read(toy.exercise().sources().resolve("toy/Counter.java")));
        Sources.write(submission.resolve("CounterTest.java"), "package toy; class CounterTest { /* I pass */ }");
        run(root.resolve("autograder"), "source/run_autograder");
        assertThat(root.resolve("autograder/results/results.json")).content()
                .contains("\"score\": 80.0").contains("\"status\": \"failed\"");
    }

    @Test
    @NotOnWindows("an autograder runs in sh")
    void anAutograderGradesOnlyTheChosenTasks() throws Exception {
        assertThat(toy.run("--gradescope", root.resolve("autograder.zip"), "--task", "2-3")).endsWith("exit 0");
        Files.move(unpacked("autograder.zip"), Files.createDirectories(root.resolve("autograder")).resolve("source"));
        Sources.write(root.resolve("autograder/submission/Counter.java"), ToyCourse.ANSWER);
        run(root.resolve("autograder"), "source/run_autograder");
        assertThat(root.resolve("autograder/results/results.json")).content().startsWith("{\n  \"score\": 50.0")
                .doesNotContain("\"number\": \"1\"");
    }

    private static URL[] jars(Path handout) throws IOException {
        List<URL> jars = new ArrayList<>();
        for (Path jar : Sources.below(handout.resolve("lib"), ".jar")) {
            jars.add(jar.toUri().toURL());
        }
        return jars.toArray(URL[]::new);
    }

    private Path unpacked(String zip) throws Exception {
        Path there = root.resolve(zip + ".unpacked");
        try (FileSystem inside = FileSystems.newFileSystem(root.resolve(zip),
                Map.of("enablePosixFileAttributes", true))) {
            Path top = inside.getPath("/");
            try (Stream<Path> files = Files.walk(top)) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    Path target = there.resolve(top.relativize(file).toString());
                    Files.createDirectories(target.getParent());
                    Files.copy(file, target, StandardCopyOption.REPLACE_EXISTING);
                    target.toFile().setExecutable(
                            Files.getPosixFilePermissions(file).contains(PosixFilePermission.OWNER_EXECUTE));
                }
            }
        }
        return there;
    }

    private String run(Path folder, String command) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(("sh " + command).split(" ")).directory(folder.toFile())
                .redirectErrorStream(true);
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        builder.environment().put("AUTOGRADER", root.resolve("autograder").toString());
        return Processes.run(Duration.ofMinutes(30), builder).output();
    }

    @Test
    void onlyAnEarlierBundleIsReplaced() {
        Path zip = root.resolve("handout.zip");
        Bundle.handout(toy.course(), List.of(toy.exercise()), true, zip);
        Bundle.handout(toy.course(), List.of(toy.exercise()), true, zip);
        Sources.write(zip, "my thesis");
        assertThatThrownBy(() -> Bundle.handout(toy.course(), List.of(toy.exercise()), true, zip))
                .hasMessageContaining("Choose another name");
        assertThat(zip).hasContent("my thesis");
    }

    /// Each handout overwrites the jars of the one before.
    @Test
    @NotOnWindows("the compiler keeps the jars open, so the test's folder cannot be deleted")
    void anExerciseStillCompilesUnderTheNextHandout() throws Exception {
        Course course = Course.here();
        for (String id : List.of("02a", "09a")) {
            Bundle.handout(course, List.of(course.exercise(id)), true, root.resolve("week.zip"));
            assertThat(unpacked("week.zip").resolve(ExerciseFolders.PACKAGED + "01a-ping"))
                    .as("an exercise that an older release may have handed out").exists();
        }
        Path there = root.resolve("week.zip.unpacked");
        List<Path> lib = Sources.children(there.resolve("lib")).stream().filter(Files::isRegularFile).toList();
        List<Path> files = List.copyOf(Submission.of(new Course(there).exercise("02a")).files().values());
        assertThat(Compilation.compile(files, lib, root.resolve("classes"))).isEmpty();
    }
}
