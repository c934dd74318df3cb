package readis.kit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import readis.course.Assignment;
import readis.kit.Exercise.ExerciseTask;

/// A student who follows a syllabus gets the maximum of every exercise in `docs/weeks.md`, with its later tasks unwritten.
/// The book's `WeeklyStagesTest` does the same for the stages.
class WeeklyExercisesTest {

    private static final Course COURSE = Course.here();
    /// A free design has no methods to blank. A file such as `16b-task-3.txt` takes that task out of its solution instead,
    /// with edits in the form of a [Mutant]. Those of later tasks are applied first.
    private static final Path UNWRITTEN = COURSE.folder().resolve("kit/src/test/resources/unwritten");

    @Test
    void theWeeksOfAnExerciseSetEachOfItsTasksOnceAndInOrder() throws IOException {
        Map<List<String>, List<Integer>> set = new HashMap<>();
        assignments().forEach(row ->
                set.computeIfAbsent(List.of(row.syllabus(), exercise(row).id()), _ -> new ArrayList<>()).addAll(tasks(row)));
        set.forEach((key, tasks) -> assertThat(tasks).as("%s", key)
                .isEqualTo(COURSE.exercise(key.getLast()).tasks().stream().map(ExerciseTask::number).toList()));
    }

    @Test
    void aWeeksMaximumIsTheSumOfItsTasks() throws IOException {
        assertThat(assignments()).allSatisfy(row -> assertThat(row.maximum()).as("%s", row)
                .isEqualTo(tasks(row).stream().map(exercise(row)::task).mapToInt(ExerciseTask::points).sum()));
    }

    @TestFactory
    @Tag("ci")
    @Tag("slow")
    Stream<DynamicTest> onlyTheWorkOfThatWeekGetsTheMaximum(@TempDir Path folder) throws IOException {
        // Both syllabuses may have the same assignment.
        Set<List<Object>> seen = new HashSet<>();
        return assignments().filter(row -> !goesFromStarterToSolution(row))
                .filter(row -> seen.add(List.of(row.selection(), row.maximum())))
                .map(row -> DynamicTest.dynamicTest(row.toString(), () -> row.assertMaximumOnlyFor(
                        work(exercise(row), tasks(row).getLast()), work(exercise(row), tasks(row).getFirst() - 1),
                        Files.createTempDirectory(folder, "week"))));
    }

    /// Other checks grade both: [GatesTest] the starter, and [WeeksCheck] the solution, with all tries.
    private static boolean goesFromStarterToSolution(Assignment row) {
        Exercise exercise = exercise(row);
        return tasks(row).size() == exercise.tasks().size() && work(exercise, 0).equals(Starter.files(COURSE, exercise));
    }

    private static Stream<Assignment> assignments() throws IOException {
        return Assignment.in(COURSE.root()).stream().filter(row -> row.program().equals("grade"));
    }

    private static Exercise exercise(Assignment row) {
        return COURSE.exercise(row.selection().split(" ", -1)[0]);
    }

    private static List<Integer> tasks(Assignment row) {
        String[] words = row.selection().split(" --task |-", -1);
        int first = words.length == 1 ? 1 : Integer.parseInt(words[1]);
        int last = words.length == 1 ? exercise(row).tasks().size() : Integer.parseInt(words[words.length - 1]);
        return IntStream.rangeClosed(first, last).boxed().toList();
    }

    /// The files of a student who has solved the first `solved` tasks.
    private static Map<String, String> work(Exercise exercise, int solved) {
        if (solved == 0) {
            return Manifest.list(exercise.folder(), "continues").stream().findFirst()
                    .map(earlier -> Starter.solution(COURSE, COURSE.exercise(earlier)))
                    .orElseGet(() -> Starter.files(COURSE, exercise));
        }
        Map<String, String> files = Starter.solution(COURSE, exercise);
        for (ExerciseTask task : exercise.tasks().subList(solved, exercise.tasks().size()).reversed()) {
            files.replaceAll((file, text) -> without(exercise, task, type(file), text));
        }
        return files;
    }

    private static String without(Exercise exercise, ExerciseTask task, String type, String source) {
        Path edits = UNWRITTEN.resolve("%s-task-%s.txt".formatted(exercise.id(), task.number()));
        if (Files.exists(edits)) {
            return Mutant.parse(edits.getFileName().toString(), Sources.read(edits)).applyTo(type, source);
        }
        Map<String, String> stubs = new HashMap<>();
        task.blank().stream().map(Method::parse).filter(method -> method.file().equals(type))
                .forEach(method -> stubs.put(method.path(), task.stubMessage(exercise.id())));
        return Blanking.blank(source, stubs, Set.of());
    }

    private static String type(String file) {
        return file.replaceAll("^src/\\w+/java/|\\.java$", "").replace('/', '.');
    }
}
