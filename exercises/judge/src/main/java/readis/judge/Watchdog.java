package readis.judge;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Ends a run in which one call of the protocol never returns. It counts CPU time, so neither a busy machine nor a
/// breakpoint triggers it. Java cannot stop the looping thread, so it only interrupts it.
final class Watchdog {

    static final String CHECK = "endless loop";

    private static final Duration LIMIT = Duration.ofSeconds(5);
    private static final long POLL_MS = 200;
    private static final int REMEMBERED = 4;

    private record Call(int node, long time, Supplier<String> cause) {
    }

    private final List<Deque<Call>> received;
    private volatile Call latest = new Call(0, 0, () -> "");

    Watchdog(int size) {
        received = Stream.<Deque<Call>>generate(ArrayDeque::new).limit(size).toList();
    }

    /// Notes that a node begins to run its constructor or a timer.
    void calling(int node, long time, Supplier<String> cause) {
        latest = new Call(node, time, cause);
    }

    /// Notes that a node begins to handle a message or a command.
    void delivering(int node, long time, Supplier<String> message) {
        Call call = new Call(node, time, message);
        received.get(node).addLast(call);
        if (received.get(node).size() > REMEMBERED) {
            received.get(node).removeFirst();
        }
        latest = call;
    }

    /// Calls `run` on another thread, and returns its result; or `onLoop`'s, which gets the violation's text.
    <T> T guard(Supplier<T> run, Function<String, T> onLoop) {
        FutureTask<T> result = new FutureTask<>(run::get);
        Thread thread = Thread.ofPlatform().daemon().name("simulation").start(result);
        Call watched = latest;
        long since = 0;
        while (true) {
            try {
                return result.get(POLL_MS, TimeUnit.MILLISECONDS);
            } catch (TimeoutException stillRunning) {
                long used = ManagementFactory.getThreadMXBean().getThreadCpuTime(thread.threadId());
                if (!latest.equals(watched)) {
                    watched = latest;
                    since = used;
                } else if (used - since > LIMIT.toNanos()) {
                    T loop = onLoop.apply(describe("has computed for " + LIMIT.toSeconds() + " s", thread.getStackTrace()));
                    thread.interrupt();
                    return loop;
                }
            } catch (ExecutionException failed) {
                return switch (failed.getCause()) {
                    case OutOfMemoryError full -> onLoop.apply(describe("ran out of memory", full.getStackTrace()));
                    case Error error -> throw error;
                    default -> throw new IllegalStateException(failed.getCause());
                };
            } catch (InterruptedException interrupted) {
                Thread.currentThread().interrupt();
                throw new IllegalStateException(interrupted);
            }
        }
    }

    private String describe(String symptom, StackTraceElement[] stack) {
        Call call = latest;
        String messages = received.get(call.node()).stream()
                .map(one -> "\n- " + Labels.time(one.time()) + ": " + one.cause().get()).collect(Collectors.joining());
        return "%s: at %s, %s %s in %s\n%s%s".formatted(CHECK, Labels.time(call.time()), Node.name(call.node()), symptom,
                call.cause().get(), Labels.frames(stack), messages.isEmpty() ? "" : "\nIts last messages:" + messages);
    }
}
