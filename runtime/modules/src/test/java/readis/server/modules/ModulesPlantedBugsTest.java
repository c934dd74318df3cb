package readis.server.modules;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import readis.laws.PlantedBug;

/// Bugs in the real source, each caught by a property.
@Tag("ci")
class ModulesPlantedBugsTest {

    @Test
    void aFailingGateLetsTheCommandPass() {
        PlantedBug.in(ModuleFailures.class).replace("request), failed)", "request), Gate.Verdict.PASS)")
                .assertCaughtBy(ModuleFailureProperties.class, "aCommandRepliesWithAnErrorAndAGateFailsClosed");
    }

    @Test
    void oneCallbackIsNotGuarded() {
        PlantedBug.in(GuardedListener.class).replace("failures.run(listener::onFlushAll);", "listener.onFlushAll();")
                .assertCaughtBy(ModuleFailureProperties.class, "everyCallbackOfAListenerIsCalledAndNoneThrows");
    }
}
