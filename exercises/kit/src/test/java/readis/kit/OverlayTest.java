package readis.kit;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import readis.kit.Exercise.ExerciseTask;

/// `--class` grades the public tasks without the overlay, so an overlay must hide every task whose score it can change.
class OverlayTest {

    @TempDir
    private Path root;
    @TempDir
    private Path overlay;
    private ToyCourse toy;

    @BeforeEach
    void giveEachTaskATest() {
        toy = ToyCourse.in(root);
        toy.write("src/test/java/toy/CounterTest.java", "@Task(1) class CounterTest { }");
        toy.write("src/test/java/toy/TwoTest.java", "@Task(2) class TwoTest { int two = Inputs.TWO; }");
        toy.write("src/test/java/toy/ThreeTest.java", "@Task(3) class ThreeTest { static class Cases { } }");
        toy.write("src/test/java/toy/Inputs.java", "class Inputs { static final int TWO = 2; }");
    }

    @Test
    void aNewTestHidesOnlyItsOwnTask() {
        assertThat(hiddenBy("test", "HiddenTest", "@Task(1) class HiddenTest { int two = Inputs.TWO; }")).containsExactly(1);
    }

    @Test
    void aSubclassHidesTheTaskThatItInherits() {
        assertThat(hiddenBy("test", "HiddenTest", "class HiddenTest extends TwoTest { }")).containsExactly(2);
    }

    @Test
    void aReplacementAlsoHidesTheTaskThatItTakesATestFrom() {
        assertThat(hiddenBy("test", "TwoTest", "@Task(3) class TwoTest { }")).containsExactly(2, 3);
    }

    @Test
    void aReplacementHidesTheTasksOfTheTestsThatUseIt() {
        toy.write("src/test/java/toy/CounterTest.java", "@Task(1) class CounterTest { ThreeTest.Cases cases; }");
        assertThat(hiddenBy("test", "ThreeTest", "@Task(3) class ThreeTest { }")).containsExactly(1, 3);
    }

    @Test
    void aReplacedHarnessHidesEveryTask() {
        assertThat(hiddenBy("test", "Inputs", "class Inputs { }")).containsExactly(1, 2, 3);
    }

    @Test
    void mainCodeHidesEveryTask() {
        assertThat(hiddenBy("main", "Two", "class Two { }")).containsExactly(1, 2, 3);
    }

    private List<Integer> hiddenBy(String sourceSet, String name, String source) {
        Sources.write(overlay.resolve("src/%s/java/toy/%s.java".formatted(sourceSet, name)), source);
        return new Overlay(toy.exercise(), overlay).manifest().tasks().stream().filter(ExerciseTask::hidden)
                .map(ExerciseTask::number).toList();
    }
}
