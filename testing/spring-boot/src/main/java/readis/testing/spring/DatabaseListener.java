package readis.testing.spring;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;
import org.springframework.context.ApplicationContext;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.TestContextAnnotationUtils;
import org.springframework.test.context.support.AbstractTestExecutionListener;
import readis.testing.spring.TestRedisAutoConfiguration.EnvironmentOverride;

/// Restores the [DatabaseSelection] of the running test's context; in a hierarchy, that of the lowest. `spring.factories`
/// registers it for all tests that keep the default listeners, so it never loads a context.
final class DatabaseListener extends AbstractTestExecutionListener {

    /// After the listener that injects dependencies, which may have to load the context again. Also after the one for
    /// `@DirtiesContext`: when a test ends the order is reversed, and the selection must be saved before its context closes.
    private static final int ORDER = 3010;
    /// The running test classes, innermost first: the `@AfterAll` methods of a class run after its nested classes.
    private static final ThreadLocal<Deque<TestContext>> RUNNING = ThreadLocal.withInitial(ArrayDeque::new);

    @Override
    public int getOrder() {
        return ORDER;
    }

    @Override
    public void beforeTestClass(TestContext test) {
        RUNNING.get().push(test);
        if (TestContextAnnotationUtils.hasAnnotation(test.getTestClass(), AutoConfigureTestRedis.class)
                && !test.hasApplicationContext()) {
            DatabaseSelection.prepareStart();
        }
        apply(test, DatabaseSelection::restore);
    }

    @Override
    public void beforeTestMethod(TestContext test) {
        apply(test, DatabaseSelection::restore);
    }

    @Override
    public void afterTestMethod(TestContext test) {
        apply(test, DatabaseSelection::save);
    }

    @Override
    public void afterTestClass(TestContext test) {
        apply(test, DatabaseSelection::save);
        RUNNING.get().removeIf(running -> running.getTestClass() == test.getTestClass());
        RUNNING.get().stream().findFirst().ifPresent(outer -> apply(outer, DatabaseSelection::restore));
    }

    private static void apply(TestContext test, Consumer<DatabaseSelection> step) {
        if (!test.hasApplicationContext()) {
            return;
        }
        try {
            ApplicationContext context = test.getApplicationContext();
            if (context.containsBean(EnvironmentOverride.NAME)) {
                step.accept(context.getBean(EnvironmentOverride.NAME, EnvironmentOverride.class).selection());
            }
        } catch (IllegalStateException closedOrBusy) {
            // An earlier test has left the context or the server so. This one may not need them, and the next tries again.
        }
    }
}
