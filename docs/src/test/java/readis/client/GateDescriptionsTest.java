package readis.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/// Keeps the gate descriptions of the REPL and the web console in step with the server's gates.
class GateDescriptionsTest {

    private static final Path GATE_LIST = Path.of("../server/src/main/java/readis/server/GateList.java");
    private static final Path CONSOLE = Path.of("../runtime/admin/src/main/resources/readis/server/admin/console/xray.js");
    /// XRAY reports only the gates that apply to a client's request.
    private static final Pattern CLIENT_GATE = Pattern.compile("gate\\(\"([^\"]+)\",[^\"]*\\bCLIENT\\b");

    @Test
    void theReplAndTheConsoleDescribeEveryGateAlike() throws IOException {
        List<String> gates = CLIENT_GATE.matcher(Files.readString(GATE_LIST)).results().map(gate -> gate.group(1)).toList();
        String console = Files.readString(CONSOLE);
        assertThat(gates).contains("words", "snapshot");
        for (String gate : gates) {
            assertThat(GateDescriptions.condition(gate)).as("the REPL's description of the gate '%s'", gate)
                    .hasValueSatisfying(text -> assertThat(console).contains("[\"%s\", \"%s\"]".formatted(gate, text)));
        }
    }
}
