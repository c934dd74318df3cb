package readis.kit;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// The folder `exercises` of a project, or of a handout.
///
/// @param root the project
public record Course(Path root) {

    /// The course in or above the folder in which this program runs.
    public static Course here() {
        Path folder = Path.of("").toAbsolutePath();
        while (folder != null && !Files.exists(folder.resolve("exercises/README.md"))) {
            folder = folder.getParent();
        }
        if (folder == null) {
            throw new KitException("there is no folder 'exercises' in or above " + Path.of("").toAbsolutePath());
        }
        return new Course(folder);
    }

    Path folder() {
        return root.resolve("exercises");
    }

    /// All exercises, in order.
    List<Exercise> exercises() {
        return Sources.children(folder()).stream().filter(child -> Files.exists(child.resolve(Manifest.FILE)))
                .map(Manifest::read).toList();
    }

    /// The exercise of that short name, or of that folder.
    Exercise exercise(String name) {
        List<Exercise> all = exercises();
        return all.stream().filter(exercise -> isCalled(exercise, name)).findFirst().orElseThrow(() -> new KitException(
                "there is no exercise '%s'; there are %s".formatted(name, all.stream().map(Exercise::id).toList())));
    }

    /// The exercise whose folder this is.
    Exercise exerciseIn(Path folder) {
        return exercises().stream().filter(exercise -> exercise.folder().equals(folder)).findFirst().orElseThrow(
                () -> new KitException("name an exercise, as in ./readis grade 01a, or use ./readis grade --all"));
    }

    private static boolean isCalled(Exercise exercise, String name) {
        return exercise.id().equals(name) || exercise.folder().getFileName().toString().equals(name);
    }

    Sources sources(Exercise exercise) {
        return new Sources(root, exercise.folder());
    }

    /// The mutants of `exercise`.
    List<Mutant> mutants(Exercise exercise) {
        return Sources.below(exercise.folder().resolve("mutants"), ".md").stream().map(file -> Mutant.parse(
                file.getFileName().toString().replaceFirst("\\.md$", ""), Sources.read(file))).toList();
    }
}
