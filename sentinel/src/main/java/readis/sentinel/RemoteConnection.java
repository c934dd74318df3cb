package readis.sentinel;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;
import readis.protocol.Decoded;
import readis.protocol.Reply;
import readis.protocol.ReplyDecoder;
import readis.protocol.Request;

/// An outgoing, pipelined connection. Replies arrive in request order; any further input is a Pub/Sub message.
final class RemoteConnection {

    private final long id;
    private final long since;
    private final Consumer<SentinelAction> actions;
    private final Consumer<Reply> messages;
    private final ReplyDecoder decoder = new ReplyDecoder();
    private final Deque<Consumer<Reply>> waiting = new ArrayDeque<>();
    private String localAddress = "";
    private boolean isClosed;

    /// Starts connecting.
    ///
    /// @param messages receives input that is not a reply to a request
    RemoteConnection(long id, ServerAddress address, long now, Consumer<SentinelAction> actions, Consumer<Reply> messages) {
        this.id = id;
        this.since = now;
        this.actions = actions;
        this.messages = messages;
        actions.accept(new SentinelAction.Connect(id, address.ip(), address.port()));
    }

    long id() {
        return id;
    }

    /// When connecting started.
    long since() {
        return since;
    }

    /// The socket's local IP address; empty until the connection is established.
    String localAddress() {
        return localAddress;
    }

    void connected(String address) {
        localAddress = address;
    }

    /// A reply's handler may close the connection; the input after that reply is then discarded.
    void markClosed() {
        isClosed = true;
    }

    /// How many requests have no reply yet.
    int pending() {
        return waiting.size();
    }

    void send(Request request, Consumer<Reply> onReply) {
        waiting.add(onReply);
        actions.accept(new SentinelAction.Send(id, request));
    }

    /// Decodes input and runs the handlers. Returns false on a protocol error.
    boolean receive(ByteBuffer bytes) {
        while (!isClosed && bytes.hasRemaining()) {
            switch (decoder.decode(bytes)) {
                case Decoded.Complete<Reply>(Reply reply) -> (waiting.isEmpty() ? messages : waiting.remove()).accept(reply);
                case Decoded.Incomplete<Reply> _ -> {
                    return true;
                }
                case Decoded.Malformed<Reply> _ -> {
                    return false;
                }
            }
        }
        return true;
    }
}
