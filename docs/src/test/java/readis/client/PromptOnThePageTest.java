package readis.client;

import static org.assertj.core.api.Assertions.assertThat;
import static readis.build.Await.await;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.RespVersion;
import readis.server.TestServer;
import readis.server.WireClient;

/// The evening at the prompt that chapter 14 shows is held with a server, and must look as it does there.
class PromptOnThePageTest {

    private static final Pattern SHOWN = Pattern.compile("(?s)\n```repl\n(.*?)```\n");
    private static final Pattern TYPED = Pattern.compile("(127\\.0\\.0\\.1:6379\\S*> )(.*)");
    private static final long EVENING_NS = 8_410_000_000L;

    private final ByteArrayOutputStream screen = new ByteArrayOutputStream();
    private long now;

    @Test
    void anEveningAtThePromptLooksAsOnThePage() throws IOException, InterruptedException {
        Matcher page = SHOWN.matcher(Files.readString(Path.of("14-client.md")));
        assertThat(page.find()).isTrue();
        try (TestServer server = TestServer.start(); WireClient speaker = server.connect();
                Dialogue dialogue = dialogue(server.port())) {
            dialogue.connect();
            PrintStream out = new PrintStream(screen, true, StandardCharsets.UTF_8);
            Shell shell = new Shell(dialogue, ReplyFormatter.TERMINAL, new Screen(out, out), new Documentation(dialogue),
                    () -> now);
            for (String line : page.group(1).lines().toList()) {
                Matcher typed = TYPED.matcher(line);
                if (typed.matches()) {
                    out.print(dialogue.prompt().replace(":" + server.port(), ":6379") + typed.group(2) + "\n");
                    type(typed.group(2), shell, dialogue, speaker);
                }
            }
        }
        assertThat(screen.toString(StandardCharsets.UTF_8)).isEqualTo(page.group(1));
    }

    private static Dialogue dialogue(int port) {
        Target target = new Target(new Address.Tcp("127.0.0.1", port), Optional.empty(), 0, RespVersion.RESP2);
        return new Dialogue(target, SocketConnection::open, new Dialogue.Listener() {
            @Override
            public void pushed(Reply push) {
                throw new IllegalStateException("nobody asked for " + push);
            }

            @Override
            public void notice(String text) {
                throw new IllegalStateException(text);
            }
        });
    }

    /// Whoever subscribes reads until somebody has spoken, and presses Ctrl-C.
    private void type(String line, Shell shell, Dialogue dialogue, WireClient speaker) throws InterruptedException {
        if (!line.startsWith("SUBSCRIBE")) {
            shell.run(Bytes.of(line));
            return;
        }
        Thread reader = Thread.ofVirtual().start(() -> shell.run(Bytes.of(line)));
        await(() -> !speaker.call("PUBLISH news \"it rains\"").toString().contains("value=0"));
        await(() -> screen.toString(StandardCharsets.UTF_8).contains("it rains"));
        screen.writeBytes("^C".getBytes(StandardCharsets.UTF_8));
        now = EVENING_NS;
        dialogue.interrupt();
        reader.join();
    }
}
