package readis.seed;

import java.io.OutputStream;
import java.io.PrintStream;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;
import readis.build.BuildSummary;

/// Seeds each test's random sequence, and prints the [Seed] at the end of the run. JUnit finds this listener as a service.
public final class SeedListener implements TestExecutionListener {

    private final PrintStream out;

    /// Prints nothing if the build has a summary, which gives the seed with each failure.
    public SeedListener() {
        this(BuildSummary.isPrinted() ? new PrintStream(OutputStream.nullOutputStream()) : System.out);
    }

    SeedListener(PrintStream out) {
        this.out = out;
    }

    @Override
    public void executionStarted(TestIdentifier test) {
        Seed.begin(test.getUniqueId());
    }

    /// jqwik creates the object of the next test, with its fields, before that test starts. The fields draw from the
    /// sequence of the class, so it begins again here: otherwise they would depend on the test before.
    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        test.getParentId().ifPresent(Seed::begin);
    }

    @Override
    public void testPlanExecutionFinished(TestPlan plan) {
        Seed.given().ifPresent(seed -> out.println("Random inputs came from seed " + seed + ". Again: -Dseed=" + seed));
    }
}
