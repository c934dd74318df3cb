package readis.server.process;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import readis.build.Processes;

/// Runs a class of the tests in a JVM of its own, for what affects a whole process: signals, streams and the heap.
final class ChildJvm {

    private ChildJvm() {
    }

    static ProcessBuilder of(Class<?> program, String... options) {
        List<String> command = new ArrayList<>(List.of(java(), "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"));
        command.addAll(List.of(options));
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), program.getName()));
        return new ProcessBuilder(command);
    }

    static String java() {
        return Path.of(System.getProperty("java.home"), "bin", "java").toString();
    }

    static Processes.Exit run(ProcessBuilder child) throws IOException {
        return Processes.run(Duration.ofSeconds(30), child);
    }
}
