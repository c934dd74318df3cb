package readis.replication;

import java.nio.ByteBuffer;
import java.util.Optional;

/// Reassembles the lines that a master sends before the stream starts.
final class ReplyLine {

    private static final int LONGEST = 1024;

    private final StringBuilder begun = new StringBuilder();

    /// Returns the next complete line without its terminator, truncated if it is too long. Later bytes stay in `bytes`.
    Optional<String> next(ByteBuffer bytes) {
        while (bytes.hasRemaining()) {
            char letter = (char) (bytes.get() & 0xff);
            if (letter == '\n') {
                String line = begun.toString();
                begun.setLength(0);
                return Optional.of(line);
            }
            if (letter != '\r' && begun.length() < LONGEST) {
                begun.append(letter);
            }
        }
        return Optional.empty();
    }
}
