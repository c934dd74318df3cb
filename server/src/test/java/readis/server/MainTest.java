package readis.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

class MainTest {

    private final StringWriter output = new StringWriter();
    private final CommandLine readis = Main.commandLine().setOut(new PrintWriter(output));

    @ParameterizedTest
    @ValueSource(strings = {"server --help", "server -h", "sentinel --help", "sentinel -h"})
    void everySubcommandHasHelp(String arguments) {
        String[] words = arguments.split(" ");
        assertThat(readis.execute(words)).isZero();
        assertThat(output.toString()).contains("Usage: readis " + words[0]);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "rdb Q7v", "bench -a Q7v", "--password=Q7v"})
    void otherArgumentsLeadToTheLauncherAndAreNotQuoted(String arguments) {
        assertThat(readis.setErr(new PrintWriter(output)).execute(arguments.split(" "))).isEqualTo(2);
        assertThat(output.toString()).contains("./readis help").doesNotContain("Q7v");
    }

    /// The version itself is in the jars, which not every test has.
    @ParameterizedTest
    @ValueSource(strings = {"--version", "server --version", "server -v", "sentinel --version"})
    void theVersionNamesBothServers(String arguments) {
        assertThat(readis.execute(arguments.split(" "))).isZero();
        assertThat(output.toString())
                .matches("Readis \\S+ \\(speaks as Redis (7\\.\\S+)\\) v=\\1 commit=(\\p{XDigit}{8,}|unknown)\\R");
    }
}
