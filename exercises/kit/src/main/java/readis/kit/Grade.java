package readis.kit;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import readis.kit.ScoreCard.TaskResult;

/// The program behind `./readis grade` and `exercises/grade`.
@CommandLine.Command(name = "grade", mixinStandardHelpOptions = true, sortOptions = false,
        description = "Grade an exercise and print its score card. Exits with 1 if the score is below --min.")
public final class Grade implements Callable<Integer> {

    private static final int MOST_LINES = 60;

    @Parameters(arity = "0..1", paramLabel = "EXERCISE",
            description = "exercise ID, such as 02a; optional inside the exercise's folder")
    private String name = "";

    @Option(names = "--all", description = "grade all exercises and print one table")
    private boolean all;

    @Option(names = "--explain", paramLabel = "TASK", description = "show every failure of this task")
    private int explained;

    @Option(names = "--min", paramLabel = "POINTS", description = "minimum passing score")
    private int enough;

    @Option(names = "--overlay", paramLabel = "DIR", description = "a folder of additional or replacement tests")
    private Path overlay;

    @Option(names = "--submission", paramLabel = "DIR",
            description = "grade the Java files in this folder instead of the exercise's own")
    private Path handedIn;

    @Option(names = "--handout", paramLabel = "ZIP",
            description = "package one or all exercises for students: starters, tests and the server's jars")
    private Path handout;

    @Option(names = "--gradescope", paramLabel = "ZIP", description = "package an autograder for Gradescope")
    private Path autograder;

    @Option(names = "--serve", arity = "0..1", fallbackValue = "6379", paramLabel = "PORT",
            description = "start the server with the student's classes in it, on this port (default: ${FALLBACK-VALUE})")
    private int port;

    @Option(names = "--starter", description = "regenerate the starter, overwriting your work on the exercise")
    private boolean starter;

    @Option(names = "--check", description = "validate the starter, solution and mutants (for exercise authors)")
    private boolean check;

    private final Course course = Course.here();
    private final LawTexts laws = new LawTexts(course.root());
    private final PrintStream out = new PrintStream(System.out, true, StandardCharsets.UTF_8);

    /// Grades what `arguments` name.
    public static void main(String[] arguments) {
        Locale.setDefault(Locale.ROOT);
        CommandLine line = new CommandLine(new Grade());
        line.setExecutionExceptionHandler((failure, _, _) -> {
            if (!(failure instanceof KitException)) {
                throw failure;
            }
            System.err.println("grade: " + failure.getMessage());
            return CommandLine.ExitCode.USAGE;
        });
        System.exit(line.execute(arguments));
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (all) {
            return gradeAll();
        }
        if (handout != null) {
            Bundle.handout(course, name.isEmpty() ? course.exercises() : List.of(course.exercise(name)), handout);
            out.println("written: " + handout);
            return 0;
        }
        return call(name.isEmpty() ? course.exerciseIn(Path.of("").toAbsolutePath()) : course.exercise(name));
    }

    private int call(Exercise exercise) throws IOException, InterruptedException {
        if (autograder != null) {
            Bundle.autograder(course, exercise, overlay, autograder);
            out.println("written: " + autograder);
            return 0;
        }
        if (starter) {
            Starter.write(course, exercise);
            out.println("written: " + String.join(", ", Starter.files(course, exercise).keySet()));
            return 0;
        }
        if (check) {
            return checkGates(exercise);
        }
        return port > 0 ? new Serving(exercise, out).run(port) : gradeOne(exercise);
    }

    private int gradeOne(Exercise exercise) {
        ScoreCard card = grade(exercise);
        CardText text = new CardText(card, laws);
        out.print(explained == 0 ? text.text() : everything(card, text));
        return card.score() >= enough ? 0 : 1;
    }

    private ScoreCard grade(Exercise exercise) {
        Submission submission = Submission.of(exercise);
        if (handedIn != null) {
            submission = submission.handedIn(course.sources(exercise), handedIn);
        }
        try (Grader grader = new Grader(ClassPath.current(), exercise.results())) {
            ScoreCard card = grader.grade(new Overlay(exercise, overlay).over(submission));
            CardFiles files = new CardFiles(card, laws);
            files.write(exercise.results());
            if (!all || card.isBegun()) {
                JobSummary.append(files.markdown());
            }
            return card;
        }
    }

    private String everything(ScoreCard card, CardText text) {
        TaskResult result = card.tasks().stream().filter(one -> one.task().number() == explained).findFirst()
                .orElseThrow(() -> new KitException("%s has no task %d".formatted(card.exercise().id(), explained)));
        if (!card.errors().isEmpty()) {
            return text.text();
        }
        StringBuilder page = new StringBuilder(text.explanation(result, MOST_LINES));
        result.failures().stream().skip(1).forEach(failure ->
                page.append('\n').append(CardText.failure(" Also: ", failure, MOST_LINES)));
        return page.toString();
    }

    private int gradeAll() {
        List<ScoreCard> cards = new ArrayList<>();
        for (Exercise exercise : course.exercises()) {
            cards.add(grade(exercise));
            out.println(CourseTable.row(cards.getLast()));
        }
        out.println(CourseTable.sum(cards));
        JobSummary.append(CourseTable.markdown(cards));
        return cards.stream().mapToInt(ScoreCard::score).sum() >= enough ? 0 : 1;
    }

    private int checkGates(Exercise exercise) {
        List<String> complaints = new ArrayList<>(ExerciseForm.complaints(course, exercise));
        try (Gates gates = new Gates(course, exercise)) {
            complaints.addAll(Starter.drift(course, exercise));
            complaints.addAll(gates.starter());
            complaints.addAll(gates.solution());
            complaints.addAll(gates.toothless());
            gates.mutants().forEach(mutant -> complaints.addAll(gates.mutant(mutant)));
        }
        complaints.forEach(out::println);
        out.println(complaints.isEmpty() ? exercise.id() + ": all checks passed" : complaints.size() + " problems");
        return complaints.isEmpty() ? 0 : 1;
    }
}
