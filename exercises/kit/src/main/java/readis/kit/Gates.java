package readis.kit;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import readis.kit.Exercise.ExerciseTask;
import readis.kit.Order.Thoroughness;
import readis.kit.ScoreCard.TaskResult;

/// What every exercise must pass before a student sees it. Each method gives the complaints, none when all is well.
final class Gates implements AutoCloseable {

    /// A whole grading must be over in this time, of one processor that has nothing else to do.
    static final long MOST_SECONDS = 60;

    /// How many inputs properties try here, when it is not the default; 0 for all.
    static final String TRIES = "gates.tries";

    static final int FEW_TRIES = 100;

    private static final String STARTER = "the starter";

    private final Course course;
    private final Exercise exercise;
    private final Path work;
    private final Grader grader;

    Gates(Course course, Exercise exercise) {
        this.course = course;
        this.exercise = exercise;
        this.work = exercise.folder().resolve("target/gates");
        this.grader = new Grader(ClassPath.current(), work);
    }

    /// What the starter has though nothing is done yet: points, or no chance to run.
    List<String> starter() {
        return wrongPoints(STARTER, variant("starter", Starter.files(course, exercise)), allTasks());
    }

    /// What the right solution lacks, or that it takes too long.
    List<String> solution() {
        long before = grader.cpuSeconds();
        List<String> complaints = new ArrayList<>(
                wrongPoints("the reference solution", variant("solution", Starter.solution(course, exercise)), Set.of()));
        long seconds = grader.cpuSeconds() - before;
        if (seconds >= MOST_SECONDS) {
            complaints.add("grading takes %s s; the limit is %s s".formatted(seconds, MOST_SECONDS));
        }
        return complaints;
    }

    /// The wrong solutions.
    List<Mutant> mutants() {
        return course.mutants(exercise).stream().filter(Mutant::isSolution).toList();
    }

    /// Tasks that `mutant` should lose and does not, or loses and should not.
    List<String> mutant(Mutant mutant) {
        Map<String, String> files = Starter.wrongSolution(course, exercise, mutant);
        return wrongPoints("mutant " + mutant.name(), variant(mutant.name(), files), mutant.loses());
    }

    /// Tasks that no mutant loses: perhaps they ask for nothing.
    List<String> toothless() {
        Set<Integer> lost = mutants().stream().flatMap(mutant -> mutant.loses().stream()).collect(Collectors.toSet());
        return exercise.tasks().stream().filter(task -> !lost.contains(task.number()))
                .map(task -> "no mutant loses task " + task.number()).toList();
    }

    private Submission variant(String name, Map<String, String> files) {
        Path folder = work.resolve(name);
        Sources.delete(folder);
        files.forEach((file, text) -> Sources.write(folder.resolve(file), text));
        return Submission.testsOf(exercise, folder).with(exercise, folder);
    }

    /// What comes as a surprise with few tries is looked at once more with all: chance is no complaint.
    private List<String> wrongPoints(String who, Submission submission, Set<Integer> losses) {
        int few = Integer.getInteger(TRIES, FEW_TRIES);
        List<String> complaints = wrongPoints(who, grader.grade(submission, new Thoroughness(few, false)), losses);
        if (complaints.isEmpty() || few == 0) {
            return complaints;
        }
        System.out.printf("%s: retrying with all tries, because with %s tries %s%n", exercise.id(), few,
                complaints.getFirst().lines().findFirst().orElseThrow().replaceFirst(":$", ""));
        return wrongPoints(who, grader.grade(submission, new Thoroughness(0, false)), losses);
    }

    private List<String> wrongPoints(String who, ScoreCard card, Set<Integer> losses) {
        List<String> complaints = new ArrayList<>();
        if (losses.equals(allTasks()) && !who.equals(STARTER) && !card.errors().isEmpty()
                && card.errors().stream().allMatch(error -> error.message().contains(Harnesses.REFUSAL))) {
            return complaints;
        }
        card.errors().forEach(error -> complaints.add(who + " does not compile: " + error.text(work.toString())));
        if (!card.errors().isEmpty()) {
            return complaints;
        }
        for (TaskResult result : card.tasks()) {
            boolean shouldPass = !losses.contains(result.task().number());
            if (result.isPassed() != shouldPass || result.outcomes().isEmpty() && result.trouble().isEmpty()) {
                complaints.add("%s %s task %s:\n%s".formatted(who, shouldPass ? "loses" : "does not lose",
                        result.task().number(), new CardText(card, new LawTexts(course.root())).explanation(result, 20)));
            }
        }
        return complaints;
    }

    private Set<Integer> allTasks() {
        return exercise.tasks().stream().map(ExerciseTask::number).collect(Collectors.toCollection(TreeSet::new));
    }

    @Override
    public void close() {
        grader.close();
    }
}
