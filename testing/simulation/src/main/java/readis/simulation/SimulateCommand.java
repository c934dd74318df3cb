package readis.simulation;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine;
import readis.protocol.ByteOrderMark;
import readis.protocol.Bytes;

/// `./readis simulate`. Exits with 1 on a violation and 2 on bad input.
@CommandLine.Command(name = "readis simulate", description = "Runs servers on a simulated clock, network and disk.",
        footer = {"With --exercise ID, the servers run on your classes for that exercise.",
                "In the Readis repository, add --answer to run on its answer instead, or --mutant NAME on a mutant."})
public final class SimulateCommand implements Callable<Integer> {

    private static final int PROGRESS_RUNS = 20;
    private static final Set<Run.Kind> NARRATED =
            Set.of(Run.Kind.STEP, Run.Kind.REPLY, Run.Kind.EXPLANATION, Run.Kind.LOST, Run.Kind.STALE);

    @CommandLine.Parameters(paramLabel = "SCENARIO", description = "standalone, replication, sentinel, cluster or a script")
    String source;
    @CommandLine.Option(names = "--seed", paramLabel = "N", description = "the first seed (default: the script's, or 1)")
    Optional<Long> seed = Optional.empty();
    @CommandLine.Option(names = "--runs", paramLabel = "N", description = "the number of consecutive seeds")
    int runs = 1;
    @CommandLine.Option(names = "--minutes", paramLabel = "N",
            description = "start no new run after this many minutes of real time")
    double minutes = Double.POSITIVE_INFINITY;
    @CommandLine.Option(names = "--trace", paramLabel = "FILE", description = "write the last run's events as JSON lines")
    Optional<Path> trace = Optional.empty();
    @CommandLine.Option(names = "--html", paramLabel = "FILE", description = "write the last run as an HTML page")
    Optional<Path> html = Optional.empty();
    @CommandLine.Option(names = "--no-shrink", description = "do not shrink a failing script")
    boolean keepsScript;
    @CommandLine.Option(names = {"-h", "--help"}, usageHelp = true, description = "show this help")
    boolean help;
    /// The script as its file has it.
    private String text = "";

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new SimulateCommand()).setExpandAtFiles(false).execute(arguments));
    }

    @Override
    public Integer call() {
        try {
            if (runs < 1) {
                throw new IllegalArgumentException("--runs must be at least 1");
            }
            if (!(minutes > 0)) {
                throw new IllegalArgumentException("--minutes must be more than 0");
            }
            Run run = runSeeds();
            if (trace.isPresent()) {
                Files.writeString(trace.get(), run.jsonLines());
            }
            if (html.isPresent()) {
                Files.writeString(html.get(), run.html());
            }
            return verdict(run);
        } catch (RejectedSetting rejected) {
            System.err.println(source + ": " + rejected.in(text));
        } catch (IllegalArgumentException bad) {
            System.err.println(source + ": " + bad.getMessage());
        } catch (IOException failed) {
            System.err.println("Cannot read or write a file: " + failed);
        }
        return 2;
    }

    private Script script(int index) throws IOException {
        Optional<Scenario> scenario = Scenario.named(source);
        if (scenario.isPresent()) {
            return scenario.get().script(seed.orElse(1L) + index);
        }
        if (!Files.isRegularFile(Path.of(source))) {
            throw new IllegalArgumentException(
                    "unknown scenario: expected a script file, or one of standalone, replication, sentinel, cluster");
        }
        text = decode(Files.readAllBytes(Path.of(source)));
        Script script = Script.parse(text);
        return script.withSeed(seed.orElse(script.seed()) + index);
    }

    /// Windows PowerShell writes UTF-16 with a byte order mark.
    public static String decode(byte[] file) {
        return ByteOrderMark.strip(Bytes.owning(file)).toString();
    }

    /// Returns the first run with a violation, or else the last one, with all its events.
    private Run runSeeds() throws IOException {
        if (runs == 1) {
            Run run = Simulation.run(script(0));
            System.err.print(Legend.of(run.script()));
            run.events().stream().filter(event -> NARRATED.contains(event.kind())).forEach(event ->
                    System.out.printf(Locale.ROOT, "%7.3f  %-3s %s%n", event.time() / 1000.0, event.node(), event.text()));
            System.out.print(run.appends().report());
            return run;
        }
        Tally tally = new Tally();
        long start = System.nanoTime();
        for (int done = 1; ; done++) {
            Run run = Simulation.check(script(done - 1));
            tally.add(run);
            boolean isTimeUp = System.nanoTime() - start >= minutes * TimeUnit.MINUTES.toNanos(1);
            if (done == runs || isTimeUp || run.violation().isPresent()) {
                System.out.print(tally.progress(runs) + tally.table());
                return Simulation.run(run.script());
            } else if (done % PROGRESS_RUNS == 0) {
                System.out.print(tally.progress(runs));
            }
        }
    }

    private int verdict(Run run) {
        if (run.violation().isEmpty()) {
            System.out.println("No violation.");
            return 0;
        }
        System.out.println("Violation with seed " + run.script().seed() + ", " + run.violation().get());
        // Without the steps before it, an expectation would fail for another reason. Each endless run would take seconds.
        boolean isKept = keepsScript || run.check().filter(check -> check.matches("expect|endless")).isPresent();
        Script script = isKept ? run.script() : run.script().shrink(candidate -> {
            System.err.print("\rShrinking: " + candidate.steps().size() + " steps ");
            return Simulation.check(candidate).check().equals(run.check());
        });
        System.out.print("\nSave this script to replay it:\n\n" + script.text());
        return 1;
    }
}
