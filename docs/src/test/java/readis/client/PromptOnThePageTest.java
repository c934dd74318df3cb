package readis.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import readis.server.TestServer;
import readis.server.WireClient;

/// The evening at the prompt that chapter 14 shows is held with a server, and must look as it does there.
class PromptOnThePageTest {

    private static final Pattern SHOWN = Pattern.compile("(?s)\n```repl\n(.*?)```\n");
    private static final Pattern TYPED = Pattern.compile("127\\.0\\.0\\.1:6379[^>]*> ?(.*)");

    @Test
    void anEveningAtThePromptLooksAsOnThePage() throws IOException {
        Matcher page = SHOWN.matcher(Files.readString(Path.of("14-client.md")));
        assertThat(page.find()).isTrue();
        try (TestServer server = TestServer.start(); WireClient speaker = server.connect();
                ReplUser user = ReplUser.at(server.port())) {
            TYPED.matcher(page.group(1)).results().forEach(typed -> type(typed.group(1), user, speaker));
            assertThat(String.join("\n", user.screen())).isEqualTo(page.group(1) + user.awaitPrompt());
        }
    }

    /// At the empty prompt, the user waits for a message and presses Ctrl-C.
    private static void type(String line, ReplUser user, WireClient speaker) {
        if (!line.isEmpty()) {
            user.call(line);
            return;
        }
        speaker.call("PUBLISH news \"it rains\"");
        user.read(3);
        user.endLine(ReplUser.CTRL_C);
    }
}
