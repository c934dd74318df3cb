package readis.server.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TimeZone;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LogTest {

    private static final Log LOG = Log.of(LogTest.class);

    /// Logs through SLF4J, whose level can be chosen only once per process.
    static final class Child {

        static void main() {
            System.setErr(new PrintStream(new LogOutput(Optional.empty(), System.out), false, StandardCharsets.UTF_8));
            Log.writeFrom("debug");
            logAtEachLevel();
        }
    }

    @AfterEach
    void restoreLevel() {
        Log.writeFrom("notice");
    }

    private static void logAtEachLevel() {
        for (Log.Level level : List.of(Log.Level.DEBUG, Log.Level.VERBOSE, Log.Level.NOTICE, Log.Level.WARNING)) {
            LOG.write(level, level.name());
        }
    }

    private static List<Object> valuesLoggedBy(Runnable work) {
        List<Object> logged = new ArrayList<>();
        Log.capture((_, values) -> logged.addAll(List.of(values)), work);
        return logged;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            debug   | [DEBUG, VERBOSE, NOTICE, WARNING]
            verbose | [VERBOSE, NOTICE, WARNING]
            notice  | [NOTICE, WARNING]
            warning | [WARNING]
            nothing | []
            """)
    void loglevelNamesTheLowestLevelThatIsWritten(String loglevel, String written) {
        assertThat(Log.Level.names()).contains(loglevel);

        Log.writeFrom(loglevel);

        assertThat(valuesLoggedBy(LogTest::logAtEachLevel)).hasToString(written);
    }

    @Test
    void eachLevelHasRedissMark() throws IOException {
        ProcessBuilder child = ChildJvm.of(Child.class, "-Dorg.slf4j.simpleLogger.defaultLogLevel=trace",
                "-Dorg.slf4j.simpleLogger.showThreadName=false", "-Dorg.slf4j.simpleLogger.showLogName=false");

        assertThat(ChildJvm.run(child).output().lines()).map(line -> line.replaceFirst("^\\d+:M .*\\.\\d{3} ", ""))
                .containsExactly(". DEBUG", "- VERBOSE", "* NOTICE", "# WARNING");
    }

    @Test
    void aValueStaysOnOneLineAndAnExceptionKeepsItsTrace() {
        IOException failure = new IOException();

        assertThat(valuesLoggedBy(() -> LOG.warning("{}", "a\r\nb\nc", failure))).containsExactly("a b c", failure);
    }

    @Test
    void aCaptureEndsWithItsWork() {
        List<Object> logged = valuesLoggedBy(() -> { });

        LOG.warning("{}", "later");

        assertThat(logged).isEmpty();
    }

    @Test
    void aLogFileIsAppendedToAndCreatedAgainAfterARotation(@TempDir Path folder) throws IOException {
        Path file = folder.resolve("log");
        ByteArrayOutputStream console = new ByteArrayOutputStream();
        try (LogOutput output = new LogOutput(Optional.of(file), console)) {
            write(output, "first\n");
            write(output, "second\n");
            Files.move(file, folder.resolve("log.1"));
            write(output, "third\n");
        }

        assertThat(folder.resolve("log.1")).hasContent("first\nsecond\n");
        assertThat(file).hasContent("third\n");
        assertThat(console.toByteArray()).isEmpty();
    }

    @Test
    void anEntryHasTheLocalTimeWithAnEnglishMonth() throws IOException {
        ByteArrayOutputStream console = new ByteArrayOutputStream();
        TimeZone original = TimeZone.getDefault();
        TimeZone.setDefault(TimeZone.getTimeZone("GMT+05:30"));
        try (LogOutput output = new LogOutput(Optional.empty(), console)) {
            write(output, "INFO text\n");
        } finally {
            TimeZone.setDefault(original);
        }

        String time = console.toString(StandardCharsets.UTF_8).replaceFirst("^\\d+:M (.*) \\* text\n", "$1");
        Instant logged = LocalDateTime.parse(time, DateTimeFormatter.ofPattern("dd MMM yyyy HH:mm:ss.SSS", Locale.US))
                .toInstant(ZoneOffset.of("+05:30"));
        assertThat(Duration.between(logged, Instant.now()).abs()).isLessThan(Duration.ofMinutes(1));
    }

    private static void write(LogOutput output, String text) throws IOException {
        output.write(text.getBytes(StandardCharsets.UTF_8));
        output.flush();
    }
}
