package readis.client;

import static org.assertj.core.api.Assertions.assertThat;
import static readis.build.Await.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import readis.protocol.Reply;
import readis.server.TestServer;
import readis.server.WireClient;

/// Reruns the book's XRAY samples and compares the output, ignoring times and bucket numbers.
class XrayOnThePageTest {

    private static final Pattern SHOWN = Pattern.compile("(?s)\n```xray\n(.*?)```\n");

    @Test
    void anXrayLooksAsOnThePage(@TempDir Path folder) throws IOException {
        Matcher page = SHOWN.matcher(Files.readString(Path.of("11-observability.md")));
        assertThat(page.find()).isTrue();
        StringBuilder screen = new StringBuilder();
        try (TestServer server = TestServer.start("--enable-xray-command", "yes", "--appendonly", "yes", "--dir",
                folder.toString()); WireClient client = server.connect()) {
            await(() -> client.call("INFO persistence").toString().contains("aof_enabled:1"));
            page.group(1).lines().filter(line -> line.startsWith("> ")).forEach(line -> {
                Reply reply = client.call(line.substring(2));
                screen.append(line).append('\n').append(new XrayPicture(ReplyFormatter.TERMINAL).format(reply));
            });
        }
        assertThat(withoutChance(screen.toString())).isEqualTo(withoutChance(page.group(1)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"../README.md", "00-first-hour.md"})
    void anExcerptIsPartOfWhatTheReplShows(String file) throws IOException {
        Matcher page = SHOWN.matcher(Files.readString(Path.of(file)));
        assertThat(page.find()).isTrue();
        List<String> lines = withoutChance(page.group(1)).lines().toList();
        try (TestServer server = TestServer.start("--enable-xray-command", "local");
                ReplUser user = ReplUser.at(server.port())) {
            String shown = withoutChance(user.call(lines.getFirst().substring("> ".length())));
            assertThat(shown.lines()).containsSubsequence(lines.subList(1, lines.size()));
        }
    }

    private static String withoutChance(String text) {
        return text.replaceAll("(?m)^ *[0-9]+ ns", "  1 ns").replaceAll("bucket [0-9]+", "bucket 1");
    }
}
