package readis.server.check;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import readis.report.ReportFiles;
import readis.server.nodes.Interruption;
import readis.server.process.ServerCommandLine;

/// `readis check`: runs the chosen stages, prints the progress and writes the reports.
@CommandLine.Command(name = "check", mixinStandardHelpOptions = true, sortOptions = false,
        customSynopsis = "readis check [OPTIONS] -- COMMAND...",
        description = "Check your own Redis server, written in any language, stage by stage.",
        footer = {"", "Example: readis check --track base -- python3 server.py",
            "Exit status: 0 if all chosen stages pass, 1 if one fails, 2 for other errors."})
public final class CheckCommand implements Callable<Integer> {

    static final int DEFAULT_TIMEOUT_SECONDS = 5;

    /// Listening and replying at all. Without these, every later stage would only wait for its timeout.
    private static final Set<String> ESSENTIAL = Set.of("jm1", "rg2");
    private static final String STARTER = "Server.java";

    @CommandLine.Mixin
    private Selection selection = new Selection();

    @Option(names = "--all", description = "Continue after a failed stage.")
    private boolean all;

    @Option(names = "--list", description = "List the chosen stages.")
    private boolean list;

    @Option(names = "--show", paramLabel = "ID", description = "Print a stage's specification and transcript.")
    private String shown;

    @Option(names = "--starter", paramLabel = "FOLDER", description = "Write a Java program that passes the first stage.")
    private Path starter;

    @Option(names = "--seed", paramLabel = "N", description = "The seed of the keys and values. Default: a new one.")
    private long seed = ThreadLocalRandom.current().nextInt(1_000_000);

    @Option(names = "--timeout", paramLabel = "SECONDS",
            description = "How long a reply may take; startup may take twice as long. Default: ${DEFAULT-VALUE}.")
    private int timeout = DEFAULT_TIMEOUT_SECONDS;

    @Option(names = "--results", paramLabel = "FOLDER",
            description = "Where to write the card, JUnit XML and Gradescope JSON. Default: ${DEFAULT-VALUE}.")
    private Path results = Path.of("target", "check");

    @Parameters(paramLabel = "COMMAND", description = "Starts your server. --port N and the stage's flags are appended.")
    private List<String> command = new ArrayList<>();

    @CommandLine.Spec
    private CommandLine.Model.CommandSpec spec;

    @Override
    public Integer call() {
        try {
            if (list) {
                selection.stages().forEach(stage -> print(row(stage).stripTrailing() + "\n"));
            } else if (shown != null) {
                print(selection.stage(shown).text() + "\n");
            } else if (starter != null) {
                writeStarter();
            } else {
                return check(selection.stages()) ? 0 : 1;
            }
            return 0;
        } catch (IOException | UncheckedIOException failed) {
            spec.commandLine().getErr().println("readis check: " + failed.getMessage());
            return 2;
        }
    }

    private void writeStarter() throws IOException {
        Path file = starter.resolve(STARTER);
        try {
            Files.createDirectories(starter);
            Files.writeString(file, Catalog.resource("starter/" + STARTER), StandardOpenOption.CREATE_NEW);
        } catch (IOException failed) {
            String problem = Files.exists(file) ? " already exists" : " cannot be written";
            throw new IOException(file + problem + ". Choose another folder.", failed);
        }
        print("Wrote " + file + ". Check it with: readis check -- java " + Scorecard.quote(file.toString()) + "\n");
    }

    private boolean check(List<Stage> stages) throws IOException {
        require(!command.isEmpty(), "Give the command that starts your server, after --.");
        require(timeout >= 1 && timeout <= 3600, "--timeout must be between 1 and 3600 seconds.");
        Checker checker = new Checker(ChildProcess.launcher(command), ChildProcess.launcher(ServerCommandLine.readis()),
                seed, Duration.ofSeconds(timeout));
        Scorecard card = new Scorecard(stages, checker, command);
        save(card);
        Daemons daemons = Daemons.adopt();
        try (Interruption interruption = new Interruption()) {
            for (Stage stage : stages) {
                print(row(stage));
                boolean passed = checkStage(stage, checker, card, daemons);
                if (interruption.happened() || !passed && (!all || ESSENTIAL.contains(stage.id()))) {
                    break;
                }
            }
            print(card.summary() + " The reports are in " + results + ".\n");
        }
        return card.allPassed();
    }

    private boolean checkStage(Stage stage, Checker checker, Scorecard card, Daemons daemons) throws IOException {
        long start = System.nanoTime();
        Optional<String> failure;
        try {
            failure = checker.check(stage);
        } finally {
            daemons.kill();
        }
        if (Thread.currentThread().isInterrupted()) {
            print("interrupted\n");
            return false;
        }
        long millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start);
        if (failure.isPresent()) {
            print("FAILED\n\n" + card.fail(stage, failure.get(), millis) + "\n");
        } else {
            card.pass(stage, millis);
            print("ok\n");
        }
        save(card);
        return failure.isEmpty();
    }

    /// Runs before the first stage and after each, so that a run that is killed leaves its points and no older result.
    private void save(Scorecard card) throws IOException {
        try {
            ReportFiles.write(card.report(), results);
        } catch (IOException failed) {
            throw new IOException("cannot write the reports to " + results + ". Choose another folder with --results.",
                    failed);
        }
    }

    private void require(boolean condition, String message) {
        if (!condition) {
            throw new ParameterException(spec.commandLine(), message);
        }
    }

    private static String row(Stage stage) {
        return "%-19s %-4s %-40s ".formatted(stage.track().name(), stage.id(), stage.title());
    }

    private void print(String text) {
        spec.commandLine().getOut().append(text).flush();
    }
}
