package readis.simulation;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import readis.protocol.Bytes;
import readis.protocol.Decoded;
import readis.protocol.Reply;
import readis.protocol.ReplyDecoder;
import readis.server.network.Transport;
import readis.server.network.TransportSocket;

/// A non-blocking RESP connection with one pipeline of commands in flight.
final class Client {

    private final Transport host;
    private final InetSocketAddress address;
    private final ByteBuffer input = ByteBuffer.allocate(16 * 1024);
    private Optional<TransportSocket> socket = Optional.empty();
    private ReplyDecoder decoder = new ReplyDecoder();
    private ByteBuffer output = ByteBuffer.allocate(0);
    private Consumer<Reply> callback = _ -> { };
    private int awaited;
    private String redirection = "";

    Client(Transport host, InetSocketAddress address) {
        this.host = host;
        this.address = address;
    }

    boolean isIdle() {
        return awaited == 0;
    }

    /// Passes the last command's reply to `done`, or an error if the connection ends first.
    void send(Consumer<Reply> done, String... commands) {
        output = StandardCharsets.UTF_8.encode(String.join("\r\n", commands) + "\r\n");
        awaited = commands.length;
        callback = done;
        redirection = "";
    }

    /// The last MOVED or ASK among the replies to this pipeline, or the empty string.
    String redirection() {
        return redirection;
    }

    void poll() {
        if (isIdle()) {
            return;
        }
        try {
            if (socket.isEmpty() || (output.position() == 0 && socket.get().read(input.clear()) < 0)) {
                socket = Optional.of(host.connect(address, Optional.empty()));
            }
            if (output.hasRemaining()) {
                socket.get().write(output);
            }
            if (socket.get().read(input.clear()) < 0) {
                abort("connection closed");
            }
            input.flip();
            while (!isIdle() && decoder.decode(input) instanceof Decoded.Complete<Reply>(Reply reply)) {
                if (reply instanceof Reply.Error(Bytes error) && error.toLatin1().matches("(MOVED|ASK) .*")) {
                    redirection = error.toLatin1();
                }
                if (--awaited == 0) {
                    callback.accept(reply);
                }
            }
        } catch (IOException refused) {
            abort("no connection");
        }
    }

    void abort(String cause) {
        socket.ifPresent(TransportSocket::close);
        socket = Optional.empty();
        decoder = new ReplyDecoder();
        if (!isIdle()) {
            awaited = 0;
            callback.accept(Reply.error(cause));
        }
    }

    static String text(Reply reply) {
        return switch (reply) {
            case Reply.Simple(Bytes text) -> text.toLatin1();
            case Reply.Bulk(Bytes text) -> new String(text.toLatin1().getBytes(StandardCharsets.ISO_8859_1),
                    StandardCharsets.UTF_8);
            case Reply.Error(Bytes text) -> "(error) " + text.toLatin1();
            case Reply.Int(long value) -> Long.toString(value);
            case Reply.Array(List<Reply> items) -> items.stream().map(Client::text).collect(Collectors.joining(" "));
            case Reply.Null _, Reply.NullArray _ -> "(nil)";
            default -> reply.toString();
        };
    }
}
