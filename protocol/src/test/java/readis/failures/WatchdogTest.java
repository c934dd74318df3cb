package readis.failures;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.lifecycle.BeforeTry;
import net.jqwik.api.state.Action;
import net.jqwik.api.state.ActionChain;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import readis.build.Await;

/// Runs each test of [LoopingTest] in a JVM of its own, with a low limit and a small heap.
@Tag("ci")
class WatchdogTest {

    private static final int LIMIT_SECONDS = 2;

    @TempDir
    private Path root;

    static class LoopingTest {

        private static boolean hasOwnJvm;

        /// @param arguments methods of this class, with the types of their parameters
        static void main(String[] arguments) {
            hasOwnJvm = true;
            for (String method : arguments) {
                LauncherFactory.create().execute(LauncherDiscoveryRequestBuilder.request()
                        .selectors(DiscoverySelectors.selectMethod(LoopingTest.class.getName() + "#" + method)).build());
            }
        }

        @BeforeEach
        @BeforeTry
        void skipIfAnIdeHasFoundThisClass() {
            assumeTrue(hasOwnJvm);
        }

        @Test
        void inAnExample() {
            compute(Long.MAX_VALUE);
        }

        @Test
        void inAnotherThread() {
            CompletableFuture.runAsync(() -> compute(Long.MAX_VALUE)).join();
        }

        @Property
        void inAnAction(@ForAll("counters") ActionChain<Integer> chain) {
            chain.withInvariant(count -> compute(count == 2 ? Long.MAX_VALUE : 0)).run();
        }

        @Provide
        Arbitrary<ActionChain<Integer>> counters() {
            return ActionChain.startWith(() -> 0).withAction(Action.just("INCR k", count -> count + 1));
        }

        @Property
        void fillingTheHeap(@ForAll @IntRange(min = 7, max = 7) int size) {
            List<byte[]> arrays = new ArrayList<>();
            while (arrays.size() < Integer.MAX_VALUE) {
                arrays.add(new byte[size]);
            }
        }

        @Property
        void overflowingTheStack(@ForAll int number) {
            throw new StackOverflowError();
        }

        @Property
        void slowOnlyInTotal(@ForAll @IntRange(min = 1, max = 20 * LIMIT_SECONDS) int oneTry) {
            compute(100);
        }

        private static void compute(long cpuMillis) {
            ThreadMXBean threads = ManagementFactory.getThreadMXBean();
            long start = threads.getCurrentThreadCpuTime();
            while (TimeUnit.NANOSECONDS.toMillis(threads.getCurrentThreadCpuTime() - start) < cpuMillis) {
                Thread.onSpinWait();
            }
        }
    }

    @Test
    void aLoopInAnyThreadEndsTheRun() throws IOException {
        assertThat(exitStatus("inAnotherThread")).isOne();
        assertThat(report("inAnotherThread")).startsWith("FAILED: WatchdogTest\n")
                .contains("after 2 CPU seconds", "loop in WatchdogTest$LoopingTest.compute (line", "has ended the run");
    }

    @Test
    void theReportOfAPropertyHasItsInput() throws IOException {
        assertThat(exitStatus("inAnAction(net.jqwik.api.state.ActionChain)")).isOne();
        assertThat(report("inAnAction")).contains("The input, not shrunk:\n    INCR k\n    INCR k\n\n",
                "endless loop in WatchdogTest$LoopingTest.compute (line");
    }

    @Test
    void aReportHasNoInputOfAnEarlierTest() throws IOException {
        assertThat(exitStatus("overflowingTheStack(int) inAnExample")).isOne();
        assertThat(report("inAnExample")).contains("endless loop").doesNotContain("The input");
    }

    @Test
    void aFullHeapEndsTheRun() throws IOException {
        assertThat(exitStatus("fillingTheHeap(int)", "-Dcpu.seconds=600")).isOne();
        assertThat(report("fillingTheHeap")).contains("size = 7", "look for it in WatchdogTest$LoopingTest.fillingTheHeap");
    }

    @Test
    void theLimitAppliesToEachTry() throws IOException {
        assertThat(exitStatus("slowOnlyInTotal(int)")).isZero();
        assertThat(root.resolve("target/failures")).doesNotExist();
    }

    @Test
    void testsThatMayTakeMinutesAreGivenThem() {
        assertThat(Watchdog.limit("CopiesTest", Set.of("ci"))).isBetween(Duration.ofMinutes(10), Duration.ofHours(1));
        assertThat(Watchdog.limit("CopiesTest", Set.of("ci", "long"))).isGreaterThan(Duration.ofDays(1));
        assertThat(Watchdog.limit("MutationAnalysis", Set.of())).isGreaterThan(Duration.ofDays(1));
    }

    private int exitStatus(String methods, String... options) throws IOException {
        List<String> command = new ArrayList<>(List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx64m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path"),
                "-Dreadis.failures=" + root.resolve("target/failures"), "-Dbasedir=" + root, "-Djqwik.database=",
                "-Djunit.platform.launcher.interceptors.enabled=true", "-Dcpu.seconds=" + LIMIT_SECONDS));
        command.addAll(List.of(options));
        command.add(LoopingTest.class.getName());
        command.addAll(List.of(methods.split(" ", -1)));
        Process jvm = new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        try {
            Await.await(() -> "the JVM ends", () -> !jvm.isAlive());
            return jvm.exitValue();
        } finally {
            jvm.destroyForcibly();
        }
    }

    private String report(String method) throws IOException {
        return Files.readString(root.resolve("target/failures/" + LoopingTest.class.getName() + "." + method + ".txt"));
    }
}
