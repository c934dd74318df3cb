package readis.kit;

import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/// The folder `exercises` of a project, or of a handout.
///
/// @param root the project
public record Course(Path root) {

    /// The course in or above the working directory, or else the one that this grader belongs to.
    public static Course here() {
        return around(Path.of("")).orElseGet(Course::ofGrader);
    }

    /// The course that this grader belongs to. It has the trusted tests even if the working directory is a student's copy.
    static Course ofGrader() {
        Path kit = Path.of(URI.create(Course.class.getProtectionDomain().getCodeSource().getLocation().toString()));
        return around(kit).or(() -> around(Path.of(""))).orElseThrow(() ->
                new KitException("no exercises were found. Run the grader inside a copy of Readis or a handout"));
    }

    private static Optional<Course> around(Path start) {
        return Stream.iterate(start.toAbsolutePath(), Objects::nonNull, Path::getParent)
                .filter(folder -> Files.exists(folder.resolve("exercises/README.md"))).findFirst().map(Course::new);
    }

    /// Whether this is an unpacked handout or autograder, which has no reference sources.
    boolean isHandout() {
        return Files.isDirectory(root.resolve(Starter.PACKAGED));
    }

    Path folder() {
        return root.resolve("exercises");
    }

    /// All exercises, in order.
    List<Exercise> exercises() {
        return new ExerciseFolders(this).originals().stream().map(Manifest::read).toList();
    }

    private Stream<Exercise> exercisesThenBackups() {
        ExerciseFolders folders = new ExerciseFolders(this);
        return Stream.concat(folders.originals().stream(), folders.all().stream()).distinct().map(Manifest::read);
    }

    /// The exercise of that short name, or of that folder.
    Exercise exercise(String name) {
        return find(name).orElseThrow(() -> new KitException(
                "there is no exercise '%s'; there are %s".formatted(name, exercises().stream().map(Exercise::id).toList())));
    }

    Optional<Exercise> find(String name) {
        return exercisesThenBackups().filter(exercise -> isCalled(exercise, name)).findFirst();
    }

    /// The exercise whose folder this is.
    Exercise exerciseIn(Path folder) {
        return exercisesThenBackups().filter(exercise -> folder.startsWith(exercise.folder())).findFirst().orElseThrow(
                () -> new KitException("name an exercise, as in ./readis grade 01a, or use --week 1 or --all"));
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
