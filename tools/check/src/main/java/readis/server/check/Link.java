package readis.server.check;

import java.io.Closeable;
import java.io.IOException;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import readis.protocol.Decoded;
import readis.protocol.Reply;
import readis.protocol.ReplyDecoder;

/// A connection to the program. It is non-blocking because Java's blocking sockets have no write timeout, and its buffers
/// are bounded because the program may send without end. One thread uses it at a time.
final class Link implements Closeable {

    /// Twice the largest value that a stage stores.
    static final int MAX_MESSAGE = 2 << 20;
    private static final long SPLIT_PAUSE_MILLIS = 3;

    private final SocketChannel channel;
    private final Selector selector = Selector.open();
    /// Holds all replies to the deepest pipeline, since a server with blocking writes stops reading until they are taken.
    private final ByteBuffer input = ByteBuffer.allocate(512 << 10).flip();
    private boolean ended;

    Link(SocketChannel channel) throws IOException {
        this.channel = channel;
        channel.setOption(StandardSocketOptions.TCP_NODELAY, true).configureBlocking(false);
    }

    /// Sends all bytes. If the peer has closed the connection, the next read reports that.
    void send(String bytes, Deadline deadline) {
        ByteBuffer output = StandardCharsets.ISO_8859_1.encode(bytes);
        try {
            for (channel.write(output); output.hasRemaining() && !ended; channel.write(output)) {
                if (deadline.isOver()) {
                    throw new StageFailure("The program stopped reading: it accepted %s of %s bytes %s."
                            .formatted(output.position(), bytes.length(), deadline.within()));
                }
                boolean hasRoom = input.remaining() < input.capacity();
                selectAndRead(SelectionKey.OP_WRITE | (hasRoom ? SelectionKey.OP_READ : 0), deadline);
            }
        } catch (IOException closed) {
            selectAndRead(SelectionKey.OP_READ, deadline);
            ended = true;
        }
    }

    /// Pauses first, so that an idle peer reads these bytes apart from the previous ones.
    void sendSeparately(String bytes, Deadline deadline) {
        Deadline.pause(SPLIT_PAUSE_MILLIS);
        send(bytes, deadline);
    }

    Received ask(String request, Deadline deadline) {
        send(request, deadline);
        return receive(deadline);
    }

    Received receive(Deadline deadline) {
        ReplyDecoder decoder = new ReplyDecoder();
        StringBuilder bytes = new StringBuilder();
        while (bytes.length() <= MAX_MESSAGE && hasInput(deadline)) {
            int start = input.position();
            Decoded<Reply> decoded = decoder.decode(input);
            bytes.append(new String(input.array(), start, input.position() - start, StandardCharsets.ISO_8859_1));
            if (decoded instanceof Decoded.Complete<Reply>(Reply reply)) {
                return new Received(reply, bytes.toString(), "");
            }
            if (decoded instanceof Decoded.Malformed<Reply>) {
                return Received.incomplete(bytes + take(input.remaining(), deadline), "it is not valid RESP");
            }
        }
        return unfinished(bytes.toString(), deadline);
    }

    /// Explains why a message ends after `bytes`.
    Received unfinished(String bytes, Deadline deadline) {
        if (bytes.length() > MAX_MESSAGE) {
            return Received.incomplete(bytes, "it is longer than " + (MAX_MESSAGE >> 20) + " MB");
        }
        if (ended) {
            return Received.incomplete(bytes, Received.CLOSED);
        }
        return bytes.isEmpty() ? Received.nothing(deadline)
                : Received.incomplete(bytes, "it was not completed " + deadline.within());
    }

    /// Reads `count` bytes, or as many as arrive in time.
    String take(int count, Deadline deadline) {
        StringBuilder bytes = new StringBuilder();
        while (bytes.length() < count && hasInput(deadline)) {
            bytes.append((char) Byte.toUnsignedInt(input.get()));
        }
        return bytes.toString();
    }

    /// Skips the newlines with which Redis keeps a replication link alive while it writes or loads a snapshot.
    void skipKeepAlives(Deadline deadline) {
        while (hasInput(deadline) && input.get(input.position()) == '\n') {
            input.get();
        }
    }

    /// Waits for at least one unread byte.
    boolean hasInput(Deadline deadline) {
        while (!input.hasRemaining() && !ended && !deadline.isOver()) {
            selectAndRead(SelectionKey.OP_READ, deadline);
        }
        return input.hasRemaining();
    }

    boolean hasEnded() {
        return ended;
    }

    private void selectAndRead(int operations, Deadline deadline) {
        input.compact();
        try {
            channel.register(selector, operations);
            selector.select(_ -> { }, deadline.millisLeft());
            ended = channel.read(input) < 0;
        } catch (IOException reset) {
            ended = true;
        } finally {
            input.flip();
        }
    }

    @Override
    public void close() throws IOException {
        selector.close();
        channel.close();
    }
}
