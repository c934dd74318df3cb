package readis.kit;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Decides which submitted files are graded, and copies them into the workspace.
///
/// A student may replace the classes of the starter, and add classes that those use. Every other file is ignored, so a
/// submission cannot replace a graded test or another part of the server, and a scratch file cannot break the build.
final class Intake {

    /// Where in the workspace the accepted files go.
    static final String FOLDER = "submitted";

    private static final int MAX_NOTES = 10;

    private final Course course;
    private final Exercise exercise;
    private final Submission trusted;
    private final List<StudentFile> unused = new ArrayList<>();
    private final Map<String, String> accepted = new TreeMap<>();
    private final List<String> notes = new ArrayList<>();

    /// The submission cannot be graded, for a reason that the student can fix.
    static final class Rejected extends Exception {

        Rejected(String message) {
            super(message);
        }
    }

    /// @param trusted the graded tests, without any file of the student's
    Intake(Course course, Submission trusted) {
        this.course = course;
        this.exercise = trusted.exercise();
        this.trusted = trusted;
    }

    /// The graded tests together with the student's files from `upload`.
    Submission accept(Path upload) throws Rejected {
        read(upload);
        // Sorted by path, so a class that both the sources and the tests use is compiled with the sources.
        for (Map.Entry<String, String> file : Starter.files(course, exercise).entrySet()) {
            acceptStarterClass(file.getKey(), file.getValue());
        }
        unused.forEach(file -> notes.add("Ignored %s: %s.".formatted(file.name(),
                reservedIn(file).map(type -> type + " cannot be replaced").orElse("the exercise's classes do not use it"))));
        Path layer = trusted.work().resolve(FOLDER);
        accepted.forEach((name, text) -> Sources.write(layer.resolve(name), text));
        return trusted.with(exercise, layer);
    }

    /// What the card says about files that were missing or ignored.
    List<String> notes() {
        return CardText.cut(notes, MAX_NOTES);
    }

    private void read(Path upload) throws Rejected {
        Map<String, String> files;
        try {
            files = Upload.read(upload);
        } catch (IOException failure) {
            throw new Rejected("it cannot be read (%s). Submit a folder or a zip".formatted(failure.getMessage()));
        }
        // A copy of the repository or of a handout also has other exercises, and perhaps the reference classes.
        String own = "/" + exercise.folder().getFileName() + "/src/";
        if (files.keySet().stream().anyMatch(name -> name.contains(own) || name.contains("/exercises/kit/"))) {
            files.keySet().removeIf(name -> !name.contains(own));
        }
        if (files.isEmpty()) {
            throw new Rejected("it has no Java files for %s. Submit them in a folder or a zip".formatted(exercise.id()));
        }
        List<String> tests = Submission.testsOf(exercise, trusted.work()).tests().stream().map(Sources::read).toList();
        files.values().removeIf(text -> !text.isEmpty() && tests.contains(text));
        files.forEach((name, text) -> unused.add(StudentFile.parse(name.substring(1), text)));
    }

    /// A missing file is replaced by a fresh starter, never by the working copy, which the instructor may have solved.
    private void acceptStarterClass(String path, String starter) throws Rejected {
        String folder = path.startsWith(Sources.MAIN) ? Sources.MAIN : Sources.TEST;
        String type = path.substring(folder.length() + 1, path.lastIndexOf('.')).replace('/', '.');
        Optional<StudentFile> file = take(type);
        if (exercise.given().contains(type)) {
            accepted.put(path, starter);
            file.filter(edited -> !edited.text().equals(starter)).ifPresent(edited ->
                    notes.add("Ignored %s: %s is given and cannot be replaced.".formatted(edited.name(), type)));
        } else if (file.isPresent()) {
            acceptWithDependencies(file.get(), type, folder);
        } else {
            accepted.put(path, starter);
            notes.add("%s.java was not submitted, so the starter's was graded.".formatted(StudentFile.simpleName(type)));
        }
    }

    private void acceptWithDependencies(StudentFile file, String type, String folder) throws Rejected {
        Optional<String> reserved = reservedIn(file);
        if (reserved.isPresent()) {
            throw new Rejected("%s declares %s, which cannot be replaced. Remove or rename that class".formatted(
                    file.name(), reserved.get()));
        }
        accepted.put(folder + "/" + Sources.file(type), file.text());
        for (StudentFile other : List.copyOf(unused)) {
            if (file.uses(other) && isNew(other)) {
                acceptWithDependencies(take(other.primaryType()).orElseThrow(), other.primaryType(), folder);
            }
        }
    }

    private boolean isNew(StudentFile file) {
        return unused.contains(file) && reservedIn(file).isEmpty()
                && file.types().stream().noneMatch(exercise.stub()::contains)
                && accepted.keySet().stream().noneMatch(path -> path.endsWith("/" + Sources.file(file.primaryType())));
    }

    /// Removes and returns the file of a class. A file with the right name but not the class is taken as a last resort, so
    /// that the compiler says what is wrong with it.
    private Optional<StudentFile> take(String type) throws Rejected {
        List<StudentFile> declaring = unused.stream().filter(file -> file.types().contains(type)).toList();
        List<StudentFile> named = (declaring.isEmpty() ? unused : declaring).stream()
                .filter(file -> file.isNamedAfter(type)).toList();
        List<StudentFile> candidates = named.isEmpty() ? declaring : named;
        if (candidates.stream().map(StudentFile::text).distinct().count() > 1) {
            throw new Rejected("it has different versions of %s: %s. Keep only one".formatted(type,
                    String.join(", ", candidates.stream().map(StudentFile::name).limit(MAX_NOTES).toList())));
        }
        unused.removeAll(candidates);
        return candidates.stream().findFirst();
    }

    private Optional<String> reservedIn(StudentFile file) {
        return file.types().stream().filter(type -> !exercise.stub().contains(type) && isReserved(type)).findFirst();
    }

    /// A name with `$` could replace a nested class, and one such as `Math` would hide `java.lang`'s from the tests.
    private boolean isReserved(String type) {
        return type.contains("$") || trusted.has(type) || isOnClassPath(type)
                || isOnClassPath("java.lang." + StudentFile.simpleName(type));
    }

    private static boolean isOnClassPath(String type) {
        return ClassLoader.getSystemResource(type.replace('.', '/') + ".class") != null;
    }
}
