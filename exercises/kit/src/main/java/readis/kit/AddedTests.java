package readis.kit;

import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/// Finds the tests and helpers that a student has added to the exercise's own `src/test/java`, beside the provided files.
///
/// A file is provided if it uses the kit, is a harness, or is named by the starter or by another provided file. Any other
/// counts as added if it has a test, or if the student's tests name it.
final class AddedTests {

    private static final Pattern TEST_ANNOTATION = Pattern.compile("@[\\w.]*(Test|Property|Example)\\b");

    private AddedTests() {
    }

    /// Returns those of `files` that the student has added.
    ///
    /// @param files the folder's test files, except `edited`
    /// @param edited the student's versions of the starter's test files
    static Set<Path> among(List<Path> files, List<Path> edited, Course course, Exercise exercise) {
        Set<Path> provided = new HashSet<>();
        Starter.files(course, exercise).values().forEach(starter -> addNamed(starter, files, provided));
        exercise.harnesses().forEach(harness -> addNamed(harness, files, provided));
        Set<Path> added = new HashSet<>();
        edited.forEach(file -> addNamed(Sources.read(file), files, added));
        for (Path file : files) {
            String text = Sources.read(file);
            if (text.contains("readis.kit.")) {
                provided.add(file);
                addNamed(text, files, provided);
            } else if (TEST_ANNOTATION.matcher(text).find()) {
                added.add(file);
                addNamed(text, files, added);
            }
        }
        added.removeAll(provided);
        return added;
    }

    /// Adds each file that `text` names, in its code or in a string, and those that these name.
    private static void addNamed(String text, List<Path> files, Set<Path> found) {
        Set<String> words = Set.copyOf(List.of(text.replaceAll("///.*", "").split("\\W+", -1)));
        for (Path file : files) {
            if (words.contains(file.getFileName().toString().replace(".java", "")) && found.add(file)) {
                addNamed(Sources.read(file), files, found);
            }
        }
    }
}
