package readis.failures;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.logging.Filter;
import java.util.logging.Logger;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.lifecycle.AroundPropertyHook;
import net.jqwik.api.lifecycle.PropagationMode;
import net.jqwik.api.lifecycle.PropertyExecutionResult;
import net.jqwik.api.lifecycle.PropertyExecutor;
import net.jqwik.api.lifecycle.PropertyLifecycleContext;
import readis.failures.Counterexample.Shrinking;

/// Attaches the [Counterexample] to the error of a failed property. jqwik finds this hook as a service.
public final class CounterexampleHook implements AroundPropertyHook {

    /// jqwik reports a timeout in shrinking only to this logger.
    static final Logger SHRINKER = Logger.getLogger("net.jqwik.engine.properties.shrinking.PropertyShrinker");

    @Override
    public PropertyExecutionResult aroundProperty(PropertyLifecycleContext context, PropertyExecutor property) {
        AtomicBoolean hasTimedOut = new AtomicBoolean();
        Filter previous = SHRINKER.getFilter();
        SHRINKER.setFilter(entry -> {
            if (entry.getMessage().startsWith("Shrinking timeout")) {
                hasTimedOut.set(true);
            }
            return true;
        });
        try {
            PropertyExecutionResult result = property.execute();
            attachInput(result, context, hasTimedOut.get());
            return result;
        } finally {
            SHRINKER.setFilter(previous);
        }
    }

    private static void attachInput(PropertyExecutionResult result, PropertyLifecycleContext context, boolean hasTimedOut) {
        result.throwable().ifPresent(error -> result.falsifiedParameters().filter(parameters -> !parameters.isEmpty())
                .ifPresent(parameters -> error.addSuppressed(new Counterexample(context.targetMethod(), parameters,
                        hasTimedOut ? Shrinking.TIMED_OUT : shrinking(error, context)))));
    }

    /// jqwik shrinks after an exception or a failed assertion, but not after another `Error`, such as a stack overflow.
    private static Shrinking shrinking(Throwable error, PropertyLifecycleContext context) {
        boolean isOff = context.attributes().shrinking().equals(Optional.of(ShrinkingMode.OFF));
        boolean isOtherError = error instanceof Error && !(error instanceof AssertionError);
        return isOff || isOtherError ? Shrinking.NONE : Shrinking.FINISHED;
    }

    @Override
    public PropagationMode propagateTo() {
        return PropagationMode.ALL_DESCENDANTS;
    }
}
