package readis.server.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import readis.seed.Seed;
import readis.server.check.Parts.Part;

/// A part relies only on the parts that it builds on, and on no other part being run or left out.
@Tag("ci")
@Tag("slow")
class PartsTest {

    private final Checker checker = new Checker(InProcessReadis.LAUNCHER, InProcessReadis.LAUNCHER,
            Seed.random().nextLong(), Duration.ofSeconds(30));
    /// Each selection of steps once, with a name.
    private final Map<List<Step.Indexed>, String> runs = new LinkedHashMap<>();

    @TestFactory
    List<DynamicTest> eachPartPassesWithOnlyThePartsThatItBuildsOn() {
        for (Stage stage : Catalog.stages()) {
            Parts parts = Parts.of(ModelSequences.fixedSteps(stage.steps()));
            for (Part part : parts.all()) {
                Resumption alone = new Resumption(parts);
                parts.prerequisitesOf(part).forEach(alone::add);
                alone.add(part);
                runs.put(alone.steps(), stage.id() + ", part " + part.number());
            }
        }
        return allPass();
    }

    /// Otherwise part marks would charge a program for what a failed part has left undone. The deferred tasks are left
    /// out: they are long, and each of their parts has its own keys.
    @TestFactory
    List<DynamicTest> theRestOfAStagePassesAfterAnyOneOrTwoFailedParts() {
        for (Stage stage : Catalog.stages().stream().filter(one -> Selection.isChosenWithTrack(one.id())).toList()) {
            List<Part> all = Parts.of(ModelSequences.fixedSteps(stage.steps())).all();
            for (Part last : all) {
                addRunAfter(stage, List.of(last));
                all.subList(0, last.number() - 1).forEach(first -> addRunAfter(stage, List.of(first, last)));
            }
        }
        return allPass();
    }

    private void addRunAfter(Stage stage, List<Part> failed) {
        PartResults results = new PartResults(Parts.of(stage.steps()));
        for (Part part : failed) {
            if (results.isDecided(part.heading())) {
                return;
            }
            results.passBefore(part.heading(), _ -> false);
            results.fail(part.heading());
            results.blockDependents();
        }
        if (!results.remainingSteps().isEmpty()) {
            runs.putIfAbsent(results.remainingSteps(), stage.id() + " after " + failed.stream().map(Part::number).toList());
        }
    }

    /// Performs several runs at a time, because they mostly wait.
    private List<DynamicTest> allPass() {
        List<DynamicTest> tests = new ArrayList<>();
        try (ExecutorService pool = Executors.newFixedThreadPool(6)) {
            runs.forEach((steps, name) -> {
                Future<Optional<Failure>> failure =
                        pool.submit(() -> checker.run(steps, new Transcript(), new Random(checker.seed()), _ -> { }));
                tests.add(DynamicTest.dynamicTest(name, () -> assertThat(
                        failure.get().map(found -> found.transcript().text() + "\n" + found.explanation())).isEmpty()));
            });
        }
        return tests;
    }
}
