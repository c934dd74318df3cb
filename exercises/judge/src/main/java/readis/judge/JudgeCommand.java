package readis.judge;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.function.LongFunction;
import picocli.CommandLine;
import readis.simulation.SimulateCommand;

/// `./readis simulate --exercise 16b`. Exits with 1 on a violation and 2 on bad input.
@CommandLine.Command(description = "Runs your protocol under simulated faults.",
        footer = "In the Readis repository, add --answer to run the answer instead, or --mutant NAME to run a mutant.")
public final class JudgeCommand implements Callable<Integer> {

    private static final int PROGRESS_RUNS = 100;

    @CommandLine.Parameters(paramLabel = "SCENARIO", description = "a scenario's name, 'all', or a script file")
    String source = "";
    @CommandLine.Option(names = "--seed", paramLabel = "N", description = "the first seed (default: the script's, or 1)")
    Optional<Long> seed = Optional.empty();
    @CommandLine.Option(names = "--runs", paramLabel = "N", description = "the number of consecutive seeds")
    int runs = 1;
    @CommandLine.Option(names = "--html", paramLabel = "FILE", description = "write the last run as an HTML page")
    Optional<Path> html = Optional.empty();
    @CommandLine.Option(names = "--trace", paramLabel = "FILE",
            description = "write the last run as text, one event per line")
    Optional<Path> trace = Optional.empty();
    @CommandLine.Option(names = "--no-shrink", description = "do not shrink a failing script")
    boolean keepsScript;
    @CommandLine.Option(names = {"-h", "--help"}, usageHelp = true, description = "show this help")
    boolean help;

    private final Lab lab;

    public JudgeCommand() {
        this(Lab.CONSENSUS);
    }

    private JudgeCommand(Lab lab) {
        this.lab = lab;
    }

    public static void main(String[] arguments) {
        execute(Lab.CONSENSUS, arguments);
    }

    static void execute(Lab lab, String[] arguments) {
        System.exit(new CommandLine(new JudgeCommand(lab)).setCommandName("readis simulate --exercise " + lab.id)
                .setExpandAtFiles(false).execute(arguments));
    }

    @Override
    public Integer call() {
        try {
            if (runs < 1) {
                throw new IllegalArgumentException("--runs must be at least 1");
            }
            Verdict verdict = runSeeds(Submitted.protocol(), sources());
            System.out.println(verdict.violation().map(text -> text + "\n\nSave this script to replay it:\n\n"
                    + verdict.script().text()).orElse("No violation."));
            if (html.isPresent()) {
                verdict.writePage(html.get());
            }
            if (trace.isPresent()) {
                Files.write(trace.get(), verdict.events().stream().map(event -> "%s %-11s %s%s %s".formatted(
                        Labels.time(event.time()), event.kind(), event.from().isEmpty() ? "" : event.from() + " > ",
                        event.node(), event.text())).toList());
            }
            return verdict.violation().isPresent() ? 1 : 0;
        } catch (IllegalArgumentException bad) {
            System.err.println(source + ": " + bad.getMessage());
        } catch (IOException failed) {
            System.err.println("Cannot read or write a file: " + failed);
        }
        return 2;
    }

    /// @param plans gives the plan for each run, counted from 0
    private record Source(String name, LongFunction<Plan> plans) {
    }

    private List<Source> sources() throws IOException {
        List<Source> scenarios = lab.scenarios().stream()
                .filter(scenario -> source.equals("all") || source.equals(scenario.word()))
                .map(scenario -> new Source(scenario.word(), run -> scenario.plan(seed.orElse(1L) + run))).toList();
        if (!scenarios.isEmpty()) {
            return scenarios;
        }
        if (!Files.isRegularFile(Path.of(source))) {
            throw new IllegalArgumentException(
                    "unknown scenario: expected a script file, 'all', or one of "
                            + lab.scenarios().stream().map(Scenario::word).toList());
        }
        Script script = Script.parse(SimulateCommand.decode(Files.readAllBytes(Path.of(source))));
        return List.of(new Source(source,
                run -> Plan.of(new Script(seed.orElse(script.seed()) + run, script.size(), script.steps()))));
    }

    /// Returns the first run with a violation, or else the last one, traced.
    private Verdict runSeeds(Function<Host, Protocol> protocol, List<Source> sources) {
        Runner runner = new Runner(protocol);
        for (Source from : sources) {
            for (int done = 1; done <= runs; done++) {
                Verdict verdict = runner.run(from.plans().apply(done - 1));
                if (verdict.violation().isPresent()) {
                    System.out.println(from.name() + " fails with seed " + verdict.script().seed() + ".");
                    return runner.explain(verdict, !keepsScript);
                } else if (done % PROGRESS_RUNS == 0 || done == runs) {
                    System.out.println(from.name() + ": " + done + " of " + runs + " seeds passed");
                }
            }
        }
        Verdict last = Verdict.of(sources.getLast().plans().apply(runs - 1), protocol, true);
        if (!runner.isRepeatable(last)) {
            System.out.println(Runner.NOT_REPEATABLE);
        }
        return last;
    }
}
