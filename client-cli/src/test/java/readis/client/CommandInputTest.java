package readis.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class CommandInputTest {

    @Test
    void lookingForAMarkReadsNothingAfterACompleteLine() throws IOException {
        assertThat(CommandInput.readStart(new ByteArrayInputStream(new byte[] {'a', '\n', 'b'}))).hasToString("a\n");
    }
}
