package readis.server.network;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.StandardSocketOptions;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.util.function.LongSupplier;
import readis.protocol.Reply;
import readis.protocol.WireBuffer;
import readis.server.client.Client;
import readis.server.client.ClientBuffers;
import readis.server.client.ClientConnection;
import readis.server.client.ClientType;
import readis.server.process.Log;

/// The socket of one client: what it brings goes into the [RequestPipeline], what the pipeline answers is written.
///
/// All requests that one read brings are answered by one write, at the end of a round of the loop. A client that does not
/// fetch its replies holds up no other client: they wait, until a limit ends the connection.
///
/// Owned by the event loop's thread.
final class Connection implements ClientConnection, EventLoop.Handler {

    private static final Log LOG = Log.of(Connection.class);
    private static final long MOMENT_MS = 1000;
    private static final int LARGEST_PIECE = 256 * 1024;

    /// How often a socket is read at most before the others have their turn.
    private static final int MOST_READS = 16;

    private final SocketChannel channel;
    private final SelectionKey key;
    private final ClientConnections connections;
    private final ClientServices services;
    private final Client client;
    private final RequestPipeline pipeline;
    private final boolean unixSocket;
    private boolean awake;
    private boolean finishing;
    private Runnable heard = () -> { };
    private Runnable drained = () -> { };

    Connection(SocketChannel channel, EventLoop loop, ClientConnections connections, ClientServices services)
            throws IOException {
        this.unixSocket = channel.getLocalAddress() instanceof UnixDomainSocketAddress;
        this.channel = channel;
        this.key = loop.register(channel, SelectionKey.OP_READ, this);
        this.connections = connections;
        this.services = services;
        this.client = services.lifecycle().connect(this);
        this.pipeline = new RequestPipeline(services, client);
    }

    @Override
    public void ready(SelectionKey ready, ByteBuffer input) {
        connections.attend(this, () -> finishing ? finish() && discard(input) : serve(input));
    }

    /// Takes what the socket brings: nothing while a request of this very client runs. False when the connection is over.
    private boolean serve(ByteBuffer input) throws IOException {
        if (pipeline.isRunning()) {
            return true;
        }
        if (key.isReadable() && pipeline.takesInput() && !read(input)) {
            return false;
        }
        wake();
        return true;
    }

    /// There is something to send or to run.
    private void wake() {
        if (!awake) {
            awake = true;
            connections.wake(this);
        }
    }

    /// Runs what was kept, if it can go on now.
    boolean runKept() {
        if (channel.isOpen() && pipeline.canGoOn() && !pipeline.isRunning()) {
            pipeline.goOn();
        }
        return true;
    }

    /// A large request comes in many pieces: as long as the buffer is full, there is more.
    private boolean read(ByteBuffer input) throws IOException {
        int count = input.capacity();
        for (int i = 0; i < MOST_READS && count == input.capacity() && pipeline.takesInput(); i++) {
            input.clear();
            count = channel.read(input);
            if (count < 0) {
                LOG.verbose("Client closed connection {}", this);
                return false;
            }
            services.statistics().bytesRead += count;
            services.statistics().reads++;
            input.flip();
            pipeline.take(input);
            heard.run();
        }
        return true;
    }

    /// Writes what the socket takes, and waits for what is needed next. False when the connection is over.
    boolean send() throws IOException {
        awake = false;
        if (!channel.isOpen()) {
            return true;
        }
        write();
        pipeline.beginTurn();
        if (pipeline.canGoOn()) {
            wake();
        }
        if (pipeline.isOverLimit()) {
            LOG.warning("Client id={} addr={} closed for overcoming of output buffer limits: {} bytes wait for it.",
                    client.id(), address(), pipeline.output().size());
            return false;
        }
        boolean isDrained = pipeline.output().isEmpty();
        if (isDrained && client.session().isClosing()) {
            return false;
        }
        if (isDrained) {
            drained.run();
        }
        awaitOperations((pipeline.output().isEmpty() ? 0 : SelectionKey.OP_WRITE)
                | (pipeline.takesInput() ? SelectionKey.OP_READ : 0));
        services.clients().weigh(client, pipeline.buffers());
        return true;
    }

