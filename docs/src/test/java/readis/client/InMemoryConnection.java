package readis.client;

import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.server.InMemoryServer;

/// The client connection of a simulated server, for requests that need no quotes and get one reply.
final class InMemoryConnection implements Connection {

    private final InMemoryServer server;
    private final Queue<Reply> replies = new ArrayDeque<>();

    InMemoryConnection(InMemoryServer server) {
        this.server = server;
    }

    @Override
    public void send(Request request) {
        replies.add(server.call(request.toString()));
    }

    @Override
    public Reply receive() {
        return replies.remove();
    }

    @Override
    public Optional<Reply> poll() {
        return Optional.ofNullable(replies.poll());
    }

    @Override
    public void close() {
        replies.clear();
    }
}
