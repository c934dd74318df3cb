package readis.server.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class LogEntriesTest {

    private static final String TEXT = "WARN a \"b\" \\\nINFO \tc\n";

    @AfterEach
    void restoreDefaults() {
        LogOutput.useFormat("legacy");
        LogOutput.useRole(() -> LogFormat.Role.PRIMARY);
    }

    private static String written(String format, String text) throws IOException {
        LogOutput.useFormat(format);
        ByteArrayOutputStream console = new ByteArrayOutputStream();
        try (LogOutput output = new LogOutput(Optional.empty(), console)) {
            output.write(text.getBytes(StandardCharsets.UTF_8));
            output.flush();
            output.flush();
        }
        return console.toString(StandardCharsets.UTF_8).replaceFirst("\\d\\d \\w{3} \\d{4} [\\d:.]{12}", "TIME")
                .replaceFirst(Long.toString(ProcessHandle.current().pid()), "7");
    }

    @Test
    void aStructuredEntryIsOneLineWhateverItsText() throws IOException {
        assertThat(written("json", TEXT)).isEqualTo("""
                {"pid":7,"role":"primary","timestamp":"TIME","level":"warning","message":"a \\"b\\" \\\\\\nINFO \\u0009c"}
                """);
        assertThat(written("logfmt", TEXT)).isEqualTo("""
                pid=7 role=primary timestamp="TIME" level=warning message="a \\"b\\" \\\\\\nINFO \\u0009c"
                """);
    }

    @Test
    void theLegacyFormatShowsRoleAndLevelAsRedisDoes() throws IOException {
        LogOutput.useRole(() -> LogFormat.Role.REPLICA);

        assertThat(written("legacy", TEXT)).isEqualTo("7:S TIME # a \"b\" \\\nINFO \tc\n");
    }

    @Test
    void outputWithoutALevelIsAnEntryOnlyInAStructuredLog() throws IOException {
        assertThat(written("legacy", "a dump\n")).isEqualTo("a dump\n");
        assertThat(written("json", "a dump\n")).endsWith("\"level\":\"notice\",\"message\":\"a dump\"}\n");
    }
}
