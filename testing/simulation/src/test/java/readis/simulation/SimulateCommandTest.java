package readis.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import readis.laws.Law;

/// The command, in processes of its own.
@Tag("ci")
class SimulateCommandTest {

    @TempDir
    private Path folder;

    /// Returns standard error and then standard output, which stay in the files `errors` and `output`.
    private String simulate(int status, String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1", "--enable-native-access=ALL-UNNAMED", "-cp",
                System.getProperty("java.class.path"), SimulateCommand.class.getName()));
        command.add(1, "-Dos.version=" + String.join("", arguments)); // as if each ran on another machine
        command.addAll(List.of(arguments));
        Path output = folder.resolve("output");
        Path errors = folder.resolve("errors");
        Process process = new ProcessBuilder(command).directory(folder.toFile()).redirectError(errors.toFile())
                .redirectOutput(output.toFile()).start();
        try {
            assertThat(process.waitFor(5, TimeUnit.MINUTES)).isTrue();
            String printed = Files.readString(errors) + Files.readString(output);
            assertThat(process.exitValue()).as(printed).isEqualTo(status);
            return printed;
        } finally {
            process.destroyForcibly();
        }
    }

    @Test
    @Tag("slow")
    @Law("SIM-1")
    void aTraceDependsNeitherOnTheProcessNorOnEarlierRuns() throws IOException, InterruptedException {
        for (String scenario : List.of("sentinel", "cluster")) {
            assertThat(simulate(0, scenario, "--seed", "7", "--trace", "one")).contains("No violation.");
            assertThat(simulate(0, scenario, "--seed", "6", "--runs", "2", "--trace", "two"))
                    .contains("2/2 runs", "with a failover");
            assertThat(Files.mismatch(folder.resolve("one"), folder.resolve("two"))).isEqualTo(-1);
        }
    }

    @Test
    void aTimeBudgetEndsTheRunsEarly() throws IOException, InterruptedException {
        Files.writeString(folder.resolve("script"), "standalone a\na> PING");
        assertThat(simulate(0, "script", "--runs", "1000", "--minutes", "0.000001")).startsWith("1/1000 runs")
                .contains("No violation.");
    }

    @Test
    void aViolationAndABadScriptHaveTheirExitStatus() throws IOException, InterruptedException {
        Files.writeString(folder.resolve("script"), "standalone a\na> PING\nexpect PANG");
        assertThat(simulate(1, "script")).contains("'PANG' is not in the reply: PONG");
        Files.writeString(folder.resolve("script"), "standalone a\nin 5ms wait 1s");
        assertThat(simulate(2, "script")).contains("line 2: unknown step 'wait'");
    }

    @Test
    void theAppendsAreCountedForOneRunAndForSeveral() throws IOException, InterruptedException {
        String counts = "The clients' appends: \\d+ acknowledged, 0 of them lost";
        Files.writeString(folder.resolve("script"), "standalone a\nload\nwait 1s");
        assertThat(simulate(0, "script")).containsPattern(counts);
        assertThat(simulate(0, "script", "--runs", "2")).containsPattern(counts);
    }

    @Test
    void theLegendGoesToStandardError() throws IOException, InterruptedException {
        Files.writeString(folder.resolve("script"), "standalone a\na> PING");
        simulate(0, "script");
        assertThat(folder.resolve("errors")).content().contains("a: master", "Columns:", "docs/reference/simulator.md");
        assertThat(folder.resolve("output")).content().contains("PONG").doesNotContain("a: master", "Columns:");
    }

    @Test
    void theHelpShowsNoFieldName() throws IOException, InterruptedException {
        assertThat(simulate(0, "-h")).contains("Usage: readis simulate").doesNotContainPattern("<\\w+>");
    }
}
