package readis.server.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import readis.build.NotOnWindows;
import readis.build.Processes;

/// What the checker does differently for the book's program.
class TinyRedisCheckTest {

    private static final Path ROOT = Path.of("../..");
    private static final Pattern CHECK = Pattern.compile("\\./readis check (--.*) -- java .*TinyRedis");

    @TempDir
    private Path folder;

    @Test
    void everyStepIsAHeadingOfTheBook() throws IOException {
        for (String step : Catalog.stages().stream().flatMap(stage -> BookSteps.of(stage).stream()).distinct().toList()) {
            String[] parts = step.split("#", 2);
            assertThat(Files.readAllLines(ROOT.resolve(parts[0])).stream().filter(line -> line.startsWith("#"))
                    .map(line -> line.toLowerCase(Locale.ROOT).replaceAll("[^\\w -]", "").strip().replace(' ', '-')))
                    .as(step).contains(parts[1]);
        }
    }

    @Test
    void everyStageThatTheBookRunsHasAStepOrIsATask() throws IOException {
        List<Stage> stages = new ArrayList<>();
        try (Stream<Path> files = Files.list(ROOT.resolve("docs"))) {
            for (Path page : files.filter(file -> file.toString().endsWith(".md")).toList()) {
                CHECK.matcher(Files.readString(page)).results().forEach(check -> stages.addAll(
                        CommandLine.populateCommand(new Selection(), check.group(1).split(" ", -1)).stages()));
            }
        }
        assertThat(stages).filteredOn(stage -> !stage.track().name().equals("your-turn")).isNotEmpty()
                .allSatisfy(stage -> assertThat(BookSteps.of(stage)).as(stage.name()).isPresent());
    }

    @Test
    @Tag("ci")
    @NotOnWindows("the stand-in for Java is a shell script")
    void aFailedStageNamesTheStepOnlyForTinyRedis() throws Exception {
        Files.writeString(Files.createDirectory(folder.resolve("mine")).resolve("run.sh"), "exit 1");
        assertThat(check("25", "sh", "mine/run.sh")).contains("Read:    docs/13-server.md", "Compare: ");
        Files.createFile(folder.resolve("mine/TinyRedis.java"));
        assertThat(check("25", "sh", "mine/run.sh")).contains("Read:    docs/redis-in-one-file.md#step-1-one-client")
                .doesNotContain("Compare: ");
    }

    @Test
    @Tag("ci")
    @NotOnWindows("the stand-in for Java is a shell script")
    void theCheckersJdkReplacesOnlyAnOlderOne() throws Exception {
        Files.copy(ROOT.resolve("docs/examples/TinyRedis.java"), folder.resolve("TinyRedis.java"));
        assertThat(check("1.8.0_452", "java", "TinyRedis.java")).contains("Bind to a port").doesNotContain("FAILED");
        assertThat(check("99", "java", "TinyRedis.java")).contains("FAILED", "stand-in").doesNotContain("needs Java");
    }

    @Test
    @Tag("ci")
    @NotOnWindows("the stand-in for Java is a shell script")
    void anOlderJavaThatItCannotReplaceIsNamedWithBothVersions() throws Exception {
        assertThat(check("17.0.15", "bin/java", "TinyRedis.java"))
                .contains("TinyRedis needs Java 25, but 'bin/java' is Java 17.");
    }

    /// Checks the first stage, with a `java` of this version first on the PATH, which runs no program.
    private String check(String version, String... command) throws IOException, InterruptedException {
        Path standIn = Files.writeString(Files.createDirectories(folder.resolve("bin")).resolve("java"),
                "#!/bin/sh\necho 'stand-in version \"" + version + "\"' >&2\n");
        assertThat(standIn.toFile().setExecutable(true)).isTrue();
        List<String> words = new ArrayList<>(List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "--enable-native-access=ALL-UNNAMED", "-Djava.io.tmpdir=" + folder,
                "-cp", System.getProperty("java.class.path"), Main.class.getName(), "--timeout=60", "--stage=jm1", "--"));
        words.addAll(List.of(command));
        Path output = folder.resolve("output");
        ProcessBuilder checker = new ProcessBuilder(words).directory(folder.toFile()).redirectErrorStream(true)
                .redirectOutput(output.toFile());
        checker.environment().put("PATH", standIn.getParent() + File.pathSeparator + System.getenv("PATH"));
        Processes.run(Duration.ofMinutes(5), checker);
        return Files.readString(output);
    }

    static final class Main {

        public static void main(String[] arguments) {
            System.exit(new CommandLine(new CheckCommand()).execute(arguments));
        }
    }
}
