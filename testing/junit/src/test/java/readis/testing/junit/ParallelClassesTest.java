package readis.testing.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import java.util.concurrent.BrokenBarrierException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.platform.launcher.LauncherDiscoveryRequest;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import readis.testing.TestRedis;

/// Two classes inherit one static extension, and run at the same time.
class ParallelClassesTest {

    private static final String PARALLEL = "junit.jupiter.execution.parallel.";
    private static final CyclicBarrier BOTH = new CyclicBarrier(2);

    abstract static class Base {

        @RegisterExtension
        static RedisExtension redis = new RedisExtension();

        @Test
        void asksFromTwoThreads(TestRedis own) throws InterruptedException, BrokenBarrierException, TimeoutException {
            BOTH.await(60, TimeUnit.SECONDS);
            CompletableFuture<TestRedis> onAnotherThread =
                    CompletableFuture.supplyAsync(redis::server, task -> new Thread(task).start());
            Throwable refusal = onAnotherThread.handle((server, thrown) -> thrown).join();
            BOTH.await(60, TimeUnit.SECONDS);

            assertThat(redis.server()).isSameAs(own);
            assertThat(refusal).hasCauseInstanceOf(IllegalStateException.class).hasMessageContaining("test's thread");
        }
    }

    static class First extends Base {
    }

    static class Second extends Base {
    }

    @Test
    void noThreadGetsTheServerOfTheOtherClass() {
        LauncherDiscoveryRequest request = LauncherDiscoveryRequestBuilder.request()
                .configurationParameter(PARALLEL + "enabled", "true")
                .configurationParameter(PARALLEL + "mode.classes.default", "concurrent")
                .configurationParameter(PARALLEL + "config.strategy", "fixed")
                .configurationParameter(PARALLEL + "config.fixed.parallelism", "4")
                .selectors(selectClass(First.class), selectClass(Second.class)).build();
        SummaryGeneratingListener results = new SummaryGeneratingListener();

        LauncherFactory.create(LauncherConfig.builder().enableTestExecutionListenerAutoRegistration(false)
                .enableLauncherSessionListenerAutoRegistration(false).build()).execute(request, results);

        assertThat(results.getSummary().getFailures()).extracting(failure -> failure.getException().toString()).isEmpty();
        assertThat(results.getSummary().getTestsSucceededCount()).isEqualTo(2);
    }
}
