package readis.docs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import readis.docs.Page.Fence;
import readis.site.Program;
import readis.site.Project;

/// Runs the commands under "Grade a week" in `check.md` on a made-up class, exported as Canvas does it.
@Tag("ci")
class GradeAWeekTest {

    private static final Path CHAPTER = Path.of("docs/03-expiration.md");
    private static final String GRADEBOOK = """
            Student,ID,Section,Week 2 (30),Week 3 (31)
            "    Points Possible",,,4.00,1.00
            "Right, Ada",101,A,4.00,%s
            "Wrong, Ben",102,A,3.00,%s
            "Late, Cai",103,A,,%s
            "Typo, Dee",104,B,4.00,%s
            "Absent, Eli",105,B,2.00,
            """;
    /// The real launcher would build the project first.
    private static final String LAUNCHER = """
            #!/bin/sh
            [ "$1" = jdk ] && exec printf '%s\\n' "$JDK"
            exec "$JDK/bin/java" -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED -Djava.io.tmpdir=. \\
                -cp "$READIS_CLASSES" readis.server.Main "$@"
            """;

    @TempDir
    private Path folder;

    @Test
    void everyStudentsMarkReachesTheGradebook() throws IOException, InterruptedException {
        Project solved = YourTurnTask.bookWithSolutions(YourTurnTask.all(), folder.resolve("book"));
        Map<String, String> right = Program.before(solved, CHAPTER, Integer.MAX_VALUE).sources();
        Map<String, String> untidy = new HashMap<>(right);
        untidy.put("Scratch.java", "class Scratch { void unfinished(");
        untidy.put("TinyRedis copy.java", right.get("TinyRedis.java").replace("main(", "old("));
        submit("rightada_101_9001_tiny.zip", "tiny/", untidy, text -> "\uFEFF" + text);
        submit("wrongben_102_9002_tiny.zip", "", right, text -> text.replace("Math.addExact(", "Long.sum("));
        submit("latecai_LATE_103_9003_week3-1.zip", "week3/tiny/", right, text -> text.replace("\n", "\r\n"));
        submit("typodee_104_9004_tiny.zip", "tiny/", right, text -> text.replace("Math.addExact(", "Math.addExactly("));
        Files.writeString(folder.resolve("gradebook.csv"), GRADEBOOK.formatted("", "0.50", "", "EX"));

        List<Fence> fences = Page.read(Repository.here().docs().resolve("check.md")).fences().stream()
                .dropWhile(fence -> !fence.info().equals("sh")).toList();
        assertThat(run(fences.get(0)).lines()).containsSequence(fences.get(1).lines());

        assertThat(folder.resolve("week3/upload/gradebook.csv")).hasContent(GRADEBOOK.formatted(1, 0, 1, "EX"));
        assertThat(folder.resolve("week3/cards/101/card.txt")).content(UTF_8)
                .contains("Ignored Scratch.java, TinyRedis copy.java");
        assertThat(folder.resolve("week3/cards/102/card.txt")).content(UTF_8).contains("> PEXPIRE", "03-expiration.md");
        assertThat(folder.resolve("week3/cards/104/card.txt")).content(UTF_8).contains("does not compile", "addExactly");
    }

    private void submit(String name, String prefix, Map<String, String> sources, UnaryOperator<String> edit)
            throws IOException {
        Path file = Files.createDirectories(folder.resolve("submissions")).resolve(name);
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(file))) {
            for (Map.Entry<String, String> source : sources.entrySet()) {
                zip.putNextEntry(new ZipEntry(prefix + source.getKey()));
                zip.write(edit.apply(source.getValue()).getBytes(UTF_8));
            }
        }
    }

    private String run(Fence commands) throws IOException, InterruptedException {
        assertThat(Files.writeString(folder.resolve("readis"), LAUNCHER).toFile().setExecutable(true)).isTrue();
        Path output = folder.resolve("output");
        ProcessBuilder builder = new ProcessBuilder("sh", "-c", String.join("\n", commands.lines()))
                .directory(folder.toFile()).redirectErrorStream(true).redirectOutput(output.toFile());
        builder.environment().put("JDK", System.getProperty("java.home"));
        builder.environment().put("READIS_CLASSES", System.getProperty("java.class.path"));
        Process shell = builder.start();
        try {
            assertThat(shell.waitFor(Duration.ofMinutes(5))).as("finished in time").isTrue();
        } finally {
            shell.descendants().forEach(ProcessHandle::destroyForcibly);
            shell.destroyForcibly();
        }
        assertThat(shell.exitValue()).as(Repository.read(output)).isZero();
        return Repository.read(output);
    }
}
