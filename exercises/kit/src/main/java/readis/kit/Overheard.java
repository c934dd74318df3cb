package readis.kit;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// What the house logs while a test runs: a server does not tell its client which bug ended the connection, but it
/// tells its log.
final class Overheard {

    private static final int MOST_BYTES = 1 << 16;
    private static final Pattern STUB = Pattern.compile("UnsupportedOperationException: (\\w+ task \\d+: [^\\n]*)");
    private static final Pattern BUG =
            Pattern.compile("(?m)^([\\w.]+(?:Exception|Error)\\b[^\\n]*)\\n\\s*at (readis[^\\n]*)");

    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream() {
        @Override
        public synchronized void write(byte[] some, int from, int length) {
            if (size() < MOST_BYTES) {
                super.write(some, from, length);
            }
        }
    };

    /// Where the log has to go.
    PrintStream stream() {
        return new PrintStream(bytes, true, StandardCharsets.UTF_8);
    }

    void forget() {
        bytes.reset();
    }

    /// What a blanked method said in the server; empty when none was reached.
    String stub() {
        Matcher stub = STUB.matcher(text());
        return stub.find() ? stub.group(1).strip() : "";
    }

    /// The first exception in the log, and where it came from; empty when there is none.
    String bug() {
        Matcher bug = BUG.matcher(text());
        return bug.find() ? "\nthe server's log: " + bug.group(1).strip() + "\n  at " + bug.group(2).strip() : "";
    }

    String text() {
        return bytes.toString(StandardCharsets.UTF_8);
    }
}
