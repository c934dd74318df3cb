package readis.kit;

import java.nio.file.Path;
import java.util.List;

/// The lines of a test method that lead up to its failure. They show an example's input, which its message rarely has.
final class TestExcerpt {

    private static final int MAX_LINES = 8;
    private static final String BODY_INDENT = " ".repeat(8);

    private TestExcerpt() {
    }

    /// Empty unless the method is in the exercise's own folder.
    static List<String> of(Exercise exercise, Outcome failure) {
        List<Path> files = Sources.below(exercise.tests(), ".java").stream()
                .filter(file -> failure.place().startsWith(file.getFileName() + ":")).toList();
        List<String> source = files.size() == 1 ? Sources.read(files.getFirst()).lines().toList() : List.of();
        if (failure.line() < 1 || failure.line() > source.size()) {
            return List.of();
        }
        int end = failure.line();
        while (end < source.size() && !source.get(end - 1).matches(".*[;{}]")) {
            end++;
        }
        List<String> body = source.subList(0, end).reversed().stream().filter(line -> !line.isBlank())
                .takeWhile(line -> line.startsWith(BODY_INDENT)).limit(MAX_LINES).toList().reversed();
        return String.join("\n", body).stripIndent().lines().toList();
    }
}
