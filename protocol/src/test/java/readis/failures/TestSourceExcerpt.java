package readis.failures;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// The lines of a test that lead up to its failure. They say what a bare `expected: true` was about, and show the steps
/// that a generated input does not.
final class TestSourceExcerpt {

    private TestSourceExcerpt() {
    }

    /// The calls in `type` and its nested classes that led to `error`, the innermost first.
    static List<StackTraceElement> framesIn(Class<?> type, Throwable error) {
        String host = type.getNestHost().getName();
        return Stream.of(error.getStackTrace()).filter(frame -> frame.getLineNumber() > 0)
                .filter(frame -> frame.getClassName().equals(host) || frame.getClassName().startsWith(host + "$")).toList();
    }

    /// At most `room` lines of one method, without blank ones. They end with the statement of `frame`. Empty unless the
    /// source is in the working directory's module.
    static List<String> upTo(StackTraceElement frame, int room) {
        List<String> source = sourceOf(frame);
        if (frame.getLineNumber() > source.size()) {
            return List.of();
        }
        int last = frame.getLineNumber() - 1;
        while (last + 1 < source.size() && !endsStatement(source.get(last))) {
            last++;
        }
        List<String> backwards = source.subList(0, last + 1).reversed().stream().filter(line -> !line.isBlank())
                .takeWhile(TestSourceExcerpt::isInsideMember).limit(room).toList();
        return String.join("\n", backwards.reversed()).stripIndent().lines().toList();
    }

    private static boolean endsStatement(String line) {
        return line.endsWith(";") || line.endsWith("{");
    }

    /// The members of a top-level class are indented by four spaces, and their bodies by more.
    private static boolean isInsideMember(String line) {
        return line.startsWith(" ".repeat(5));
    }

    private static List<String> sourceOf(StackTraceElement frame) {
        Path file = Path.of("src/test/java", frame.getClassName().replace('.', '/')).resolveSibling(frame.getFileName());
        try {
            return Files.exists(file) ? Files.readAllLines(file) : List.of();
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}
