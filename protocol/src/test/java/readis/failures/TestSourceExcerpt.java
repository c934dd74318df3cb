package readis.failures;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The lines of a test that lead up to its failure. They say what a bare `expected: true` was about, and show the steps
/// that a generated input does not.
final class TestSourceExcerpt {

    private static final int INDENT = 4;
    /// A line that ends a statement, or opens or closes a block. A comment may follow.
    private static final Pattern BOUNDARY = Pattern.compile("(.*[;{]| *\\})( +//.*)?");

    private TestSourceExcerpt() {
    }

    /// The calls in `type` and its member classes that led to `error`, the innermost first.
    static List<StackTraceElement> framesIn(Class<?> type, Throwable error) {
        String names = Pattern.quote(type.getNestHost().getName()) + "(\\$\\p{Alpha}\\w*)*";
        return Stream.of(error.getStackTrace()).filter(frame -> frame.getFileName() != null && frame.getLineNumber() > 0)
                .filter(frame -> frame.getClassName().matches(names)).toList();
    }

    /// At most `room` lines of one method, which end with the call of `frame`. They are cut only at a [#BOUNDARY]. Empty
    /// unless the source is in the working directory's module.
    static List<String> upTo(StackTraceElement frame, int room) {
        List<String> source = sourceOf(frame);
        if (frame.getLineNumber() > source.size()) {
            return List.of();
        }
        int end = frame.getLineNumber();
        while (end < source.size() && !isBoundary(source.get(end - 1))) {
            end++;
        }
        List<String> body = body(source.subList(0, end), bodyIndent(frame));
        int first = Math.max(0, body.size() - room);
        while (first > 0 && first < body.size() && !isBoundary(body.get(first - 1))) {
            first++;
        }
        return String.join("\n", body.subList(first, body.size())).stripIndent().lines().toList();
    }

    /// The line of `frame`, and the further indented ones that continue it. Empty if the source cannot be found.
    static String statementAt(StackTraceElement frame) {
        List<String> rest = sourceOf(frame).stream().skip(Math.max(0, frame.getLineNumber() - 1)).toList();
        if (rest.isEmpty()) {
            return "";
        }
        String deeper = rest.getFirst().replaceFirst("\\S.*", " ");
        Stream<String> continuation = rest.stream().skip(1).takeWhile(line -> line.startsWith(deeper));
        return String.join("\n", Stream.concat(Stream.of(rest.getFirst()), continuation).toList()).stripIndent();
    }

    /// The last method's lines, without the blank ones and the rest of a wrapped signature.
    private static List<String> body(List<String> source, String indent) {
        List<String> indented = source.reversed().stream().filter(line -> !line.isBlank())
                .takeWhile(line -> line.startsWith(indent)).toList().reversed();
        return indented.stream().dropWhile(line -> line.startsWith(indent + " ")).toList();
    }

    private static boolean isBoundary(String line) {
        return BOUNDARY.matcher(line).matches();
    }

    /// One level for the method, and one for each class around it.
    private static String bodyIndent(StackTraceElement frame) {
        int classes = frame.getClassName().split("\\$", -1).length;
        return " ".repeat(INDENT * (1 + classes));
    }

    /// The report must be written even if the source cannot be read.
    private static List<String> sourceOf(StackTraceElement frame) {
        Path file = Path.of("src/test/java", frame.getClassName().replace('.', '/')).resolveSibling(frame.getFileName());
        try {
            return Files.readAllLines(file);
        } catch (IOException _) {
            return List.of();
        }
    }
}
