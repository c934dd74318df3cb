package readis.kit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import readis.persistence.FileTrees;
import readis.report.OutputFiles;
import readis.simulation.SimulateCommand;

/// `./readis simulate --exercise ID`: the simulator on a student's classes, or on the exercise's answer or one of its
/// mutants. All other arguments are the simulator's.
@CommandLine.Command(name = "readis simulate")
public final class Simulate implements Callable<Integer> {

    @CommandLine.Option(names = "--exercise", paramLabel = "ID", description = "run on your classes for this exercise")
    Optional<String> id = Optional.empty();
    @CommandLine.Option(names = "--answer", description = "run on the exercise's answer instead")
    boolean isAnswer;
    @CommandLine.Option(names = "--mutant", paramLabel = "NAME", description = "run on the answer with this mistake instead")
    Optional<String> mutant = Optional.empty();
    @CommandLine.Unmatched
    List<String> others = new ArrayList<>();

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new Simulate()).setExpandAtFiles(false).execute(arguments));
    }

    @Override
    public Integer call() throws InterruptedException {
        try {
            if (id.isEmpty() && usesAnswer()) {
                throw new KitException("--answer and --mutant need --exercise");
            }
            return id.isPresent() ? run(Course.here(), Course.here().exercise(id.get()))
                    : new CommandLine(new SimulateCommand()).setExpandAtFiles(false).execute(others.toArray(String[]::new));
        } catch (KitException bad) {
            System.err.println("simulate: " + bad.getMessage());
        } catch (IOException | UncheckedIOException failed) {
            System.err.println("simulate: cannot read or write " + OutputFiles.message(failed));
        }
        return CommandLine.ExitCode.USAGE;
    }

    private boolean usesAnswer() {
        return isAnswer || mutant.isPresent();
    }

    private int run(Course course, Exercise exercise) throws IOException, InterruptedException {
        if (Sources.below(exercise.sources(), ".java").isEmpty()) {
            throw new KitException(exercise.id() + " has no classes in src/main/java to run. Omit --exercise");
        }
        Path folder = Files.createTempDirectory(Files.createDirectories(exercise.folder().resolve("target")), "simulate-");
        try {
            Optional<StudentClasses> classes = usesAnswer() ? compileAnswer(course, exercise, folder)
                    : StudentClasses.compile(exercise, folder, System.err::println);
            if (classes.isEmpty()) {
                return CommandLine.ExitCode.USAGE;
            }
            String whose = mutant.map(name -> "the mutant " + name).orElse(isAnswer ? "the answer" : "your classes");
            System.err.println("Simulating with " + whose + " of " + exercise.id() + ".");
            Process simulator = classes.get().java(simulatorArguments(exercise)).inheritIO().start();
            Runtime.getRuntime().addShutdownHook(new Thread(simulator::destroy));
            return simulator.waitFor();
        } finally {
            FileTrees.cleanUp(folder);
        }
    }

    List<String> simulatorArguments(Exercise exercise) {
        List<String> arguments = new ArrayList<>(
                List.of("-XX:+UseSerialGC", exercise.program("simulator").orElse(SimulateCommand.class.getName())));
        arguments.addAll(others);
        return arguments;
    }

    /// Compiles the answer, with the mutant's edits if one is chosen. Empty if there are errors.
    Optional<StudentClasses> compileAnswer(Course course, Exercise exercise, Path folder) {
        if (isAnswer && mutant.isPresent()) {
            throw new KitException("choose either --answer or --mutant");
        }
        if (course.isHandout()) {
            throw new KitException("--answer and --mutant need the Readis repository, because a handout has no answers");
        }
        Map<String, String> files = mutant.map(name -> Starter.wrongSolution(course, exercise, find(course, exercise, name)))
                .orElseGet(() -> Starter.solution(course, exercise));
        files.forEach((file, text) -> Sources.write(folder.resolve(file), text));
        Path classes = folder.resolve("classes");
        List<Path> sources = Sources.below(folder.resolve(Sources.MAIN), ".java");
        List<CompileError> errors = Compilation.compile(sources, ClassPath.current().all(), classes);
        errors.forEach(error -> System.err.println(error.text(folder.toString())));
        return errors.isEmpty() ? Optional.of(new StudentClasses(classes)) : Optional.empty();
    }

    private static Mutant find(Course course, Exercise exercise, String name) {
        List<Mutant> mutants = course.mutants(exercise);
        List<String> names = mutants.stream().map(Mutant::name).toList();
        if (!names.contains(name)) {
            throw new KitException("%s has no mutant '%s'; it has %s".formatted(exercise.id(), name, names));
        }
        return mutants.get(names.indexOf(name));
    }
}
