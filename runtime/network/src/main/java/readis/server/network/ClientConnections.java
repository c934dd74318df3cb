package readis.server.network;

import java.io.IOException;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import jdk.net.ExtendedSocketOptions;
import readis.persistence.UnrecoverableException;
import readis.protocol.Reply;
import readis.protocol.ReplyEncoder;
import readis.protocol.RespVersion;
import readis.protocol.WireBuffer;
import readis.server.process.Log;

/// The connections of all clients: accepts them, and once a round sends what there is for each (Redis: `networking.c`).
///
/// Should a request fail in a way that it must not, the log gets the whole story, its client a closed connection, and all
/// others are served on. But when memory ends, so does the server: a command may then have stopped at any step, and what it
/// left half done must not be read or saved.
///
/// Owned by the event loop's thread.
public final class ClientConnections {

    private static final Log LOG = Log.of(ClientConnections.class);
    private static final long FINISHING_ROUND_MS = 10;

    private final EventLoop loop;
    private final ClientServices services;
    private List<Connection> awake = new ArrayList<>();

    public ClientConnections(EventLoop loop, ClientServices services) {
        this.loop = loop;
        this.services = services;
    }

    /// One step in the life of a connection: false when it was the last.
    interface Step {
        boolean take() throws IOException;
    }

    /// Takes a step of `connection`, and closes the connection if that was its last.
    void attend(Connection connection, Step step) {
        try {
            if (!step.take()) {
                close(connection);
            }
        } catch (IOException gone) {
            LOG.verbose("Reading from client: {}", gone.getMessage());
            close(connection);
        } catch (UnrecoverableException end) {
            throw end;
        } catch (RuntimeException bug) {
            LOG.warning("A request could not be served; its connection ends here. This is a bug of Readis:", bug);
            close(connection);
        }
    }

    void close(Connection connection) {
        try {
            connection.closeSocket();
        } catch (IOException failed) {
            LOG.verbose("Closing a connection: {}", failed.getMessage());
        }
    }

    /// The handler of the sockets that the server listens on: accepts all clients that wait there.
    void accept(SelectionKey listener, ByteBuffer unused) {
        ServerSocketChannel socket = (ServerSocketChannel) listener.channel();
        try {
            SocketChannel channel = socket.accept();
            while (channel != null) {
                accept(channel);
                channel = socket.accept();
            }
        } catch (IOException failed) {
            LOG.warning("Accepting client connection: {}", failed.getMessage());
        }
    }

    private void accept(SocketChannel channel) throws IOException {
        Optional<Reply> refusal = services.limits().refusal(channel.getRemoteAddress());
        if (refusal.isPresent()) {
            services.statistics().connectionsRejected++;
            reject(channel, refusal.get());
            return;
        }
        services.statistics().connectionsReceived++;
        Connection connection = new Connection(channel, loop, this, services);
        LOG.verbose(connection.isUnixSocket() ? "Accepted connection to {}" : "Accepted {}", connection.address());
        if (!connection.isUnixSocket()) {
            channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
            keepAlive(channel, Math.toIntExact(services.settings().keepAlive().value()));
        }
    }

    /// Lets the system ask every `seconds` whether a silent client still exists, and give it up after three times.
    private static void keepAlive(SocketChannel channel, int seconds) throws IOException {
        if (seconds > 0) {
            channel.setOption(StandardSocketOptions.SO_KEEPALIVE, true);
            channel.setOption(ExtendedSocketOptions.TCP_KEEPIDLE, seconds);
            channel.setOption(ExtendedSocketOptions.TCP_KEEPINTERVAL, Math.max(1, seconds / 3));
            channel.setOption(ExtendedSocketOptions.TCP_KEEPCOUNT, 3);
        }
    }

    private static void reject(SocketChannel channel, Reply reason) throws IOException {
        WireBuffer output = new WireBuffer();
        ReplyEncoder.encode(reason, RespVersion.RESP2, output);
        channel.configureBlocking(false);
        channel.write(output.waiting());
        channel.close();
    }

    /// There is something to send to the client of `connection`, or to run for it. To be called once a round.
    void wake(Connection connection) {
        awake.add(connection);
    }

    /// Whether a connection should be attended to at once, and not when the next socket is ready.
    public boolean hasWork() {
        return !awake.isEmpty();
    }

    /// Runs requests that had to wait until now.
    public void runKept() {
        for (int i = 0; i < awake.size(); i++) {
            Connection connection = awake.get(i);
            attend(connection, connection::runKept);
        }
    }

    /// Sends all replies of this round. Clients that are woken meanwhile have their turn after the next look at the
    /// sockets, so that two clients that wake each other for ever hold up nobody else.
    public void sendReplies() {
        if (!awake.isEmpty()) {
            List<Connection> connections = awake;
            awake = new ArrayList<>();
            for (Connection connection : connections) {
                attend(connection, connection::send);
            }
            services.eviction().evictIfNeeded();
        }
    }

    /// The end of the server: lets clients fetch the replies that have been computed, for at most so many ns, and closes
    /// all connections.
    public void finish(long limit) throws IOException {
        open().forEach(connection -> attend(connection, connection::hasUnfinishedBusiness));
        open().forEach(connection -> attend(connection, connection::finish));
        long end = System.nanoTime() + limit;
        while (!open().isEmpty() && System.nanoTime() < end) {
            loop.await(FINISHING_ROUND_MS);
            loop.serveReady();
        }
        closeAll();
    }

    /// Closes all connections, whatever waits for them.
    public void closeAll() {
        open().forEach(this::close);
    }

    private List<Connection> open() {
        return loop.handlers(Connection.class);
    }
}
