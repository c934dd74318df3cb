package readis.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import readis.client.CannedServer.Step;
import readis.client.RealRedis.Outcome;

/// Files with a byte-order mark. The server replies only once it has received the expected bytes.
@Timeout(20)
class CommandInputTest {

    private static final String MARK = "\u00ef\u00bb\u00bf";

    @Test
    void aMarkIsSkippedBeforeEachCommandAndKeptInAValue() throws IOException {
        String twoFiles = MARK + "SELECT 2\r\n" + MARK + "SET fruit " + MARK + "pear\r\n";
        List<Step> steps = List.of(new Step("$6\r\nSELECT", "+OK\r\n"), new Step("$3\r\nSET", ""),
                new Step(MARK + "pear", "+OK\r\n"));
        assertThat(CannedServer.run(steps, twoFiles).out()).isEqualTo("OK\nOK\n");
        assertThat(CannedServer.run(List.of(new Step(MARK + "pear", "+OK\r\n")), MARK + "pear", "-x", "SET", "fruit").out())
                .isEqualTo("OK\n");
    }

    @Test
    void pipeModeSkipsOnlyTheLeadingMark() throws IOException {
        String commands = "SELECT 2\r\nSET fruit " + MARK + "pear\r\n";
        List<Step> steps = List.of(new Step(CannedServer.NEXT + commands, "-ERR received\r\n"));
        assertThat(CannedServer.run(steps, MARK + commands, "--pipe").err()).startsWith("ERR received");
    }

    @Test
    void lookingForAMarkReadsNothingAfterACompleteLine() throws IOException {
        assertThat(CommandInput.readStart(new ByteArrayInputStream(new byte[] {'a', '\n', 'b'}))).hasToString("a\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-16LE", "UTF-16BE"})
    void commandsInUtf16AreRefused(Charset charset) throws IOException {
        String input = new String("\uFEFFSELECT 2\r\n".getBytes(charset), StandardCharsets.ISO_8859_1);
        List<Step> steps = List.of(new Step("S", "-ERR received\r\n"));
        Outcome refused = new Outcome("", "The commands start with a UTF-16 byte-order mark. Save them as UTF-8.\n", 1);
        assertThat(CannedServer.run(steps, input)).isEqualTo(refused);
        assertThat(CannedServer.run(steps, input, "--pipe")).isEqualTo(refused);
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void aScriptIsSentAsUtf8WithoutItsMark(Charset charset, @TempDir Path folder) throws IOException {
        Path script = Files.writeString(folder.resolve("a.lua"), "\uFEFFreturn '\u00e4'", charset);
        List<Step> steps = List.of(new Step("$11\r\nreturn '\u00c3\u00a4'", "+OK\r\n"));
        assertThat(CannedServer.run(steps, "", "--eval", script.toString()).out()).isEqualTo("OK\n");
    }
}
