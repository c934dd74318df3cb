package readis.kit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.reflect.AccessFlag;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Work that began from the starters of a release keeps its score. Each zip holds the reference solutions of one release.
/// If a change to a module fails this test, add a rule to the class's file in [Bridges].
@Tag("ci")
class ReleasedSolutionsTest {

    private static final Course COURSE = Course.here();
    private static final Path SOLUTIONS = solutionsOf("b4a7184");
    private static final Path LATEST_SOLUTIONS = solutionsOf("eaae1ae4");
    /// `ReplicationBacklog.capacity` returned an `int`. The server does not call it.
    private static final String UNUSED = "capacity()J";
    /// A class that does not override `Subsystem.isInUse` inherits a safe default.
    private static final String INHERITED = "isInUse()Z";
    /// Called only on a `Connection` that has registered as a replica, which a released one never does.
    private static final String UNREGISTERED = "sendStream()Z";

    @TempDir
    private static Path released;
    @TempDir
    private static Path latest;
    @TempDir
    private Path work;

    private static Path solutionsOf(String release) {
        return COURSE.folder().resolve("kit/src/test/resources/solutions-" + release + ".zip");
    }

    @BeforeAll
    static void unpack() throws IOException {
        unpack(SOLUTIONS, released);
        unpack(LATEST_SOLUTIONS, latest);
    }

    private static void unpack(Path zip, Path folder) throws IOException {
        try (FileSystem inside = FileSystems.newFileSystem(zip)) {
            Sources.below(inside.getPath("/"), ".java").forEach(file ->
                    Sources.write(folder.resolve(file.toString().substring(1)), Sources.read(file)));
        }
    }

    /// The exercises whose reference solution has changed since the latest release. [GatesTest] grades the others.
    static Stream<String> changedSinceTheLatestRelease() {
        assertThat(Sources.children(latest)).hasSize(23);
        return Sources.children(latest).stream().filter(folder -> {
            Map<String, String> current = Starter.solution(COURSE, COURSE.exercise(folder.getFileName().toString()));
            return !current.equals(Sources.below(folder, ".java").stream()
                    .collect(Collectors.toMap(file -> folder.relativize(file).toString(), Sources::read)));
        }).map(folder -> folder.getFileName().toString());
    }

    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource("changedSinceTheLatestRelease")
    void theLatestSolutionsCompileAndHaveEveryMethodOfTheReference(String exercise) throws IOException {
        assertCompileWithEveryMethod(Sources.below(latest.resolve(exercise).resolve(Sources.MAIN), ".java"));
    }

    static Stream<String> changedAndCorrect() {
        return changedSinceTheLatestRelease().filter(exercise -> !exercise.startsWith("14a"));
    }

    @Tag("slow")
    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource("changedAndCorrect")
    void theLatestSolutionsGetFullMarks(String exercise) throws IOException {
        assertLoses(exercise, LATEST_SOLUTIONS);
    }

    /// That release's client had this bug, although task 4 already forbade following a redirection in a transaction.
    @Test
    void theSolutionOf14aThatFollowsARedirectedExecLosesOnlyTask4() throws IOException {
        assertLoses("14a", LATEST_SOLUTIONS, 4);
    }

    static Stream<String> exercises() {
        return Sources.children(released).stream().map(folder -> folder.getFileName().toString());
    }

    /// The graded tests do not reach every method that a whole server calls.
    @Test
    void theirClassesCompileAndHaveEveryMethodOfTheReference() throws IOException {
        List<Path> sources = Sources.children(released).stream()
                .flatMap(folder -> Sources.below(folder.resolve(Sources.MAIN), ".java").stream()).toList();
        assertThat(sources).hasSizeGreaterThan(20);
        assertCompileWithEveryMethod(sources);
    }

    private void assertCompileWithEveryMethod(List<Path> sources) throws IOException {
        assertThat(Compilation.compile(sources, ClassPath.current().all(), work)).isEmpty();
        for (Path compiled : Sources.below(work, ".class")) {
            String name = work.relativize(compiled).toString();
            try (InputStream reference = ClassLoader.getSystemResourceAsStream(name)) {
                if (reference != null && !name.contains("$")) {
                    assertThat(methods(reference.readAllBytes())).as(name).isSubsetOf(methods(Files.readAllBytes(compiled)));
                }
            }
        }
    }

    private static List<String> methods(byte[] classFile) {
        return ClassFile.of().parse(classFile).methods().stream().filter(method -> !method.flags().has(AccessFlag.PRIVATE))
                .map(method -> method.methodName().stringValue() + method.methodType().stringValue())
                .filter(method -> !List.of(UNUSED, INHERITED, UNREGISTERED).contains(method))
                .filter(method -> !method.startsWith("<clinit>"))
                .toList();
    }

    @Test
    void aBridgeChangesNeitherACurrentStarterNorAnUpgradedFile() throws IOException {
        for (Exercise exercise : COURSE.exercises()) {
            Submission.of(exercise).sources().forEach(file -> assertThat(Bridges.read(file)).isEqualTo(Sources.read(file)));
        }
        Exercise toy = ToyCourse.in(work).exercise();
        Sources.below(released, ".java").forEach(file ->
                Sources.write(toy.sources().resolve(file.getFileName()), Sources.read(file)));
        assertThat(Bridges.upgrade(toy)).contains(toy.sources().resolve("SlotRouter.java"));
        assertThat(toy.sources().resolve("SlotRouter.java.orig")).content().contains("Obstacle");
        assertThat(Bridges.upgrade(toy)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"08b", "09a"})
    void solutionsOfRedesignedClassesGetFullMarks(String exercise) throws IOException {
        assertLoses(exercise, SOLUTIONS);
    }

    /// Unlike the gates, this grades with all tries, so every catch is confirmed.
    @Tag("slow")
    @ParameterizedTest
    @ValueSource(strings = {"15a", "16d"})
    void theSampleAnswersOfTheTestingChaptersGetFullMarks(String exercise) throws IOException {
        assertLoses(exercise, solutionsOf("96eeaa8a"));
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("exercises")
    void everySolutionGetsFullMarks(String exercise) throws IOException {
        assertLoses(exercise, SOLUTIONS);
    }

    @Tag("slow")
    @Test
    void aVoteThatIsNeverSavedLosesPoints() throws IOException {
        assertLoses("09b", edited("cluster.changed();", ""), 2, 3);
    }

    @Tag("long")
    @Test
    void aBridgeDoesNotRepairAWrongSolution() throws IOException {
        assertLoses("08b", edited("valueOf(history.offset() + 1)", "valueOf(readOffset() + 1)"), 2, 3);
        assertLoses("09a", edited("isComing && (client.isAsking()", "(client.isAsking()"), 2);
    }

    private Path edited(String right, String wrong) {
        Sources.below(released, ".java").forEach(file -> Sources.write(
                work.resolve("edited").resolve(released.relativize(file)), Sources.read(file).replace(right, wrong)));
        return work.resolve("edited");
    }

    private void assertLoses(String exercise, Path upload, Integer... tasks) throws IOException {
        Grading grading = new Grading(COURSE, COURSE.exercise(exercise), Optional.empty(), Examination.inheritedSeed());
        ScoreCard card = grading.grade(upload, work);
        assertThat(card.lost()).as("%s", grading.text(card).text()).containsExactly(tasks);
    }
}
