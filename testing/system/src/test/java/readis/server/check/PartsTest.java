package readis.server.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import readis.seed.Seed;

/// A report shows all that its part relies on: a correct server passes those steps without the rest of the stage.
class PartsTest {

    private final Checker checker = new Checker(InProcessReadis.LAUNCHER, InProcessReadis.LAUNCHER,
            Seed.random().nextLong(), Duration.ofSeconds(30));

    /// Runs several parts at a time, because they mostly wait.
    @TestFactory
    @Tag("ci")
    @Tag("slow")
    List<DynamicTest> eachPartPassesWithOnlyTheStepsThatItsReportShows() {
        List<DynamicTest> tests = new ArrayList<>();
        try (ExecutorService pool = Executors.newFixedThreadPool(4)) {
            for (Stage stage : Catalog.stages()) {
                Parts parts = Parts.of(ModelSequences.fixedSteps(stage.steps()));
                for (Parts.Part part : parts.all()) {
                    Future<Optional<FailureReport>> failure = pool.submit(() -> checker.check(alone(stage, parts, part)));
                    tests.add(DynamicTest.dynamicTest(stage.id() + ", part " + part.number(),
                            () -> assertThat(failure.get().map(FailureReport::transcript)).isEmpty()));
                }
            }
        }
        return tests;
    }

    /// Leaves out the headings, which are no longer consecutive, and kills the program before each later start.
    private static Stage alone(Stage stage, Parts parts, Parts.Part part) {
        List<String> lines = new ArrayList<>();
        boolean hasStarted = false;
        for (int index : parts.stepsNeededBy(part)) {
            Step step = index == Transcript.BEFORE_FIRST_STEP ? new Step("-- start with --port {port} --", List.of())
                    : parts.steps().get(index);
            if (step.isHeading() || (step.killsProgram() && !hasStarted)) {
                continue;
            }
            if (step.startsProgram() && hasStarted) {
                lines.add(Step.KILL);
            }
            hasStarted |= step.startsProgram();
            lines.add(step.line());
            lines.addAll(step.body());
        }
        return new Stage(stage.id(), stage.title(), stage.track(), "```transcript\n" + String.join("\n", lines) + "\n```",
                List.of());
    }
}
