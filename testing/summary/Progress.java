import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// Prints what `./readis test` is doing: when a module's tests begin and end, each law as soon as it is found broken, and
/// otherwise a line every ten seconds.
final class Progress {

    private static final long MAX_SILENT_SECONDS = 10;
    private static final long POLL_MILLIS = 200;

    private final MavenBuild build;
    private final Path root;
    private final Set<Path> tested;
    private final TestCounts counts;
    private final Supplier<List<String>> reports;
    private final long start = System.nanoTime();
    /// The goal that each busy module is running.
    private final Map<Path, String> goals = new TreeMap<>();
    private final Set<String> announced = new HashSet<>();
    private int finished;
    private long secondOfLastLine;

    Progress(MavenBuild build, Set<Path> modules, TestCounts counts, Supplier<List<String>> reports) {
        this.build = build;
        this.counts = counts;
        this.reports = reports;
        root = build.modules().get(0);
        tested = modules.stream().filter(module -> Files.isDirectory(module.resolve("src/test/java")))
                .collect(Collectors.toSet());
    }

    void start() {
        if (tested.isEmpty()) {
            print("this module has no tests of its own");
        }
        build.onGoal("mojoStarted", this::begin);
        build.onGoal("mojoSucceeded", (module, goal) -> end(module, goal, true));
        build.onGoal("mojoFailed", (module, goal) -> end(module, goal, false));
        build.repeat(POLL_MILLIS, this::poll);
    }

    private synchronized void begin(Path module, String goal) {
        goals.put(module, goal);
        if (runsTests(module, goal)) {
            print(activity(module));
        }
    }

    /// Surefire also succeeds if no test ran, or if it was told to ignore failures. It also fails if it cannot start.
    private String verdict(Path module, boolean hasSucceeded) {
        if (counts.hasFailure(module)) {
            return "FAILED";
        }
        if (!hasSucceeded) {
            return reports.get().isEmpty() ? "could not test" : "FAILED";
        }
        return counts.executed(List.of(module)).isEmpty() ? "no test counted in" : "passed";
    }

    private synchronized void end(Path module, String goal, boolean hasSucceeded) {
        goals.remove(module);
        if (runsTests(module, goal)) {
            finished++;
            String share = tested.size() == 1 ? "" : " (" + finished + " of " + tested.size() + " modules)";
            print(verdict(module, hasSucceeded) + " " + root.relativize(module) + share);
            if (counts.executed(List.of(module)).isEmpty()) {
                counts.skipReasons(List.of(module)).forEach(reason -> print("skipped: " + reason));
            }
        }
    }

    private synchronized void poll() {
        for (String report : reports.get()) {
            FailureDigest.law(report).filter(announced::add).ifPresent(law -> print("broken: " + law));
        }
        if (seconds() - secondOfLastLine >= MAX_SILENT_SECONDS && !goals.isEmpty()) {
            print("still " + goals.keySet().stream().map(this::activity).collect(Collectors.joining(", ")));
        }
    }

    private boolean runsTests(Path module, String goal) {
        return goal.equals(MavenBuild.TEST_GOAL) && tested.contains(module);
    }

    private String activity(Path module) {
        return (runsTests(module, goals.get(module)) ? "testing " : "building ") + root.relativize(module);
    }

    private void print(String line) {
        secondOfLastLine = seconds();
        System.out.printf("%4s s  %s%n", secondOfLastLine, line);
    }

    private long seconds() {
        return TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - start);
    }
}
