package readis.client;

import java.io.IOException;
import java.util.Optional;
import readis.protocol.Reply;
import readis.protocol.Request;

/// The slowest possible network: a reply arrives only when the client waits for it. On a fast one, a client that has read
/// too few replies finds the others by polling, which hides its mistake.
record DelayedConnection(Connection wire) implements Connection {

    @Override
    public void send(Request request) throws IOException {
        wire.send(request);
    }

    @Override
    public Reply receive() throws IOException {
        return wire.receive();
    }

    @Override
    public Optional<Reply> poll() {
        return Optional.empty();
    }

    @Override
    public void close() {
        wire.close();
    }
}
