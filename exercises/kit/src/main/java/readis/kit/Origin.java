package readis.kit;

import java.util.List;
import java.util.stream.Collectors;

/// Where an exception arose in the student's code, or entered it from a method that the student called.
///
/// @param exception its class and the first line of its message, as a stack trace begins
/// @param callee the called method that it came from; empty if it arose in the student's own line
/// @param frames those of the student's classes, innermost first, as `toy.Counter.two(Counter.java:11)`
record Origin(String exception, String callee, List<String> frames) {

    static final Origin NONE = new Origin("", "", List.of());

    private static final int MAX_MESSAGE = 200;

    boolean isKnown() {
        return !frames.isEmpty();
    }

    /// The innermost frame, as `Counter.two(Counter.java:11)`.
    String place() {
        return withoutPackage(frames.getFirst());
    }

    /// The lines for a card.
    ///
    /// @param shown the test's own message, which often repeats that of the exception
    String text(String shown) {
        String[] parts = exception.split(": ?", 2);
        StringBuilder text = new StringBuilder(parts[0].replaceFirst(".*\\.", "")).append(" at ").append(place());
        if (!callee.isEmpty()) {
            text.append(", from its call of ").append(withoutPackage(callee).replaceFirst("\\(.*", ""));
        }
        String message = parts.length < 2 ? "" : parts[1].substring(0, Math.min(parts[1].length(), MAX_MESSAGE)).strip();
        if (!shown.contains(message)) {
            text.append("\n     ").append(message);
        }
        frames.stream().skip(1).forEach(frame -> text.append("\n     called from ").append(withoutPackage(frame)));
        return text.append('\n').toString();
    }

    /// A stack trace from which [OriginFinder] reads this origin again.
    String trace() {
        return exception + (callee.isEmpty() ? "" : "\n\tat " + callee)
                + frames.stream().map(frame -> "\n\tat " + frame).collect(Collectors.joining());
    }

    private static String withoutPackage(String frame) {
        return frame.replaceFirst("^[^(]*\\.(?=[^.(]+\\.[^.(]+\\()", "");
    }
}
