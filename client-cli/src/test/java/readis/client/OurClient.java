package readis.client;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import readis.client.RealRedis.Outcome;

/// Runs `readis cli` in this process. Input and output have one character per byte.
final class OurClient {

    private OurClient() {
    }

    /// The REPL of `readis cli -c`, not connected yet. Its output is discarded.
    static ReplSession repl(Dialogue.Connector server, ReplyFormatter form) {
        PrintStream ignored = new PrintStream(OutputStream.nullOutputStream());
        return new ReplSession(Target.DEFAULT, server, true, form, new Screen(ignored, ignored), () -> 0);
    }

    static Outcome run(String... words) {
        return run(Map.of(), "", List.of(words));
    }

    static Outcome run(Map<String, String> environment, String input, List<String> words) {
        InputStream in = new ByteArrayInputStream(input.getBytes(StandardCharsets.ISO_8859_1));
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        Screen screen = new Screen(new PrintStream(out), new PrintStream(err));
        int status = new Main(screen, in, environment).run(words.toArray(String[]::new));
        return new Outcome(out.toString(StandardCharsets.ISO_8859_1), err.toString(StandardCharsets.UTF_8), status);
    }
}
