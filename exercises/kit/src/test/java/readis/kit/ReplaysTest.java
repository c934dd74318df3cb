package readis.kit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import readis.build.Processes;
import readis.simulation.Script;
import readis.simulation.Simulation;

/// The simulator on the starters of the Repair exercises, which contain their bugs.
@Tag("ci")
class ReplaysTest {

    /// The AFTER.md of 16a explains the difference.
    private static final String STRICTER_THAN_REDIS = "2-slotless.txt";

    private final Course course = Course.here();
    @TempDir
    private Path folder;

    /// An exercise that brings its own simulator has scripts in another language.
    @Test
    @Tag("slow")
    void everyScriptButOnePassesOnTheReference() {
        assertThat(course.exercises()).filteredOn(exercise -> exercise.program("simulator").isEmpty())
                .flatMap(exercise -> Sources.below(exercise.folder().resolve(Replays.SCRIPTS), ".txt"))
                .isNotEmpty().allSatisfy(script ->
                        assertThat(Simulation.check(Script.parse(Sources.read(script))).check()).as("%s", script)
                                .isEqualTo(script.endsWith(STRICTER_THAN_REDIS) ? Optional.of("expect") : Optional.empty()));
    }

    @Test
    void aFailedTaskLinksARunOfTheStudentsClasses() throws IOException {
        Exercise exercise = course.exercise("09b").only(2);
        new Grading(course, exercise, Optional.empty(), 1).grade(exercise.folder().resolve("src"), folder);
        Path page = folder.resolve("replay-2.html");
        assertThat(folder.resolve("card.txt")).content().contains("Replay: " + page.toUri());
        assertThat(Sources.read(page).contains("\"kind\":\"VIOLATION\"")).as("the page shows a violation").isTrue();
        Grading.clear(folder);
        assertThat(page).doesNotExist();
    }

    /// The task's script migrates no slot, so it cannot show this mistake.
    @Test
    @Tag("slow")
    void aRunThatShowsNoFailureIsNotLinked(@TempDir Path upload) throws IOException {
        Exercise exercise = course.exercise("09a");
        Mutant mutant = course.mutants(exercise).stream().filter(any -> any.name().equals("moved-instead-of-ask"))
                .findFirst().orElseThrow();
        Starter.wrongSolution(course, exercise, mutant).forEach((file, text) -> Sources.write(upload.resolve(file), text));
        new Grading(course, exercise.only(2), Optional.empty(), 1).grade(upload, folder);
        assertThat(folder.resolve("card.txt")).content().contains("ASK").doesNotContain("Replay:");
        assertThat(Replays.in(folder)).isEmpty();
    }

    @Test
    void simulateRunsTheStudentsClasses() throws IOException, InterruptedException {
        assertThat(simulate("09b", 1)).contains("voted twice");
        assertThat(simulate("99z", 2)).contains("there is no exercise '99z'");
        assertThat(simulate("08c", 2)).contains("08c has no classes");
    }

    private String simulate(String id, int status) throws IOException, InterruptedException {
        Path script = course.exercise("09b").folder().resolve("replays/task-2.txt");
        Path output = folder.resolve("output.txt");
        ProcessBuilder java = new StudentClasses(folder)
                .java(List.of(Simulate.class.getName(), script.toString(), "--exercise", id, "--seed", "1", "--no-shrink"))
                .redirectErrorStream(true).redirectOutput(output.toFile());
        assertThat(Processes.run(java).status()).as(() -> Sources.read(output)).isEqualTo(status);
        return Sources.read(output);
    }
}
