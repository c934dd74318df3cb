package readis.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import readis.docs.Page.Fence;
import readis.site.Program;

/// Follows the chapters in which the reader tests TinyRedis, in one folder, as a reader would.
///
/// In a fence `console`, a line that starts with `$` is given to a shell, with the program as it is at that line. The other
/// lines are what the commands print, and `...` stands for any text.
@Tag("ci")
class TinyTestingChaptersTest {

    private static final String PROMPT = "$ ";
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    /// Uses the JDK of this test, with options for a quick start. In place of a download, `mvn` copies the jar that this
    /// module's build has fetched.
    private static final String SHELL_FUNCTIONS = """
            java() { "$JDK/bin/java" -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Duser.language=en "$@"; }
            javac() { "$JDK/bin/javac" -J-XX:TieredStopAtLevel=1 -J-XX:+UseSerialGC "$@" || exit; }
            mvn() {
                [ "$1 $2 $3" = "-q -N dependency:copy" ] && mkdir -p "${4#-DoutputDirectory=}" &&
                    cp "$JARS/$(echo "${5#-Dartifact=*:}" | tr : -).jar" "${4#-DoutputDirectory=}"
            }
            """;

    @TempDir
    private Path folder;

    @Test
    void thePropertyShrinksTheBugInDict() throws IOException, InterruptedException {
        follow(Path.of("docs/15-property-based-testing.md"));
    }

    @Test
    void theSimulatorFindsAndReplaysBothBugs() throws IOException, InterruptedException {
        follow(Path.of("docs/16-simulation.md"));
    }

    private void follow(Path page) throws IOException, InterruptedException {
        List<Fence> sessions = Page.read(TinyProgram.BOOK.root().resolve(page)).fences().stream()
                .filter(fence -> fence.info().equals("console")).toList();
        assertThat(sessions).isNotEmpty();
        for (Fence session : sessions) {
            write(Program.before(TinyProgram.BOOK, page, session.line()));
            assertThat(run(session)).as("%s:%s", page, session.line()).matches(shownOutput(session));
        }
        int task = YourTurnTask.read(page).lines().toList().indexOf("## Your turn");
        assertThat(Program.before(TinyProgram.BOOK, page, task).sources()).as("no planted bug remains")
                .containsAllEntriesOf(Program.before(TinyProgram.BOOK, page, 0).sources());
    }

    private void write(Program program) throws IOException {
        for (Map.Entry<String, String> source : program.sources().entrySet()) {
            Path file = folder.resolve("tiny").resolve(source.getKey());
            Files.createDirectories(file.getParent());
            Files.writeString(file, source.getValue());
        }
    }

    private String run(Fence session) throws IOException, InterruptedException {
        String commands = session.lines().stream().filter(line -> line.startsWith(PROMPT))
                .map(line -> line.substring(PROMPT.length())).collect(Collectors.joining("\n"));
        Path output = folder.resolve("output");
        ProcessBuilder builder = new ProcessBuilder("sh", "-c", SHELL_FUNCTIONS + commands).directory(folder.toFile())
                .redirectErrorStream(true).redirectOutput(output.toFile());
        // The JVM announces these variables in its output.
        builder.environment().keySet().removeAll(List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS"));
        builder.environment().put("JDK", System.getProperty("java.home"));
        builder.environment().put("JARS", Repository.here().docs().resolve("target/reader-jars").toString());
        Process shell = builder.start();
        try {
            assertThat(shell.waitFor(TIMEOUT)).as("finished in time: %s", commands).isTrue();
        } finally {
            shell.descendants().forEach(ProcessHandle::destroyForcibly);
            shell.destroyForcibly();
        }
        return normalized(Repository.read(output).lines());
    }

    private static Pattern shownOutput(Fence session) {
        String shown = normalized(session.lines().stream().filter(line -> !line.startsWith(PROMPT)));
        return Pattern.compile(Stream.of(shown.split("\\.\\.\\.", -1)).map(Pattern::quote)
                .collect(Collectors.joining(".*?")), Pattern.DOTALL);
    }

    private static String normalized(Stream<String> lines) {
        return lines.map(String::stripTrailing).collect(Collectors.joining("\n")).strip();
    }
}
