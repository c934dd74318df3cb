package readis.failures;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.Comparator;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.platform.launcher.LauncherInterceptor;
import readis.build.BuildSummary;
import readis.build.Profile;

/// Fails a test that loops forever or fills the heap. Java cannot stop a thread, so the JVM ends after the report.
///
/// The limit applies to one example, or to one try of a property. It counts the JVM's CPU time, so a busy machine stops no
/// correct test, and a loop in a server's thread counts too. JUnit finds this class as a service.
public final class Watchdog implements LauncherInterceptor {

    private static final String OPTION = "cpu.seconds";
    private static final Duration QUICK_LIMIT = Duration.ofMinutes(1);
    /// For the tests tagged `ci`, and for the profiles that give a test more to do.
    private static final Duration SLOW_LIMIT = Duration.ofMinutes(30);
    private static final Duration NO_LIMIT = Duration.ofDays(1000);
    private static final Duration BETWEEN_CHECKS = Duration.ofMillis(500);
    private static final int RESERVE_BYTES = 8 << 20;

    private record Watched(Duration limit, Consumer<Throwable> recorder) {
    }

    private static final AtomicLong STEPS = new AtomicLong();
    private static volatile Watched watched;
    /// Released for writing the report when the heap is full.
    @SuppressWarnings("unused")
    private static volatile byte[] reserve;

    /// Watches the test that runs from now on. `recorder` reports its failure.
    static void watch(String testClass, Set<String> tags, Consumer<Throwable> recorder) {
        boolean isFirst = watched == null;
        noteProgress();
        watched = new Watched(Duration.ofSeconds(Long.getLong(OPTION, limit(testClass, tags).toSeconds())), recorder);
        if (isFirst) {
            reserve = new byte[RESERVE_BYTES];
            Thread.ofPlatform().daemon().name("watchdog").start(Watchdog::run);
        }
    }

    /// A class with another name runs only on request, as the mutation analyses do.
    static Duration limit(String testClass, Set<String> tags) {
        if (tags.contains("long") || !(testClass.endsWith("Test") || testClass.endsWith("Properties"))) {
            return NO_LIMIT;
        }
        return tags.contains("ci") || Profile.current() != Profile.QUICK ? SLOW_LIMIT : QUICK_LIMIT;
    }

    static void noteProgress() {
        STEPS.incrementAndGet();
    }

    private static void run() {
        try {
            while (true) {
                checkOneStep();
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /// Measures nothing until a step has lasted from one check to the next.
    private static void checkOneStep() throws InterruptedException {
        long step = STEPS.get();
        try {
            if (!continues(step) || isDebugged()) {
                return;
            }
            Duration limit = watched.limit();
            Duration deadline = cpuTime().plus(limit);
            Map<Thread, Long> before = cpuTimeByThread();
            while (continues(step)) {
                if (cpuTime().compareTo(deadline) > 0) {
                    reserve = null;
                    fail(new EndlessLoop("The test has not ended after %s CPU seconds. If it is only slow, raise -D%s."
                            .formatted(limit.toSeconds(), OPTION), busiestSince(before)));
                }
            }
        } catch (OutOfMemoryError heapIsFull) {
            // The loop soon gets this error too, and its stack trace names the loop.
            reserve = null;
        }
    }

    private static boolean continues(long step) throws InterruptedException {
        Thread.sleep(BETWEEN_CHECKS);
        return STEPS.get() == step;
    }

    /// A debugger can make a test far slower, or pause it while other threads run.
    private static boolean isDebugged() {
        return ManagementFactory.getRuntimeMXBean().getInputArguments().stream().anyMatch(option -> option.contains("jdwp"));
    }

    private static Duration cpuTime() {
        return ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO);
    }

    private static Map<Thread, Long> cpuTimeByThread() {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        return Thread.getAllStackTraces().keySet().stream()
                .collect(Collectors.toMap(Function.identity(), thread -> threads.getThreadCpuTime(thread.threadId())));
    }

    private static Thread busiestSince(Map<Thread, Long> before) {
        return cpuTimeByThread().entrySet().stream()
                .max(Comparator.comparingLong(now -> now.getValue() - before.getOrDefault(now.getKey(), 0L)))
                .orElseThrow().getKey();
    }

    /// JUnit and jqwik abort the run at an `OutOfMemoryError`, without telling their listeners.
    @Override
    public <T> T intercept(Invocation<T> invocation) {
        try {
            return invocation.proceed();
        } catch (OutOfMemoryError full) {
            reserve = null;
            if (BuildSummary.isPrinted() && watched != null) {
                fail(new EndlessLoop(full));
            }
            throw full;
        }
    }

    @Override
    public void close() {
    }

    private static synchronized void fail(EndlessLoop error) {
        CurrentTry.input().ifPresent(error::addSuppressed);
        watched.recorder().accept(error);
    }

    /// Runs no shutdown hook, because one may wait for the looping thread. Surefire then fails the build.
    static void halt() {
        try {
            ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly);
        } finally {
            Runtime.getRuntime().halt(1);
        }
    }
}
