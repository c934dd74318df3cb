package readis.server.tools;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/// Behaviour common to all tools, with or without a terminal.
class ToolsMainTest {

    /// What picocli shows for a value that has no label.
    private static final String FIELD_NAME = "<\\w+>";

    private final StringWriter output = new StringWriter();
    private final CommandLine readis = ToolsMain.commandLine().setOut(new PrintWriter(output));

    @ParameterizedTest
    @ValueSource(strings = {"bench", "rdb", "aof", "cluster", "failover-demo", "check"})
    void everySubcommandHasHelp(String name) {
        for (String option : List.of("--help", "-h")) {
            output.getBuffer().setLength(0);
            assertThat(readis.execute(name, option)).as(option).isZero();
            assertThat(output.toString()).contains("Usage: readis " + name).doesNotContainPattern(FIELD_NAME);
        }
    }

    @Test
    void theNumberOfMastersIsShownAsOptional() {
        assertThat(readis.execute("cluster", "--help")).isZero();
        assertThat(output.toString()).contains("[MASTERS]");
    }

    @Test
    void aBenchmarkWithoutRoundsIsRefused() {
        assertThat(readis.setErr(new PrintWriter(output)).execute("bench", "--wide", "--rounds", "0")).isEqualTo(2);
        assertThat(output.toString()).contains("--rounds must be at least 1, not 0");
    }

    @ParameterizedTest
    @CsvSource({"bench -a Q7v, -a", "bench -aQ7v, -a", "bench --password=Q7v, --password", "bench redis://:Q7v@h, redis"})
    void anUnknownArgumentIsNamedWithoutItsValue(String arguments, String name) {
        assertThat(readis.setErr(new PrintWriter(output)).execute(arguments.split(" "))).isEqualTo(2);
        assertThat(output.toString()).contains("'" + name + "'").doesNotContain("Q7v");
    }
}
