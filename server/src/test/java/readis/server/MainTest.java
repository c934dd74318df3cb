package readis.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/// Behaviour common to all subcommands, with or without a terminal.
class MainTest {

    private final StringWriter output = new StringWriter();
    private final CommandLine readis = Main.commandLine().setOut(new PrintWriter(output));

    @ParameterizedTest
    @ValueSource(strings = {"server", "sentinel", "bench", "rdb", "aof", "cluster", "failover-demo"})
    void everySubcommandHasHelp(String name) {
        assertThat(readis.execute(name, "--help")).isZero();
        assertThat(output.toString()).contains("Usage: readis " + name);
    }

    /// The version itself is in the jars, which not every test has.
    @ParameterizedTest
    @ValueSource(strings = {"--version", "server --version", "server -v", "sentinel --version"})
    void theVersionNamesBothServers(String arguments) {
        assertThat(readis.execute(arguments.split(" "))).isZero();
        assertThat(output.toString()).matches("Readis \\S+ \\(speaks as Redis 7\\.\\S+\\)\\R");
    }
}
