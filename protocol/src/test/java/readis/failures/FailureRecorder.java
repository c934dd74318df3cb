package readis.failures;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.regex.Matcher;
import java.util.stream.Stream;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.TestSource;
import org.junit.platform.engine.reporting.ReportEntry;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;
import readis.build.BuildSummary;
import readis.build.Profile;

/// Writes two files for each failed test: a [FailureReport] for the [BuildSummary], and a log with the stack trace and
/// jqwik's own report. JUnit finds this listener as a service. Without a summary it does nothing.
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
    private final Map<String, Integer> failuresByMethod = new ConcurrentHashMap<>();
    private TestPlan plan;

    @Override
    public void testPlanExecutionStarted(TestPlan started) {
        plan = started;
        RUNNING_PLANS.incrementAndGet();
        if (BuildSummary.isPrinted()) {
            JQWIK.setLevel(Level.WARNING);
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
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        String entries = Objects.requireNonNullElse(published.remove(test), "");
        if (result.getStatus() == TestExecutionResult.Status.FAILED && isRecording()) {
            Throwable error = result.getThrowable().orElseThrow();
            sourcesOf(test).flatMap(source -> report(source, error).stream()).findFirst()
                    .ifPresent(report -> write(test, report, entries));
        }
    }

    private static boolean isRecording() {
        return BuildSummary.isPrinted() && RUNNING_PLANS.get() == 1;
    }

    /// A dynamic test may have no method of its own; then its factory counts.
    private Stream<TestSource> sourcesOf(TestIdentifier test) {
        return Stream.concat(test.getSource().stream(), plan.getParent(test).stream().flatMap(this::sourcesOf));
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

    private void write(TestIdentifier test, FailureReport report, String entries) {
        String name = fileName(report);
        StringWriter trace = new StringWriter();
        report.error().printStackTrace(new PrintWriter(trace));
        BuildSummary.write(name + ".log", trace + "\n" + entries);
        boolean isCase = CASE_TYPES.contains(test.getUniqueIdObject().getLastSegment().getType());
        String endOfTitle = isCase ? ", case " + test.getDisplayName() + "\n" : "\n";
        BuildSummary.write(name + ".txt", report.text().replaceFirst("\n", Matcher.quoteReplacement(endOfTitle))
                + "The full report:\n    target/failures/" + name + ".log\n");
    }

    /// Further failures of one method are numbered.
    private String fileName(FailureReport report) {
        String name = report.type().getName() + report.method().map(test -> "." + test.getName()).orElse("");
        int number = failuresByMethod.merge(name, 1, Integer::sum);
        return number == 1 ? name : name + "-" + number;
    }
}
