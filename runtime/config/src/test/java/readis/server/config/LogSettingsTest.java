package readis.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import readis.server.process.Log;
import readis.server.process.LogOutput;

class LogSettingsTest {

    private final PrintStream console = System.out;
    private final Properties properties = (Properties) System.getProperties().clone();

    @TempDir
    private Path folder;

    @AfterEach
    void restoreTheProcess() {
        System.setOut(console);
        System.setProperties(properties);
        Log.writeFrom("notice");
        LogOutput.useFormat("legacy");
    }

    @Test
    void theLogGoesToTheLastFileInsideDirInTheChosenFormat() throws IOException {
        assertThat(apply("first.log", "second.log")).contains(folder.toRealPath().resolve("second.log"));
        LogSettings.format().set("json");

        System.out.print("INFO hello");
        System.out.flush();

        assertThat(folder.resolve("second.log")).content().startsWith("{").contains("hello");
        assertThat(System.getProperty("org.slf4j.simpleLogger.defaultLogLevel")).isEqualTo("trace");
    }

    @Test
    void anEmptyNameMeansStandardOutput() {
        assertThat(apply("first.log", "")).isEmpty();
    }

    @Test
    void aFileThatCannotBeWrittenIsRefused() {
        assertThatThrownBy(() -> apply("missing/a.log")).hasMessageContaining("Can't open the log file");
    }

    @Test
    void theLevelAppliesAtOnce() {
        List<String> log = new ArrayList<>();

        LogSettings.level().set("verbose");
        Log.capture((text, _) -> log.add(text), () -> Log.of(LogSettingsTest.class).verbose("a detail"));

        assertThat(log).containsExactly("a detail");
    }

    private Optional<Path> apply(String... logFiles) {
        return LogSettings.apply(ConfigurationLine.ofArguments(Stream.concat(Stream.of("--dir", folder.toString()),
                Stream.of(logFiles).flatMap(name -> Stream.of("--logfile", name))).toList()));
    }
}
