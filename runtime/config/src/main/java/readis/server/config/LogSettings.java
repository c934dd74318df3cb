package readis.server.config;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import readis.persistence.FileFailure;
import readis.protocol.command.Directive;
import readis.server.process.Log;
import readis.server.process.LogFormat;
import readis.server.process.LogOutput;

/// The settings of the log. A relative `logfile` starts at `dir`.
///
/// The logger reads its settings once, before its first line, so [#apply] runs before the server is built and `logfile` is
/// immutable. [Log] handles the log level.
public final class LogSettings {

    /// The names that other logging systems use. Redis has no level above `warning`.
    private static final Map<String, String> LEVEL_ALIASES = Map.of("info", "notice", "warn", "warning", "error", "warning");

    private LogSettings() {
    }

    static Directive<String> level() {
        return Directive.form("loglevel", "notice", LogSettings::levelName, name -> name).onChange(Log::writeFrom);
    }

    static Directive<String> format() {
        return Directive.choice("log-format", "legacy", LogFormat.names()).onChange(LogOutput::useFormat);
    }

    private static String levelName(String text) {
        String name = text.toLowerCase(Locale.ROOT);
        if (!Log.Level.names().contains(name) && !LEVEL_ALIASES.containsKey(name)) {
            throw new IllegalArgumentException(
                    "argument(s) must be one of the following: " + String.join(", ", Log.Level.names()));
        }
        return LEVEL_ALIASES.getOrDefault(name, name);
    }

    /// Configures the logger; later lines override earlier ones. Returns the log file, if there is one.
    public static Optional<Path> apply(List<ConfigurationLine> lines) {
        System.setProperty("org.slf4j.simpleLogger.defaultLogLevel", "trace");
        Path folder = withoutLinks(Path.of(last("dir", lines).map(ConfigurationLine::value).orElse("")));
        Optional<ConfigurationLine> line = last("logfile", lines).filter(named -> !named.value().isEmpty());
        Optional<Path> file = line.map(named -> folder.resolve(named.value()));
        line.filter(_ -> Files.isDirectory(folder)).ifPresent(named -> checkWritable(named, file.orElseThrow()));
        System.setOut(new PrintStream(new LogOutput(file, System.out), false, StandardCharsets.UTF_8));
        return file;
    }

    /// A missing folder is reported later, by the setting `dir`.
    private static Path withoutLinks(Path folder) {
        try {
            return folder.toRealPath();
        } catch (IOException missing) {
            return folder;
        }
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
