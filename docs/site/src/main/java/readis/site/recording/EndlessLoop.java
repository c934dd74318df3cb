package readis.site.recording;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds the method in which a reader's edit loops forever: the innermost one that stays on its thread's stack.
public final class EndlessLoop {

    private static final Duration BETWEEN_CHECKS = Duration.ofMillis(200);
    private static final Duration BETWEEN_SAMPLES = Duration.ofMillis(1);
    private static final int SAMPLES = 300;

    private EndlessLoop() {
    }

    /// Waits for a thread to end. If this JVM uses `limit` of CPU time first, it returns the rest of a sentence that says
    /// where the thread is, and leaves it running. The limit is in CPU time, so that a busy machine stops no correct run.
    public static Optional<String> await(Thread thread, Duration limit) throws InterruptedException {
        Duration deadline = cpuTime().plus(limit);
        while (!thread.join(BETWEEN_CHECKS)) {
            if (cpuTime().compareTo(deadline) > 0) {
                String place = place(lastingFrames(thread).reversed());
                return Optional.of("was stopped after %s CPU seconds. Look for an endless loop in %s."
                        .formatted(limit.toSeconds(), place)).filter(_ -> thread.isAlive());
            }
        }
        return Optional.empty();
    }

    private static Duration cpuTime() {
        return ProcessHandle.current().info().totalCpuDuration().orElseGet(() -> Duration.ofNanos(System.nanoTime()));
    }

    /// The frames that all samples of the stack share, the outermost first.
    private static List<StackTraceElement> lastingFrames(Thread thread) throws InterruptedException {
        List<StackTraceElement> lasting = List.of(thread.getStackTrace()).reversed();
        for (int i = 0; i < SAMPLES && !thread.join(BETWEEN_SAMPLES); i++) {
            List<String> sample = Stream.of(thread.getStackTrace()).map(EndlessLoop::method).toList().reversed();
            int shared = 0;
            while (shared < Math.min(lasting.size(), sample.size())
                    && method(lasting.get(shared)).equals(sample.get(shared))) {
                shared++;
            }
            lasting = lasting.subList(0, shared);
        }
        return lasting;
    }

    /// The first of these frames outside the JDK, and its caller.
    public static String place(List<StackTraceElement> frames) {
        return frames.stream().filter(frame -> frame.getModuleName() == null && frame.getFileName() != null).limit(2)
                .map(frame -> "%s (line %s)".formatted(method(frame), frame.getLineNumber()))
                .collect(Collectors.joining(", called by "));
    }

    private static String method(StackTraceElement frame) {
        return frame.getClassName().substring(frame.getClassName().lastIndexOf('.') + 1) + "." + frame.getMethodName();
    }
}
