package readis.server.check;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import readis.protocol.OperatingSystem;
import readis.report.sandbox.Sandbox;

/// Recognizes the book's program, and gives it a JDK that can compile it.
final class TinyRedis {

    private static final String NAME = "TinyRedis";
    private static final Pattern JAVAC = Pattern.compile("(^|[;&|\\n])\\s*javac\\s");
    private static final Path OWN_PROGRAMS = Path.of(System.getProperty("java.home"), "bin");

    private TinyRedis() {
    }

    /// Whether the commands name it, or its source is in their `folder` or beside a file that they name, such as `run.sh`.
    static boolean isRunBy(List<String> command, Optional<Build> build, Path folder) {
        Stream<File> folders = words(command, build).map(word -> new File(folder.toFile(), word)).filter(File::isFile)
                .map(File::getParentFile);
        return isNamedBy(command, build)
                || Stream.concat(Stream.of(folder.toFile()), folders)
                        .anyMatch(any -> new File(any, NAME + ".java").exists());
    }

    static boolean isNamedBy(List<String> command, Optional<Build> build) {
        return words(command, build).anyMatch(word -> word.contains(NAME));
    }

    private static Stream<String> words(List<String> command, Optional<Build> build) {
        return Stream.concat(command.stream(), build.map(Build::command).stream());
    }

    /// Whether the commands themselves compile with the first JDK on the PATH. A student's script may use any tool.
    static boolean runsCompiler(List<String> command, Optional<Build> build) {
        return build.map(any -> JAVAC.matcher(any.command()).find())
                .orElse(command.getFirst().equals("java") && command.stream().anyMatch(word -> word.endsWith(".java")));
    }

    /// An installed Readis has only a Java runtime.
    static boolean hasOwnCompiler() {
        return Files.exists(OWN_PROGRAMS.resolve(OperatingSystem.IS_WINDOWS ? "javac.exe" : "javac"));
    }

    /// An older `javac` compiles no TinyRedis.
    static Sandbox withThisJdkFirst(Sandbox sandbox) {
        if (!hasOwnCompiler()) {
            return sandbox;
        }
        // Windows calls it Path, and the variables of a new process are case-sensitive.
        String name = System.getenv().keySet().stream().filter("PATH"::equalsIgnoreCase).sorted().findFirst().orElse("PATH");
        return sandbox.with(name, OWN_PROGRAMS + File.pathSeparator + System.getenv().getOrDefault(name, "/usr/bin:/bin"));
    }
}
