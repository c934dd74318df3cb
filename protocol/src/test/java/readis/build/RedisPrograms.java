package readis.build;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/// Finds the oracle: redis-server 7.2 and the programs installed beside it. Tests get every Redis program from here, so
/// that another version on the PATH is never mistaken for the oracle.
///
/// `-Doracle=PATH` names the redis-server; otherwise the PATH is searched. Without one, comparisons are skipped, or fail
/// under `-Doracle.required=true`.
public final class RedisPrograms {

    private static final String BANNER = "Redis server v=7.2.";
    private static final String MISSING = "No redis-server 7.2 found (docs/CONTRIBUTING.md says how to install it)";
    private static final boolean REQUIRED = Boolean.getBoolean("oracle.required");
    private static final Optional<Path> SERVER = findOrReport();

    private RedisPrograms() {
    }

    /// Whether the oracle is installed. Throws if it is required and missing.
    public static boolean areInstalled() {
        TestSelection.checkThatCiRunsThisTest();
        if (REQUIRED && SERVER.isEmpty()) {
            throw new IllegalStateException(MISSING + ", and this build requires it.");
        }
        return SERVER.isPresent();
    }

    /// The path of the oracle's `redis-server`, `redis-cli`, `redis-check-rdb` and so on. Skips the test without one.
    public static String path(String program) {
        Assumptions.assumeTrue(areInstalled(), MISSING);
        Path server = SERVER.orElseThrow();
        return (program.equals("redis-server") ? server : server.resolveSibling(program)).toString();
    }

    /// A server of Redis 8 or Valkey, whose `--version` starts with `banner`. It is searched in the folders listed in
    /// `NEWER_ORACLES`, then on the PATH. Without one the test is skipped with a message, or fails like [#path].
    public static String newer(String program, String banner) {
        TestSelection.checkThatCiRunsThisTest();
        String folders = System.getenv().getOrDefault("NEWER_ORACLES", "") + File.pathSeparator + System.getenv("PATH");
        Optional<Path> server = find(program, folders, banner);
        String missing = "No %sx found in NEWER_ORACLES (docs/CONTRIBUTING.md says how to install it)".formatted(banner);
        if (server.isEmpty() && REQUIRED) {
            throw new IllegalStateException(missing + ", and this build requires it.");
        }
        if (server.isEmpty()) {
            BuildSummary.note(missing + ": a comparison is skipped.");
        }
        return server.map(Path::toString).orElseGet(() -> Assumptions.abort(missing));
    }

    static boolean areComparisonsSkipped() {
        return SERVER.isEmpty() && !REQUIRED;
    }

    private static Optional<Path> findOrReport() {
        Optional<Path> server = find(System.getProperty("oracle", "redis-server"), System.getenv().getOrDefault("PATH", ""));
        if (server.isEmpty() && !REQUIRED) {
            BuildSummary.note(MISSING + ": comparisons with Redis are skipped.");
        }
        return server;
    }

    /// The first `program` of the right version. As in a shell, a name with a folder is not looked up in `searchPath`.
    static Optional<Path> find(String program, String searchPath) {
        return find(program, searchPath, BANNER);
    }

    private static Optional<Path> find(String program, String searchPath, String banner) {
        File named = new File(program);
        Stream<File> candidates = named.getParent() != null ? Stream.of(named)
                : Stream.of(searchPath.split(File.pathSeparator)).map(folder -> new File(folder, program));
        return candidates.filter(File::canExecute).map(file -> file.toPath().toAbsolutePath())
                .filter(candidate -> hasBanner(candidate, banner)).findFirst();
    }

    private static boolean hasBanner(Path program, String banner) {
        try {
            return Processes.run(new ProcessBuilder(program.toString(), "--version")).output().startsWith(banner);
        } catch (IOException notRunnable) {
            return false;
        }
    }
}
