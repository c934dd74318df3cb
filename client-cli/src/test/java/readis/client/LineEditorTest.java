package readis.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Optional;
import org.jline.terminal.Size;
import org.jline.terminal.impl.LineDisciplineTerminal;
import org.junit.jupiter.api.Test;
import readis.laws.Law;

/// The keys that work on words, and the redrawing of a line.
class LineEditorTest {

    private static final String UP = "\033[A";
    private static final String HOME = "\033[H";
    private static final String CTRL_LEFT = "\033[1;5D";
    private static final String ALT_LEFT = "\033[1;3D";
    private static final String ALT_RIGHT = "\033[1;3C";
    private static final String ALT_BACKSPACE = "\033\177";
    private static final String CTRL_W = "\027";

    /// @param line what Enter sent
    /// @param output all that the editor wrote to the terminal
    private record Result(String line, String output) {
    }

    @Test
    void wordKeysStopAtAColon() throws IOException {
        assertThat(enter("GET user:1000:name" + CTRL_LEFT + "nick").line()).isEqualTo("GET user:1000:nickname");
        assertThat(enter("GET user:1000:name" + ALT_LEFT + "nick").line()).isEqualTo("GET user:1000:nickname");
        assertThat(enter("user:1000:name" + HOME + ALT_RIGHT + "2").line()).isEqualTo("user:21000:name");
        assertThat(enter("GET user:1000:name" + ALT_BACKSPACE + "age").line()).isEqualTo("GET user:1000:age");
    }

    @Test
    void ctrlWDeletesBackToASpace() throws IOException {
        assertThat(enter("GET user:1000:name" + CTRL_W + "k").line()).isEqualTo("GET k");
    }

    @Test
    void tabCompletesTheWordAfterAnEmoji() throws IOException {
        assertThat(enter("SET mood 😀 GE\t").line()).isEqualTo("SET mood 😀 GET ");
    }

    @Test
    @Law("CLI-11")
    void upDrawsBothHalvesOfAnEmoji() throws IOException {
        assertThat(enter(UP + UP, "SET mood 😀", "SET mood 😢").output()).containsSubsequence("😢", "😀");
    }

    /// A terminal adds a combining accent to the letter on the screen, so only a new letter removes the old accent.
    /// `TypingProperties` cannot check this, because JLine's emulator does not combine.
    @Test
    @Law("CLI-11")
    void upDrawsALetterAgainWhenItsAccentChanges() throws IOException {
        String acute = "cafe\u0301";
        String grave = "cafe\u0300";
        assertThat(enter(UP + UP + UP, "cafe", grave, acute).output()).containsSubsequence(acute, grave, "cafe");
    }

    /// Presses `keys` and Enter in a new editor with this history.
    private static Result enter(String keys, String... history) throws IOException {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        try (LineDisciplineTerminal terminal = new LineDisciplineTerminal("test", "screen", output, UTF_8)) {
            terminal.setSize(Size.of(80, 24));
            terminal.enterRawMode();
            Hints hints = new Hints(SampleDocs.docs());
            LineEditor editor = new LineEditor(terminal, () -> hints, () -> false, Optional.empty(), false, false);
            for (String line : history) {
                editor.reader().getHistory().add(line);
            }
            terminal.processInputBytes((keys + "\r").getBytes(UTF_8));
            String line = editor.read("> ", false).orElseThrow();
            return new Result(line, output.toString(UTF_8));
        }
    }
}
