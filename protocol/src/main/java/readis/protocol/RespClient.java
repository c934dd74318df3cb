package readis.protocol;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/// A blocking RESP client: sends requests and waits for their replies. The REPL, MIGRATE and the tools all use it.
///
/// The caller supplies the connection, and with it the timeouts. Owned by one thread.
public final class RespClient {

    private static final int READ_SIZE = 16 * 1024;

    /// The receiving half of a connection.
    @FunctionalInterface
    public interface Input {
        /// Waits for bytes, puts them into `buffer` and returns their number, or -1 at the end of the stream.
        int read(ByteBuffer buffer) throws IOException;
    }

    /// The sending half of a connection.
    @FunctionalInterface
    public interface Output {
        /// Waits until it can send, and removes what it has sent from `pending`.
        void write(WireBuffer pending) throws IOException;
    }

    private final Input input;
    private final Output output;
    private final ByteBuffer received = ByteBuffer.allocate(READ_SIZE).limit(0);
    private final ReplyDecoder decoder = new ReplyDecoder();

    public RespClient(Input input, Output output) {
        this.input = input;
        this.output = output;
    }

    /// Sends the requests as one pipeline.
    public void send(List<Request> requests) throws IOException {
        WireBuffer pending = new WireBuffer();
        requests.forEach(request -> RequestEncoder.encode(request, pending));
        while (!pending.isEmpty()) {
            output.write(pending);
        }
    }

    /// Waits for the next reply.
    ///
    /// @throws IOException if the connection ends first, or the bytes are not RESP
    public Reply receive() throws IOException {
        Optional<Reply> reply = poll();
        while (reply.isEmpty()) {
            reply = poll();
        }
        return reply.get();
    }

    /// Returns the next reply if at most one read completes it.
    public Optional<Reply> poll() throws IOException {
        Optional<Reply> buffered = decode();
        if (buffered.isPresent()) {
            return buffered;
        }
        fill();
        return decode();
    }

    private Optional<Reply> decode() throws IOException {
        return switch (decoder.decode(received)) {
            case Decoded.Complete<Reply>(Reply reply) -> Optional.of(reply);
            case Decoded.Incomplete<Reply> _ -> Optional.empty();
            case Decoded.Malformed<Reply>(Bytes reason) -> throw new IOException(reason.toString());
        };
    }

    private void fill() throws IOException {
        try {
            if (input.read(received.clear()) < 0) {
                throw new EOFException("Server closed the connection");
            }
        } finally {
            // Also after a timeout, or the previous replies would be decoded again.
            received.flip();
        }
    }
}
