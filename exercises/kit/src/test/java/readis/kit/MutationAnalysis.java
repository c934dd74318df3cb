package readis.kit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import readis.build.Processes;

/// Runs PIT on the methods that students write, against the graded tests, and prints the surviving mutants. It runs only
/// when it is named; the kit's README has the command.
class MutationAnalysis {

    /// A timeout counts as a kill, so it must not fire merely because the machine is busy.
    private static final List<String> OPTIONS = List.of("--timeoutConst", "6000", "--outputFormats", "CSV,HTML", "--jvmArgs",
            "-Dreadis.seed=1,-Djqwik.database=,-Djqwik.shrinking.default=OFF,-Xmx512m,"
                    + "-XX:+UseSerialGC,-XX:TieredStopAtLevel=1");

    private final Course course = Course.here();

    /// In a Prove exercise the student writes only tests, so there is nothing to mutate.
    @TestFactory
    Stream<DynamicTest> exercises() {
        String wanted = System.getProperty("exercise", "");
        return course.exercises().stream().filter(exercise -> exercise.kind() != Exercise.Kind.PROVE)
                .filter(exercise -> wanted.isEmpty() || wanted.contains(exercise.id()))
                .map(exercise -> DynamicTest.dynamicTest(exercise.id(), () -> analyze(exercise)));
    }

    private void analyze(Exercise exercise) throws IOException, InterruptedException {
        Path work = exercise.folder().resolve("target/pit");
        Sources.delete(work);
        Starter.solution(course, exercise).forEach((name, text) -> Sources.write(work.resolve(name), text));
        Submission solution = Submission.testsOf(exercise, work).with(exercise, work);
        Path classes = work.resolve("classes");
        Path tests = work.resolve("test-classes");
        List<Path> classPath = Stream.concat(Stream.of(classes, tests), ClassPath.current().all().stream()).toList();
        assertThat(Compilation.compile(List.copyOf(solution.sources()), ClassPath.current().all(), classes)).isEmpty();
        assertThat(Compilation.compile(List.copyOf(solution.tests()), classPath, tests)).isEmpty();

        List<String> methods = Starter.solvedMethods(course, exercise);
        List<String> command = new ArrayList<>(List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-cp", ClassPath.joined(classPath),
                "org.pitest.mutationtest.commandline.MutationCoverageReport", "--reportDir", "report",
                "--sourceDirs", Sources.MAIN, "--mutableCodePaths", classes.toString(),
                "--targetClasses", exercise.stub().stream().map(type -> type + "," + type + "$*")
                        .collect(Collectors.joining(",")),
                "--excludedMethods", otherMethods(classes, methods), "--targetTests", gradedTests(exercise)));
        command.addAll(OPTIONS);
        int status = Processes.run(Duration.ofDays(1), new ProcessBuilder(command).directory(work.toFile())
                .redirectErrorStream(true).redirectOutput(work.resolve("pit.log").toFile())).status();
        assertThat(status).as("PIT's exit status; see %s", work.resolve("pit.log")).isZero();
        printSurvivors(exercise, work, methods);
    }

    /// PIT can only exclude methods, and only by name.
    private static String otherMethods(Path classes, List<String> methods) throws IOException {
        Set<String> names = new TreeSet<>();
        for (Path file : Sources.below(classes, ".class")) {
            ClassFile.of().parse(file).methods().forEach(method -> names.add(method.methodName().stringValue()));
        }
        names.removeIf(name -> methods.stream().anyMatch(method -> method.endsWith("." + enclosingMethod(name))));
        return String.join(",", names);
    }

    private static String enclosingMethod(String name) {
        return name.replaceFirst("lambda\\$(\\w+)\\$\\d+", "$1");
    }

    /// A [Trial] runs in another process, which PIT's mutations do not reach.
    private static String gradedTests(Exercise exercise) {
        return Submission.testsOf(exercise, exercise.results()).tests().stream()
                .map(file -> StudentFile.parse(file.toString(), Sources.read(file)))
                .filter(test -> test.identifiers().contains("Task") && !test.identifiers().contains("Trial"))
                .map(StudentFile::primaryType).collect(Collectors.joining(","));
    }

    private record Mutation(String type, String mutator, String method, int line, boolean survived) {

        static Mutation parse(String row) {
            String[] cells = row.split(",", -1);
            String method = StudentFile.simpleName(cells[1]).replace('$', '.') + "." + enclosingMethod(cells[3]);
            return new Mutation(cells[1].replaceFirst("\\$.*", ""), StudentFile.simpleName(cells[2]), method,
                    Integer.parseInt(cells[4]), cells[5].equals("SURVIVED") || cells[5].equals("NO_COVERAGE"));
        }
    }

    private void printSurvivors(Exercise exercise, Path work, List<String> methods) throws IOException {
        List<Mutation> all = Files.readAllLines(work.resolve("report/mutations.csv")).stream().map(Mutation::parse)
                .filter(mutation -> methods.contains(mutation.method())).toList();
        List<Mutation> survivors = all.stream().filter(Mutation::survived).toList();
        System.out.printf("%s: %s of %s mutants killed%n", exercise.id(), all.size() - survivors.size(), all.size());
        for (Mutation mutation : survivors) {
            String line = course.sources(exercise).of(mutation.type()).lines().toList().get(mutation.line() - 1);
            System.out.printf("  %s:%s %s: %s%n", mutation.method(), mutation.line(), mutation.mutator(), line.strip());
        }
    }
}
