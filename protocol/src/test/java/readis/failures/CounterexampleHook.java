package readis.failures;

import net.jqwik.api.lifecycle.AroundPropertyHook;
import net.jqwik.api.lifecycle.PropagationMode;
import net.jqwik.api.lifecycle.PropertyExecutionResult;
import net.jqwik.api.lifecycle.PropertyExecutor;
import net.jqwik.api.lifecycle.PropertyLifecycleContext;

/// Attaches the [Counterexample] to the error of a failed property. jqwik finds this hook as a service.
public final class CounterexampleHook implements AroundPropertyHook {

    @Override
    public PropertyExecutionResult aroundProperty(PropertyLifecycleContext context, PropertyExecutor property) {
        PropertyExecutionResult result = property.execute();
        result.throwable().ifPresent(error -> result.falsifiedParameters().filter(parameters -> !parameters.isEmpty())
                .ifPresent(parameters -> error.addSuppressed(new Counterexample(context.targetMethod(), parameters))));
        return result;
    }

    @Override
    public PropagationMode propagateTo() {
        return PropagationMode.ALL_DESCENDANTS;
    }
}
