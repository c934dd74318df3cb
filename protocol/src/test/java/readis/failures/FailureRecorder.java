package readis.failures;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.regex.Matcher;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.TestSource;
import org.junit.platform.engine.TestTag;
import org.junit.platform.engine.reporting.ReportEntry;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;
import readis.build.BuildSummary;
import readis.build.Profile;

/// Writes two files for each failed test: a [FailureReport] for the [BuildSummary], and a log with the stack trace and
/// jqwik's own report. It also tells the [Watchdog] which test is running. JUnit finds this listener as a service. Without
/// a summary it does nothing.
public final class FailureRecorder implements TestExecutionListener {

    /// More than one while a test runs other tests, whose failures it expects.
    private static final AtomicInteger RUNNING_PLANS = new AtomicInteger();
    /// At level INFO, jqwik logs each property that has more edge cases than tries. A logger keeps its level only while
    /// it is referenced.
    private static final Logger JQWIK = Logger.getLogger("net.jqwik");
    /// JUnit's names for one case of a test factory, and of a parameterized test.
    private static final Set<String> CASE_TYPES = Set.of("dynamic-test", "test-template-invocation");

    /// What each running test has published: samples and statistics.
    private final Map<TestIdentifier, String> published = new ConcurrentHashMap<>();
    private TestPlan plan;

    @Override
    public void testPlanExecutionStarted(TestPlan started) {
        plan = started;
        RUNNING_PLANS.incrementAndGet();
        if (BuildSummary.isPrinted()) {
            JQWIK.setLevel(Level.WARNING);
            Mismatch.configureAssertJ();
        }
    }

    @Override
    public void testPlanExecutionFinished(TestPlan finished) {
        RUNNING_PLANS.decrementAndGet();
    }

    @Override
    public void reportingEntryPublished(TestIdentifier test, ReportEntry entry) {
        if (isRecording()) {
            entry.getKeyValuePairs().forEach((key, text) -> published.merge(test, key + "\n" + text + "\n", String::concat));
        }
    }

    @Override
    public void executionStarted(TestIdentifier test) {
        if (isRecording()) {
            watch(test);
        }
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        if (isRecording()) {
            if (result.getStatus() == TestExecutionResult.Status.FAILED) {
                recordFailure(test, result.getThrowable().orElseThrow());
            }
            published.remove(test);
            CurrentTry.forgetInput();
            plan.getParent(test).ifPresent(this::watch);
        }
    }

    private void watch(TestIdentifier test) {
        String outermostClass = sourcesOf(test).filter(ClassSource.class::isInstance).map(ClassSource.class::cast)
                .map(ClassSource::getClassName).reduce("", (_, outer) -> outer);
        Set<String> tags = withParents(test).flatMap(each -> each.getTags().stream()).map(TestTag::getName)
                .collect(Collectors.toSet());
        Watchdog.watch(outermostClass, tags, error -> recordFailure(test, error));
    }

    private void recordFailure(TestIdentifier test, Throwable error) {
        sourcesOf(test).flatMap(source -> report(source, error).stream()).findFirst().ifPresent(report -> {
            write(test, report);
            if (report.endsTheRun()) {
                Watchdog.halt();
            }
        });
    }

    private static boolean isRecording() {
        return BuildSummary.isPrinted() && RUNNING_PLANS.get() == 1;
    }

    /// A dynamic test may have no method of its own; then its factory counts.
    private Stream<TestSource> sourcesOf(TestIdentifier test) {
        return withParents(test).flatMap(each -> each.getSource().stream());
    }

    private Stream<TestIdentifier> withParents(TestIdentifier test) {
        return Stream.concat(Stream.of(test), plan.getParent(test).stream().flatMap(this::withParents));
    }

    private static Optional<FailureReport> report(TestSource source, Throwable error) {
        return switch (source) {
            case MethodSource test -> Optional.of(
                    new FailureReport(test.getJavaClass(), Optional.of(test.getJavaMethod()), error, command()));
            case ClassSource tests -> Optional.of(
                    new FailureReport(tests.getJavaClass(), Optional.empty(), error, command()));
            default -> Optional.empty();
        };
    }

    private static String command() {
        String profile = switch (Profile.current()) {
            case QUICK -> "";
            case CI -> " -Pci";
            case LONG -> " -Plong";
        };
        return "./readis test " + BuildSummary.module() + " '%s' -Dseed=" + System.getProperty("readis.seed") + profile;
    }

    private void write(TestIdentifier test, FailureReport report) {
        String name = fileName(report);
        StringWriter trace = new StringWriter();
        report.error().printStackTrace(new PrintWriter(trace));
        BuildSummary.write(name + ".log", trace + "\n" + published.getOrDefault(test, ""));
        boolean isCase = CASE_TYPES.contains(test.getUniqueIdObject().getLastSegment().getType());
        String endOfTitle = isCase ? ", case " + test.getDisplayName() + "\n" : "\n";
        BuildSummary.write(name + ".txt", report.text().replaceFirst("\n", Matcher.quoteReplacement(endOfTitle))
                + "The full report:\n    target/failures/" + name + ".log\n");
    }

    /// Further failures of one method are numbered, also those in another JVM.
    private static String fileName(FailureReport report) {
        String name = report.type().getName() + report.method().map(test -> "." + test.getName()).orElse("");
        String free = name;
        for (int number = 2; !BuildSummary.reserve(free + ".log"); number++) {
            free = name + "-" + number;
        }
        return free;
    }
}
