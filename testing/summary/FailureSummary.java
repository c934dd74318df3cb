import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// Ends Maven's output with the number of tests and the [FailureDigest]. A failure would otherwise be far above the end.
///
/// The root `pom.xml` runs this class inside Maven's JVM before any test, so this folder must compile for old JDKs. The
/// reports come from `readis.failures.FailureRecorder`, in the JVMs of the tests. The verdict does not depend on them.
///
/// The exec plugin closes the class loader when [#run] returns, so every class of this folder must be loaded by then.
public final class FailureSummary implements Runnable {

    /// Set by `./readis` for each of its builds.
    private static final String LAUNCHER = "readis.launcher";
    /// Set by `./readis test`. It is `.` for all modules.
    private static final String TESTED_FOLDER = "readis.tested";
    /// When a test JVM has crashed, Surefire's message ends with a stack trace that begins with this and adds nothing.
    private static final String CRASH_TRACE = "org.apache.maven.surefire.booter.SurefireBooterForkException";

    private final FailureDigest digest = new FailureDigest();
    private final MavenBuild build;
    private final File folder;
    /// False after Ctrl-C, which also runs the shutdown hook.
    private volatile boolean hasEnded;

    /// The exec plugin passes Maven's session to a parameter with this name.
    public FailureSummary(Object session) {
        build = new MavenBuild(session);
        folder = build.modules().get(0).resolve("target/failures").toFile();
    }

    @Override
    public void run() {
        if (build.options().containsKey(LAUNCHER)) {
            new StaleOutput(build).start();
            DamagedLibraries.refuse(build);
            if (!build.options().containsKey(TESTED_FOLDER)) {
                new BuildProgress(build).start();
            }
            if (build.isQuiet() && !build.treatsFailuresSpecially()) {
                build.beforeVerdict(this::exitWithoutAdvice);
            }
        }
        if (build.isSet("skipTests") || build.isSet("maven.test.skip")) {
            return;
        }
        List.of(".txt", ".log", ".note").forEach(suffix -> files(suffix).forEach(File::delete));
        TestCounts counts = new TestCounts(build.modules());
        if (build.options().containsKey(TESTED_FOLDER)) {
            serveLauncher(counts);
        }
        NamedTests.require(build, counts);
        new Forks(build).start();
        silenceOtherReports();
        build.beforeVerdict(() -> hasEnded = true);
        Runtime.getRuntime().addShutdownHook(new Thread(() -> print(counts)));
    }

    private void serveLauncher(TestCounts counts) {
        Path selected = build.modules().get(0).resolve(build.options().getProperty(TESTED_FOLDER)).normalize();
        Set<Path> tested = build.modules().stream().filter(module -> module.startsWith(selected))
                .collect(Collectors.toCollection(HashSet::new));
        ServerTests.addTo(tested, build);
        build.modules().stream().filter(module -> !tested.contains(module))
                .forEach(module -> build.properties(module).setProperty("skipTests", "true"));
        new Progress(build, tested, counts, this::reports).start();
    }

    /// Maven would go on to print each error with about 14 lines of advice, and then exit with the same status.
    private void exitWithoutAdvice() {
        if (build.hasFailed()) {
            // The compiler has logged its errors already.
            build.errors().stream().filter(error -> !isExplainedByReports(error) && !error.contains("Compilation failure"))
                    .forEach(error -> System.out.println("[ERROR] " + error.replaceFirst("(?s)" + CRASH_TRACE + ".*", "")));
            System.exit(1);
        }
    }

    private boolean isExplainedByReports(String error) {
        boolean isUnreportedCrash =
                error.contains(CRASH_TRACE) && reports().stream().noneMatch(FailureDigest::hasEndedTheRun);
        return error.contains("maven-surefire-plugin") && !isUnreportedCrash && !reports().isEmpty();
    }

    /// These are not set in the pom, because a build without the root module, such as an exercise's, has no summary.
    private void silenceOtherReports() {
        build.options().setProperty("readis.failures", folder.getPath());
        // To divide the classes among forks, Surefire discovers the tests in this JVM.
        System.setProperty("readis.failures", folder.getPath());
        // For `readis.failures.Watchdog`.
        build.options().putIfAbsent("junit.platform.launcher.interceptors.enabled", "true");
        build.options().putIfAbsent("jqwik.reporting.usejunitplatform", "true");
        if (build.isQuiet()) {
            // Surefire logs each failure twice, at any length. The logger's prefix differs between Maven 3 and 4.
            for (String prefix : List.of("org.slf4j.simpleLogger.log.", "maven.logger.log.")) {
                System.setProperty(prefix + "org.apache.maven.plugin.surefire", "off");
            }
        }
    }

    private void print(TestCounts counts) {
        List<String> reports = reports();
        files(".note").forEach(note -> System.out.println(read(note)));
        // After a compiler error or a crashed JVM, "Failures: 0" would read as a success.
        boolean isFailureUncounted = build.hasFailed() && reports.isEmpty()
                || reports.stream().anyMatch(FailureDigest::hasEndedTheRun);
        if (!counts.isEmpty() && !isFailureUncounted) {
            System.out.println((hasEnded ? "" : "Interrupted. ") + counts.totals());
        }
        if (!reports.isEmpty()) {
            System.out.printf("%n%s", digest.apply(reports));
        }
        System.out.flush();
    }

    private List<String> reports() {
        return files(".txt").stream().map(FailureSummary::read).collect(Collectors.toList());
    }

    /// Oldest first.
    private List<File> files(String suffix) {
        File[] files = folder.isDirectory() ? folder.listFiles((parent, name) -> name.endsWith(suffix)) : new File[0];
        Arrays.sort(files, Comparator.comparingLong(File::lastModified));
        return Arrays.asList(files);
    }

    private static String read(File file) {
        try {
            return Files.readString(file.toPath());
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}
