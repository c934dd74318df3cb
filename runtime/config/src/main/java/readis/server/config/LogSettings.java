package readis.server.config;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import readis.persistence.FileFailure;
import readis.server.process.Log;
import readis.server.process.LogOutput;

/// Directs the log to `logfile`. A relative path starts at `dir`.
///
/// The logger reads its settings once, before its first line, so this runs before the server is built and the setting is
/// immutable. [Log] handles the log level.
public final class LogSettings {

    private LogSettings() {
    }

    /// Configures the logger; later lines override earlier ones.
    public static void apply(List<ConfigurationLine> lines) {
        System.setProperty("org.slf4j.simpleLogger.defaultLogLevel", "trace");
        Path folder = Path.of(last("dir", lines).map(ConfigurationLine::value).orElse(""));
        Optional<ConfigurationLine> line = last("logfile", lines).filter(named -> !named.value().isEmpty());
        Optional<Path> file = line.map(named -> folder.resolve(named.value()));
        line.filter(_ -> folder.toString().isEmpty() || Files.isDirectory(folder))
                .ifPresent(named -> checkWritable(named, file.orElseThrow()));
        System.setOut(new PrintStream(new LogOutput(file, System.out), true, StandardCharsets.UTF_8));
    }

    private static Optional<ConfigurationLine> last(String name, List<ConfigurationLine> lines) {
        return lines.stream().filter(line -> line.sets(name)).reduce((_, later) -> later);
    }

    private static void checkWritable(ConfigurationLine line, Path file) {
        try {
            Files.newOutputStream(file, StandardOpenOption.CREATE, StandardOpenOption.APPEND).close();
        } catch (IOException closed) {
            throw new ConfigurationException(line, "Can't open the log file: " + FileFailure.reason(closed));
        }
    }
}
