package readis.kit;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// One exercise: a folder with an `exercise.properties`, which says all that the kit must know about it.
///
/// @param folder where it stands
/// @param id its short name, such as `03a`
/// @param module the room of the house whose code it is about
/// @param level from 1, very easy, to 5, hard
/// @param plant the mutant that the starter of a Repair is sick with; empty for the other kinds
/// @param stub the classes of which the starter consists, by full name
public record Exercise(Path folder, String id, String title, Kind kind, String module, String hours, int level,
        String plant, List<String> stub, List<ExerciseTask> tasks) {

    /// What the student does.
    public enum Kind {
        /// Writes the blanked methods of a real class again.
        REBUILD,
        /// Finds a planted bug.
        REPAIR,
        /// Adds what the reference left out.
        EXTEND,
        /// Writes the properties.
        PROVE
    }

    /// One numbered task of an exercise.
    ///
    /// @param number from 1 on
    /// @param laws the numbers of the laws it is about
    /// @param read where the book explains it: a page of the project with an anchor
    /// @param seconds how long its tests may take
    /// @param blank the methods that the student writes: `readis.storage.Dict#find`
    /// @param remove the methods that the starter lacks, since they would tell how it is done
    /// @param hidden whether it comes from an overlay that students do not see
    public record ExerciseTask(int number, String title, int points, List<String> laws, String read, int seconds,
            List<String> blank, List<String> remove, boolean hidden) {

        ExerciseTask asHidden() {
            return new ExerciseTask(number, title, points, laws, read, seconds, blank, remove, true);
        }

        /// What a method says that is not written yet.
        public String stubMessage(String exercise) {
            return "%s task %s: %s".formatted(exercise, number, title);
        }
    }

    /// How the score card is headed.
    public String heading() {
        return id + " · " + title;
    }

    /// The task of that number.
    public ExerciseTask task(int number) {
        return tasks.stream().filter(task -> task.number() == number).findFirst()
                .orElseThrow(() -> new KitException("%s has no task %s".formatted(id, number)));
    }

    /// This exercise with only one of its tasks.
    Exercise only(int number) {
        return only(List.of(number));
    }

    /// This exercise with only some of its tasks.
    Exercise only(List<Integer> numbers) {
        String list = numbers.stream().map(String::valueOf).collect(Collectors.joining(", "));
        return new Exercise(folder, id, title + (numbers.size() == 1 ? " (task " : " (tasks ") + list + ")", kind, module,
                hours, level, plant, stub, numbers.stream().map(this::task).toList());
    }

    Exercise withTasks(List<ExerciseTask> others) {
        return new Exercise(folder, id, title, kind, module, hours, level, plant, stub, others);
    }

    /// Whether no task of the manifest has been left out.
    boolean isWhole() {
        return tasks.stream().map(ExerciseTask::number).toList()
                .containsAll(Manifest.read(folder).tasks().stream().map(ExerciseTask::number).toList());
    }

    /// The test classes that the student's code may use, by full name.
    List<String> harnesses() {
        return Manifest.list(folder, "harnesses");
    }

    /// The classes of the starter that are always graded as they were handed out, by full name.
    List<String> given() {
        return Manifest.list(folder, "given");
    }

    /// The classes of the starter that a solution need not change, by full name.
    List<String> optional() {
        return Manifest.list(folder, "optional");
    }

    /// The main classes of other work that students keep in the folder that they hand in, by full name.
    List<String> beside() {
        return Manifest.list(folder, "beside");
    }

    /// Whether students may solve it beside their TinyRedis, instead of in its own folder.
    boolean isOnTinyRedis() {
        return !beside().isEmpty();
    }

    /// Where students write it, relative to a clone or a handout.
    String workFolder() {
        return "exercises/" + folder.getFileName() + "/src";
    }

    /// The earlier tasks whose tests this one runs too.
    List<Integer> needs(ExerciseTask task) {
        return Manifest.list(folder, "task." + task.number() + ".needs").stream().map(Integer::valueOf).toList();
    }

    /// The main class that the manifest names under `key`, for an exercise that brings its own server or simulator.
    Optional<String> program(String key) {
        return Manifest.list(folder, key).stream().findFirst();
    }

    /// The student's sources.
    public Path sources() {
        return folder.resolve("src/main/java");
    }

    /// The graded tests, and the student's own.
    public Path tests() {
        return folder.resolve("src/test/java");
    }

    /// Where the results of grading go.
    public Path results() {
        return folder.resolve("target/grade");
    }
}
