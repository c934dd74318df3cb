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

/// Where the log goes: `logfile`, which begins at `dir` unless it begins at the root.
///
/// The logger reads its own settings once, before its first line. So this one is looked up in the configuration before
/// anything else is built, and cannot be changed later. How much is written is the business of [Log].
public final class LogSettings {

    private LogSettings() {
    }

    /// Tells the logger what `lines` say; later lines win.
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
        return lines.stream().filter(line -> line.name().equalsIgnoreCase(name)).reduce((_, later) -> later);
    }

    private static void checkWritable(ConfigurationLine line, Path file) {
        try {
            Files.newOutputStream(file, StandardOpenOption.CREATE, StandardOpenOption.APPEND).close();
        } catch (IOException closed) {
            throw new ConfigurationException(line, "Can't open the log file: " + FileFailure.reason(closed));
        }
    }
}
