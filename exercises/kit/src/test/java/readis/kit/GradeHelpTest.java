package readis.kit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.Help.Ansi;

/// `grade --help` and `grade -V`.
class GradeHelpTest {

    /// The launcher prints this file, so that it need not build the grader.
    private static final Path SAVED_HELP = Path.of("grade-help.txt");

    @Test
    void theSavedHelpIsUpToDate() throws IOException {
        String help = new Grade().commandLine().getUsageMessage(Ansi.OFF);
        if (Boolean.getBoolean("regenerate")) {
            Files.writeString(SAVED_HELP, help);
        }
        assertThat(Files.readString(SAVED_HELP)).as("%s; to update it, run this test with -Dregenerate=true", SAVED_HELP)
                .isEqualToNormalizingNewlines(help);
        assertThat(help).as("a field's name instead of a label").doesNotContainPattern("<\\w+>");
    }

    @Test
    void theVersionIsPrinted() {
        StringWriter output = new StringWriter();
        assertThat(new Grade().commandLine().setOut(new PrintWriter(output)).execute("-V")).isZero();
        assertThat(output.toString()).matches("readis grade \\S+\\R");
    }
}
