package readis.simulation;

import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Describes an exception for a violation, which is only text.
final class StackTraces {

    /// Enough to lead out of the JDK and the data structures, to the code that called them.
    private static final int MAX_FRAMES = 20;

    private StackTraces() {
    }

    /// The exception, and then its innermost frames, one per line.
    static String of(Throwable thrown) {
        return thrown + Stream.of(thrown.getStackTrace()).limit(MAX_FRAMES).map(frame -> "\nat " + frame)
                .collect(Collectors.joining());
    }

    /// Leaves three frames of each stack trace in `text`, for a heading.
    static String shortened(String text) {
        return text.replaceAll("((?:\\nat .*){3})(?:\\nat .*)+", "$1");
    }
}
