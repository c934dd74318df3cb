package readis.client;

import java.io.IOException;
import java.io.InputStream;
import readis.protocol.ByteOrderMark;
import readis.protocol.Bytes;

/// Commands that come from a file, by a pipe or by pasting.
///
/// redis-cli sends a byte-order mark as part of the first command's name. If that is SELECT, the later writes go to the
/// wrong database.
final class CommandInput {

    private CommandInput() {
    }

    /// Reads as many bytes as a mark can have, and returns them [#withoutMark]. It stops at a line end, so that a complete
    /// command never waits for more input.
    static Bytes readStart(InputStream input) throws IOException {
        StringBuilder start = new StringBuilder();
        for (int next = input.read(); next >= 0; next = input.read()) {
            start.append((char) next);
            if (next == '\n' || start.length() == ByteOrderMark.UTF_8.length()) {
                break;
            }
        }
        return withoutMark(Bytes.ofLatin1(start.toString()));
    }

    /// `commands` without a leading UTF-8 mark.
    ///
    /// @throws Failure for UTF-16, since converting it would change the bytes of values and invalidate RESP's lengths
    static Bytes withoutMark(Bytes commands) {
        if (ByteOrderMark.of(commands).isUtf16()) {
            throw new Failure("The commands start with a UTF-16 byte-order mark. Save them as UTF-8.");
        }
        return ByteOrderMark.strip(commands);
    }
}
