package readis.failures;

import java.time.Duration;
import java.util.List;

/// The failure of a test that does not end, or that fills the heap.
final class EndlessLoop extends AssertionError {

    private static final Duration BETWEEN_SAMPLES = Duration.ofMillis(1);
    private static final int SAMPLES = 300;

    /// The JVM's own error accepts no suppressed exception, so it could not carry the input.
    EndlessLoop(OutOfMemoryError full) {
        super(full);
    }

    /// Its stack trace begins with the looping method: the innermost one that stays on the thread's stack.
    EndlessLoop(String message, Thread thread) throws InterruptedException {
        super(message);
        List<StackTraceElement> lasting = List.of(thread.getStackTrace()).reversed();
        for (int i = 0; i < SAMPLES && !thread.join(BETWEEN_SAMPLES); i++) {
            lasting = sharedFrames(lasting, List.of(thread.getStackTrace()).reversed());
        }
        setStackTrace(lasting.reversed().toArray(StackTraceElement[]::new));
    }

    /// The longest prefix in which both stacks have the same methods, at any lines.
    private static List<StackTraceElement> sharedFrames(List<StackTraceElement> one, List<StackTraceElement> other) {
        int shared = 0;
        while (shared < Math.min(one.size(), other.size()) && method(one.get(shared)).equals(method(other.get(shared)))) {
            shared++;
        }
        return one.subList(0, shared);
    }

    static String method(StackTraceElement frame) {
        return frame.getClassName().substring(frame.getClassName().lastIndexOf('.') + 1) + "." + frame.getMethodName();
    }
}
