package readis.judge;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import readis.protocol.Bytes;
import readis.protocol.Reply;

/// Short texts for messages and replies. Unlike `toString`, they abbreviate long lists and byte strings.
final class Labels {

    private static final int MAX_BYTES = 24;
    private static final int MAX_ITEMS = 3;
    private static final int MAX_FRAMES = 4;

    private Labels() {
    }

    static String of(Object value) {
        return switch (value) {
            case null -> "null";
            case byte[] bytes -> of(Bytes.owning(bytes));
            case Bytes bytes when bytes.length() > MAX_BYTES -> "(" + bytes.length() + " bytes)";
            case Optional<?> optional -> optional.map(Labels::of).orElse("none");
            case List<?> items when items.size() > MAX_ITEMS ->
                    "[%s, (%s more), %s]".formatted(of(items.getFirst()), items.size() - 2, of(items.getLast()));
            case List<?> items -> items.stream().map(Labels::of).collect(Collectors.joining(", ", "[", "]"));
            case Reply.Null _ -> "(nil)";
            case Reply.Int(long number) -> String.valueOf(number);
            case Reply.Simple(Bytes text) -> text.toString();
            case Reply.Error(Bytes text) -> text.toString();
            case Reply.Bulk(Bytes text) -> of(text);
            case Reply.Array(List<Reply> items) -> of(items);
            case Command command -> command.toString();
            case Record fields -> Records.components(fields).stream()
                    .map(field -> field.getName() + "=" + of(Records.valueOf(field, fields)))
                    .collect(Collectors.joining(" ", fields.getClass().getSimpleName() + "(", ")"));
            default -> value.toString();
        };
    }

    /// The innermost frames of the student's code.
    static String frames(StackTraceElement[] stack) {
        return Stream.of(stack).dropWhile(Labels::isLibrary)
                .takeWhile(frame -> !frame.getClassName().equals(Node.class.getName()))
                .filter(frame -> !isLibrary(frame)).limit(MAX_FRAMES)
                .map(frame -> "at " + frame).collect(Collectors.joining("\n"));
    }

    private static boolean isLibrary(StackTraceElement frame) {
        return frame.getClassName().matches("(java|jdk|readis)\\..*");
    }

    static String time(long millis) {
        return String.format(Locale.ROOT, "%.3f s", millis / 1000.0);
    }
}
