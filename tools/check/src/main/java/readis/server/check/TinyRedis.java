package readis.server.check;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import readis.protocol.OperatingSystem;
import readis.report.sandbox.Sandbox;

/// Recognizes the book's program, and gives it a JDK that can compile it.
final class TinyRedis {

    private static final String NAME = "TinyRedis";

    private TinyRedis() {
    }

    /// Whether the commands name it, or its source is in their `folder` or beside a file that they name, such as `run.sh`.
    static boolean isRunBy(List<String> command, Optional<Build> build, Path folder) {
        List<String> words = Stream.concat(command.stream(), build.map(Build::command).stream()).toList();
        Stream<File> folders = words.stream().map(word -> new File(folder.toFile(), word)).filter(File::isFile)
                .map(File::getParentFile);
        return words.stream().anyMatch(word -> word.contains(NAME))
                || Stream.concat(Stream.of(folder.toFile()), folders)
                        .anyMatch(any -> new File(any, NAME + ".java").exists());
    }

    /// An older `javac` compiles no TinyRedis. An installed Readis has only a Java runtime.
    static Sandbox withThisJdkFirst(Sandbox sandbox) {
        Path programs = Path.of(System.getProperty("java.home"), "bin");
        if (!Files.exists(programs.resolve(OperatingSystem.IS_WINDOWS ? "javac.exe" : "javac"))) {
            return sandbox;
        }
        // Windows calls it Path, and the variables of a new process are case-sensitive.
        String name = System.getenv().keySet().stream().filter("PATH"::equalsIgnoreCase).sorted().findFirst().orElse("PATH");
        return sandbox.with(name, programs + File.pathSeparator + System.getenv().getOrDefault(name, "/usr/bin:/bin"));
    }
}
