package readis.kit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import readis.build.Processes;

/// Checks that a handout, unpacked outside the repository, behaves like the repository. `.ci/run handout` runs it.
/// Arguments select exercises; the default is all.
///
/// It is a program that calls `./readis`, not a JUnit test, because a handout is made of the grader's class path, and
/// under Surefire that has libraries which students do not get.
final class HandoutCheck {

    private static final int JOBS = 2;
    /// Of an exercise whose tasks may take this long, only one task is graded.
    private static final int SLOW_SECONDS = 60;
    /// Maven's progress, the seed, a test's own retry, the statistics that a property collects, and jqwik's two lines about
    /// a property that has more edge cases than tries.
    private static final Pattern EXPECTED = Pattern.compile("|\\[INFO].*|Random inputs came from seed .*|retrying: .*"
            + "|timestamp = .* = |.* \\(\\s*\\d+\\) : +[\\d.]+ %"
            + "|.* logEdgeCasesOutnumberTriesIfApplicable|.*: Edge case generation exceeds number of tries.*");
    private static final Pattern FENCE = Pattern.compile("(?ms)^```\\w+\n(.*?)^```$");
    private static final Pattern PORT = Pattern.compile("(?<=127\\.0\\.0\\.1:)\\d+");
    private static final Pattern INPUT = Pattern.compile("(?<=the input was )-?\\d+");

    private static final String REACTOR = """
            <project xmlns="http://maven.apache.org/POM/4.0.0">
              <modelVersion>4.0.0</modelVersion>
              <groupId>readis</groupId>
              <artifactId>handout</artifactId>
              <version>1</version>
              <packaging>pom</packaging>
              <modules>%s</modules>
            </project>
            """;

    /// A graded test that reports its first input.
    private static final String PROBE = """
            package probe;

            import net.jqwik.api.*;

            @readis.kit.Task(1)
            class InputProperties {
                @Property(shrinking = ShrinkingMode.OFF, edgeCases = EdgeCasesMode.NONE)
                void fails(@ForAll java.util.Random random) {
                    throw new AssertionError("the input was " + random.nextLong());
                }
            }
            """;

    private final Course course = Course.here();
    private final Path work;
    private final Path handout;

    private record Run(int status, String output) {

        String successful() {
            if (status != 0) {
                throw new KitException("exit status %s:\n%s".formatted(status, output));
            }
            return output;
        }
    }

    private HandoutCheck(Path work) {
        this.work = work;
        this.handout = work.resolve("CS 440");
    }

    public static void main(String[] ids) throws IOException, InterruptedException, ExecutionException {
        Path work = Files.createTempDirectory("readis-handout").toRealPath();
        boolean passed;
        try {
            passed = new HandoutCheck(work).passes(List.of(ids));
        } finally {
            Sources.delete(work);
        }
        System.exit(passed ? 0 : 1);
    }

    private boolean passes(List<String> ids) throws IOException, InterruptedException, ExecutionException {
        List<Exercise> exercises = ids.isEmpty() ? course.exercises() : ids.stream().map(course::exercise).toList();
        unpack();
        boolean passed = reportWithRetry("the solutions pass quietly under Maven", () -> solutions(exercises));
        // The last exercises take longest.
        List<Callable<Boolean>> cards = exercises.reversed().stream().<Callable<Boolean>>map(exercise ->
                () -> reportWithRetry(exercise.id() + " has the repository's card", () -> cards(exercise))).toList();
        try (ExecutorService workers = Executors.newFixedThreadPool(JOBS)) {
            for (Future<Boolean> same : workers.invokeAll(cards)) {
                passed &= same.get();
            }
        }
        passed &= report("the manual's sample tests show a compiler's error", this::sampleTests);
        return report("the seed determines the inputs", () -> seeds(course.exercises().getFirst())) && passed;
    }

    /// A fault of the handout repeats, because all inputs are seeded. A warning about a download does not, nor does a time
    /// limit that a busy machine reached.
    private static boolean reportWithRetry(String claim, Runnable check) {
        if (report(claim, check)) {
            return true;
        }
        System.out.printf("retry   %s: a download or a busy machine may have caused the failure above%n", claim);
        return report(claim + ", at the second try", check);
    }

    /// @param check throws a [KitException] if the claim is false
    private static boolean report(String claim, Runnable check) {
        long start = System.nanoTime();
        try {
            check.run();
            System.out.printf("ok      %s (%s s)%n", claim, Duration.ofNanos(System.nanoTime() - start).toSeconds());
            return true;
        } catch (KitException failure) {
            System.out.printf("FAILED  %s%n%s", claim, failure.getMessage().indent(8));
            return false;
        }
    }

    private void unpack() throws IOException {
        String zip = work.resolve("handout.zip").toString();
        grade(course.root(), List.of("--all", "--handout", zip));
        run(Files.createDirectory(handout), List.of(System.getProperty("java.home") + "/bin/jar", "xf", zip)).successful();
    }

