package readis.build;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/// Waits for another thread or process by polling a condition, with a deadline.
///
/// It parks between polls, because a spinning test takes the core that the awaited thread needs. The pause starts short
/// and doubles, so a quick event is noticed quickly and a slow one costs little CPU time.
public final class Await {

    /// Generous, because only a failing test waits this long, and a passing one may run on a loaded machine.
    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final Duration FIRST_PAUSE = Duration.ofNanos(50_000);
    private static final Duration LONGEST_PAUSE = Duration.ofMillis(10);

    private Await() {
    }

    /// Returns when `condition` is true. Fails the test on a timeout, an interrupt, or an exception from the condition.
    public static void await(Callable<Boolean> condition) {
        await(() -> "the condition holds", condition);
    }

    /// `what` completes "waiting until ..." in the failure message. It is evaluated only then, so it can include a log.
    public static void await(Supplier<String> what, Callable<Boolean> condition) {
        await(TIMEOUT, what, condition);
    }

    public static void await(Duration timeout, Supplier<String> what, Callable<Boolean> condition) {
        long start = System.nanoTime();
        long pause = FIRST_PAUSE.toNanos();
        while (!holds(condition)) {
            if (Thread.currentThread().isInterrupted()) {
                throw new AssertionError("interrupted while waiting until " + what.get());
            }
            if (System.nanoTime() - start > timeout.toNanos()) {
                throw new AssertionError("timed out after " + timeout.toMillis() + " ms waiting until " + what.get());
            }
            LockSupport.parkNanos(pause);
            pause = Math.min(2 * pause, LONGEST_PAUSE.toNanos());
        }
    }

    /// Calls `attempt` until it no longer throws a `transientFailure`, and returns its result.
    public static <T> T retry(Class<? extends Exception> transientFailure, Callable<T> attempt) {
        AtomicReference<T> result = new AtomicReference<>();
        AtomicReference<Exception> lastFailure = new AtomicReference<>();
        await(() -> "the call stops throwing " + lastFailure.get(), () -> {
            try {
                result.set(attempt.call());
                return true;
            } catch (Exception failure) {
                if (!transientFailure.isInstance(failure)) {
                    throw failure;
                }
                lastFailure.set(failure);
                return false;
            }
        });
        return result.get();
    }

    private static boolean holds(Callable<Boolean> condition) {
        try {
            return condition.call();
        } catch (RuntimeException unchecked) {
            throw unchecked;
        } catch (Exception checked) {
            throw new AssertionError("the awaited condition threw an exception", checked);
        }
    }
}
