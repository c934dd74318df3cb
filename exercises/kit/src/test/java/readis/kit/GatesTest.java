package readis.kit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.DynamicContainer;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/// Every exercise passes its gates. With `-Dexercise=02a,03b` only those are graded; the others get the checks that
/// run no program.
///
/// Two exercises are graded at the same time, each in a process of its own.
@Tag("ci")
class GatesTest {

    private static final ExecutorService WORKERS = Executors.newFixedThreadPool(2);

    private final Course course = Course.here();

    /// What one gate had to say.
    private record Verdict(String gate, List<String> complaints) {
    }

    @TestFactory
    Stream<DynamicContainer> everyExercisePassesItsGates() {
        return grade(this::verdicts);
    }

    /// These take most of the time. The lazy mutants are graded with the starter and the solution.
    @Tag("slow")
    @TestFactory
    Stream<DynamicContainer> theOtherMutantsLoseTheirDeclaredTasks() {
        return grade(exercise -> {
            try (Gates gates = new Gates(course, exercise)) {
                return mutantVerdicts(gates, mutant -> !mutant.isLazy());
            }
        });
    }

    private Stream<DynamicContainer> grade(Function<Exercise, List<Verdict>> gates) {
        String wanted = System.getProperty("exercise", "");
        List<Exercise> graded = wanted.isEmpty() ? course.exercises()
                : Stream.of(wanted.split(",")).map(course::exercise).toList();
        // The last exercises take longest. If they started last, one worker would finish long before the other.
        return graded.reversed().stream()
                .map(exercise -> new Pending(exercise, WORKERS.submit(() -> gates.apply(exercise)))).toList()
                .stream().map(Pending::container);
    }

    /// A change to a chapter or a module can break these without touching the exercise's folder.
    @TestFactory
    Stream<DynamicTest> everyExerciseHasTheFixedFormAndMutantsThatApply() {
        return course.exercises().stream().map(exercise -> DynamicTest.dynamicTest(exercise.heading(), () -> {
            assertThat(ExerciseForm.complaints(course, exercise)).as(exercise.id()).isEmpty();
            assertThat(course.mutants(exercise)).allSatisfy(mutant ->
                    assertThat(mutant.sources(course.sources(exercise))).as(mutant.name()).isNotEmpty());
        }));
    }

    private record Pending(Exercise exercise, Future<List<Verdict>> verdicts) {
        DynamicContainer container() {
            return DynamicContainer.dynamicContainer(exercise.heading(), Stream.of(0).flatMap(_ -> tests()));
        }

        private Stream<DynamicTest> tests() {
            try {
                return verdicts.get().stream().map(verdict -> DynamicTest.dynamicTest(verdict.gate(),
                        () -> assertThat(verdict.complaints()).as(exercise.id() + ": " + verdict.gate()).isEmpty()));
            } catch (Exception failed) {
                return Stream.of(DynamicTest.dynamicTest("gates", () -> {
                    throw failed;
                }));
            }
        }
    }

    private List<Verdict> verdicts(Exercise exercise) {
        List<Verdict> verdicts = new ArrayList<>();
        try (Gates gates = new Gates(course, exercise)) {
            verdicts.add(new Verdict("the starter compiles and has no points", gates.starter()));
            verdicts.add(new Verdict("the reference solution has all points, in time", gates.solution()));
            verdicts.add(new Verdict("each task is lost by some mutant", gates.toothless()));
            verdicts.addAll(mutantVerdicts(gates, Mutant::isLazy));
        }
        return verdicts;
    }

    private static List<Verdict> mutantVerdicts(Gates gates, Predicate<Mutant> selected) {
        return gates.mutants().stream().filter(selected)
                .map(mutant -> new Verdict("mutant " + mutant.name() + " loses " + mutant.loses(), gates.mutant(mutant)))
                .toList();
    }

    @AfterAll
    static void rest() {
        WORKERS.shutdownNow();
    }
}
