package readis.failures;

import java.lang.reflect.AnnotatedElement;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import net.jqwik.api.lifecycle.AroundTryHook;
import net.jqwik.api.lifecycle.PropagationMode;
import net.jqwik.api.lifecycle.TryExecutionResult;
import net.jqwik.api.lifecycle.TryExecutor;
import net.jqwik.api.lifecycle.TryLifecycleContext;
import readis.build.BuildSummary;

/// Reports each try of a property to the [Watchdog], and keeps its input. jqwik finds this hook as a service.
public final class CurrentTry implements AroundTryHook {

    private static final int SECONDS_TO_DESCRIBE = 10;

    private static volatile Supplier<Optional<Counterexample>> input = Optional::empty;

    private final Thread testThread = Thread.currentThread();

    /// Describes it in another thread, because a value's `toString` may call the looping method.
    static Optional<Counterexample> input() {
        return CompletableFuture.supplyAsync(input).orTimeout(SECONDS_TO_DESCRIBE, TimeUnit.SECONDS)
                .exceptionally(_ -> Optional.empty()).join();
    }

    /// A try that throws an `Error`, such as `StackOverflowError`, leaves its input behind.
    static void forgetInput() {
        input = Optional::empty;
    }

    @Override
    public TryExecutionResult aroundTry(TryLifecycleContext context, TryExecutor aTry, List<Object> parameters) {
        Watchdog.noteProgress();
        // jqwik shrinks in another thread, which it abandons after ten seconds. Its inputs may belong to an earlier test.
        if (parameters.isEmpty() || !Thread.currentThread().equals(testThread)) {
            return aTry.execute(parameters);
        }
        input = () -> Optional.of(new Counterexample(context.targetMethod(), parameters, Counterexample.Shrinking.NONE));
        TryExecutionResult result = aTry.execute(parameters);
        // Not in a finally block: the report of an OutOfMemoryError needs the input.
        forgetInput();
        return result;
    }

    @Override
    public boolean appliesTo(Optional<AnnotatedElement> element) {
        return BuildSummary.isPrinted();
    }

    @Override
    public PropagationMode propagateTo() {
        return PropagationMode.ALL_DESCENDANTS;
    }
}
