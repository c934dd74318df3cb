package readis.kit;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;

/// A clone or a handout of `course`, in which a test does a student's work.
record StudentRepository(Course course, Path root) {

    private static final Set<String> NOT_CLONED = Set.of(".git", "target", CourseCopy.TINY);

    static StudentRepository cloneOf(Course course, Path root) throws IOException {
        copy(course.root(), root);
        return new StudentRepository(course, root);
    }

    /// No file gets an execute bit.
    static StudentRepository unpack(Course course, Path handout, Path root) throws IOException {
        try (FileSystem zip = FileSystems.newFileSystem(handout)) {
            copy(zip.getPath("/"), root);
        }
        return new StudentRepository(course, root);
    }

    static void copy(Path from, Path to) throws IOException {
        Files.createDirectories(to);
        for (Path child : Sources.children(from)) {
            String name = child.getFileName().toString();
            if (Files.isRegularFile(child)) {
                Files.write(to.resolve(name), Sources.bytes(child));
            } else if (!NOT_CLONED.contains(name)) {
                copy(child, to.resolve(name));
            }
        }
    }

    void solve(Exercise exercise) {
        write(exercise, Starter.solution(course, exercise));
    }

    /// As chapters 15 and 16 ask.
    void solveInTiny(Exercise exercise) {
        Path folder = root.resolve(exercise.id().equals("15a") ? "tiny/test" : "tiny");
        Starter.solution(course, exercise)
                .forEach((name, text) -> Sources.write(folder.resolve(Path.of(name).getFileName()), text));
    }

    void restoreStarter(Exercise exercise) {
        Starter.solution(course, exercise).keySet().forEach(name -> Sources.delete(folder(exercise).resolve(name)));
        write(exercise, Starter.files(course, exercise));
    }

    private void write(Exercise exercise, Map<String, String> files) {
        files.forEach((name, text) -> Sources.write(folder(exercise).resolve(name), text));
    }

    private Path folder(Exercise exercise) {
        return root.resolve(course.root().relativize(exercise.folder()));
    }
}