    /// What waits for a client above its limit is never sent. It is offered in pieces, since Java copies all that it is
    /// offered, even when the socket takes little of it.
    private void write() throws IOException {
        pipeline.notePeak();
        WireBuffer output = pipeline.output();
        boolean goesOn = !output.isEmpty() && !pipeline.isOverLimit();
        while (goesOn) {
            ByteBuffer waiting = output.waiting();
            int piece = Math.min(waiting.remaining(), LARGEST_PIECE);
            int count = channel.write(waiting.limit(waiting.position() + piece));
            services.statistics().bytesWritten += count;
            services.statistics().replicationBytesWritten += client.state().role() == ClientType.REPLICA ? count : 0;
            services.statistics().writes++;
            output.taken(count);
            if (count > 0) {
                client.active(services.clock().millis());
            }
            goesOn = count == piece && !output.isEmpty();
        }
    }

    private void awaitOperations(int operations) {
        if (key.interestOps() != operations) {
            key.interestOps(operations);
        }
    }

    /// Whether replies wait for the client, or may still be on their way: it was busy a moment ago.
    boolean hasUnfinishedBusiness() {
        return !pipeline.output().isEmpty() || client.idle(services.clock().millis()) < MOMENT_MS;
    }

    /// The last steps of a connection when the server ends: sends what has been answered, and tells the client that nothing
    /// more will come. What the client still sends is then thrown away, until it has closed its side. Just to close would
    /// not do: a socket that is closed with bytes unread makes the other side forget what it has not fetched yet.
    boolean finish() throws IOException {
        write();
        boolean drained = pipeline.output().isEmpty();
        if (drained) {
            channel.shutdownOutput();
        }
        finishing = true;
        awaitOperations((drained ? 0 : SelectionKey.OP_WRITE) | SelectionKey.OP_READ);
        return true;
    }

    /// Throws away what comes. False when the client has closed its side.
    private boolean discard(ByteBuffer input) throws IOException {
        int count = 1;
        while (count > 0) {
            input.clear();
            count = channel.read(input);
        }
        return count == 0;
    }

    void closeSocket() throws IOException {
        services.lifecycle().disconnect(client);
        channel.close();
    }

    @Override
    public void close() {
        connections.close(this);
    }

    @Override
    public void reply(Reply reply) {
        pipeline.answer(reply);
        wake();
    }

    @Override
    public void push(byte[] message) {
        pipeline.push(message);
        wake();
    }

    @Override
    public void streams(Runnable whenHeard, Runnable whenDrained, LongSupplier waiting) {
        heard = whenHeard;
        drained = whenDrained;
        pipeline.countAlso(waiting);
    }

    @Override
    public void savePackets() {
        connections.attend(this, () -> {
            if (!unixSocket) {
                channel.setOption(StandardSocketOptions.TCP_NODELAY, false);
            }
            return true;
        });
    }

    @Override
    public void resume() {
        connections.attend(this, () -> {
            pipeline.goOn();
            wake();
            return true;
        });
    }

    @Override
    public String address() {
        return text(Side.REMOTE);
    }

    @Override
    public String localAddress() {
        return text(Side.LOCAL);
    }

    private enum Side { REMOTE, LOCAL }

    @Override
    public boolean isUnixSocket() {
        return unixSocket;
    }

    @Override
    public boolean isOverLimit() {
        pipeline.notePeak();
        pipeline.checkLimit();
        return pipeline.isOverLimit();
    }

    /// On a unix socket both sides are named by the path of the socket.
    private String text(Side side) {
        if (unixSocket) {
            return services.settings().unixSocket().value() + ":0";
        }
        try {
            SocketAddress address = side == Side.REMOTE ? channel.getRemoteAddress() : channel.getLocalAddress();
            return AddressText.of((InetSocketAddress) address);
        } catch (IOException gone) {
            return "?:0";
        }
    }

    /// For the log: the client as CLIENT LIST shows it.
    @Override
    public String toString() {
        return client.describe(services.clock().millis(), buffers());
    }

    @Override
    public ClientBuffers buffers() {
        return pipeline.buffers();
    }

    @Override
    public String awaited() {
        int operations = key.interestOps();
        return ((operations & SelectionKey.OP_READ) != 0 ? "r" : "")
                + ((operations & SelectionKey.OP_WRITE) != 0 ? "w" : "");
    }
}