    /// One build tests all exercises, each with its own pom, and with as few tries as the gates use.
    private void solutions(List<Exercise> exercises) {
        exercises.forEach(exercise -> Starter.solution(course, exercise)
                .forEach((name, text) -> Sources.write(folder(exercise).resolve(name), text)));
        Sources.write(work.resolve("pom.xml"), REACTOR.formatted(exercises.stream()
                .map(exercise -> "<module>" + work.relativize(folder(exercise)) + "</module>")
                .collect(Collectors.joining())));
        Run build = maven(work, "--fail-at-end", "--threads=" + JOBS, "-D" + FewTries.TRIES + "=" + Gates.FEW_TRIES);
        List<String> unexpected = build.output().lines().filter(EXPECTED.asMatchPredicate().negate()).toList();
        if (build.status() != 0 || !unexpected.isEmpty()) {
            throw new KitException(String.join("\n", unexpected));
        }
    }

    /// Both graders get the same files, and the same folder for the replays that a card links.
    private void cards(Exercise exercise) {
        Mutant mutant = course.mutants(exercise).stream().filter(any -> !any.loses().isEmpty()).min(Comparator
                .comparing((Mutant any) -> any.loses().size()).thenComparing(HandoutCheck::firstLoss)).orElseThrow();
        Starter.wrongSolution(course, exercise, mutant)
                .forEach((name, text) -> Sources.write(folder(exercise).resolve(name), text));
        List<String> options = new ArrayList<>(
                List.of(exercise.id(), "--seed", "7", "--results", work.resolve(exercise.id()).toString()));
        if (exercise.tasks().stream().allMatch(task -> task.seconds() >= SLOW_SECONDS)) {
            options.addAll(List.of("--task", String.valueOf(firstLoss(mutant))));
        }
        String students = card(handout, options);
        options.addAll(List.of("--submission", folder(exercise).resolve("src").toString()));
        String instructors = card(course.root(), options);
        if (!students.equals(instructors) || !students.contains(" Task " + firstLoss(mutant) + ": ")) {
            throw new KitException("%s must lose task %s alike.\nIn the handout:\n%s\nIn the repository:\n%s".formatted(
                    mutant.name(), firstLoss(mutant), students, instructors));
        }
    }

    /// A failure may quote the port that the system chose for a server.
    private static String card(Path root, List<String> options) {
        return PORT.matcher(grade(root, options)).replaceAll("PORT");
    }

    private static int firstLoss(Mutant mutant) {
        return mutant.loses().stream().min(Comparator.naturalOrder()).orElseThrow();
    }

    /// Runs the command under "Set a task of your own" as typed, on work that lacks the task's method.
    private void sampleTests() {
        String manual = Sources.read(course.root().resolve("docs/course/grading.md"));
        List<String> fences = FENCE.matcher(manual.substring(manual.indexOf("## Set a task of your own"))).results()
                .map(fence -> fence.group(1)).toList();
        Sources.write(handout.resolve("samples/09a/exercise.properties"), fences.get(0));
        Sources.write(handout.resolve("samples/09a/src/test/java/readis/cluster/SameSlotTest.java"), fences.get(1));
        String card = run(folder(course.exercise("09a")), List.of(("sh " + fences.getLast().strip()).split(" ", -1)))
                .output();
        if (!card.contains("cannot find symbol") || !card.contains("method same(")) {
            throw new KitException("the card lacks the compiler's error:\n" + card);
        }
    }

    private void seeds(Exercise exercise) {
        Starter.solution(course, exercise).forEach((name, text) -> Sources.write(folder(exercise).resolve(name), text));
        Sources.write(folder(exercise).resolve(Sources.TEST).resolve("probe/InputProperties.java"), PROBE);
        List<String> inputs = Stream.of("7", "7", "8")
                .map(seed -> input(grade(handout, List.of(exercise.id(), "--task", "1", "--seed", seed)))).toList();
        String mavens = input(maven(folder(exercise), "-Dseed=7", "-Dtest=InputProperties").output());
        if (!inputs.get(1).equals(inputs.getFirst()) || inputs.getLast().equals(mavens)
                || !mavens.equals(inputs.getFirst())) {
            throw new KitException("--seed 7, 7 and 8 gave %s, and -Dseed=7 gave %s".formatted(inputs, mavens));
        }
    }

    private static String input(String output) {
        return INPUT.matcher(output).results().map(MatchResult::group).findFirst()
                .orElseThrow(() -> new KitException("the property did not run:\n" + output));
    }

    private Path folder(Exercise exercise) {
        return handout.resolve(course.root().relativize(exercise.folder()));
    }

    private static String grade(Path root, List<String> options) {
        return run(root, Stream.concat(Stream.of("sh", "readis", "grade"), options.stream()).toList()).successful();
    }

    private static Run maven(Path folder, String... options) {
        return run(folder, Stream.concat(Stream.of("mvn", "--batch-mode", "test"), Stream.of(options)).toList());
    }

    private static Run run(Path folder, List<String> command) {
        ProcessBuilder builder = StudentClasses.isolated(command).directory(folder.toFile()).redirectErrorStream(true);
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        builder.environment().remove("GITHUB_STEP_SUMMARY");
        // As in the launcher: the JVM would warn about Maven's own libraries.
        builder.environment().merge("MAVEN_OPTS",
                "-XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow",
                (users, ours) -> ours + " " + users);
        try {
            Processes.Exit exit = Processes.run(Duration.ofHours(2), builder);
            // Debian's Maven resets the terminal's colours even in batch mode.
            return new Run(exit.status(), exit.output().replace("\u001B[0m", ""));
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
