package readis.server.network;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import readis.protocol.Request;
import readis.protocol.RequestEncoder;
import readis.protocol.WireBuffer;

/// A connection between this server and another one. What is sent before it stands waits for it.
///
/// Owned by the event loop's thread.
public final class ServerConnection implements EventLoop.Handler {

    /// What is told of a connection.
    public interface Listener {

        /// It stands.
        ///
        /// @param localAddress the IP address by which this server is seen there
        void connected(String localAddress);

        /// Something has come.
        void received(ByteBuffer bytes);

        /// So many bytes of what was sent have left.
        default void written(int count) {
        }

        /// It has ended, or never came to be. Nothing follows.
        void lost(String reason);
    }

    private final SocketChannel channel;
    private final SelectionKey key;
    private final Listener listener;
    private final WireBuffer output = new WireBuffer();
    private boolean isConnected;
    private boolean isOver;
    private boolean isPaused;

    /// Begins to connect.
    ///
    /// @param source the address of this server to connect from; empty for any
    /// @throws IOException when there is no such host, or no way to it
    public ServerConnection(String host, int port, String source, EventLoop loop, Listener listener) throws IOException {
        InetSocketAddress address = new InetSocketAddress(host, port);
        if (address.isUnresolved()) {
            throw new UnknownHostException("Name or service not known");
        }
        this.listener = listener;
        channel = SocketChannel.open();
        key = loop.register(channel, SelectionKey.OP_CONNECT, this);
        try {
            if (!source.isEmpty()) {
                channel.bind(new InetSocketAddress(source, 0));
            }
            if (channel.connect(address)) {
                key.interestOps(SelectionKey.OP_WRITE);
            }
        } catch (IOException refused) {
            channel.close();
            throw refused;
        }
    }

    /// Takes a connection that the other server has made.
    public ServerConnection(SocketChannel accepted, EventLoop loop, Listener listener) throws IOException {
        this.listener = listener;
        channel = accepted;
        isConnected = true;
        channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
        key = loop.register(channel, SelectionKey.OP_READ, this);
    }

    @Override
    public void ready(SelectionKey ready, ByteBuffer input) {
        try {
            if (!isConnected) {
                connect();
            } else if (ready.isReadable()) {
                read(input);
            }
            if (channel.isOpen()) {
                write();
            }
        } catch (IOException gone) {
            lose(gone.getMessage());
        }
    }

    private void connect() throws IOException {
        channel.finishConnect();
        isConnected = true;
        channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
        await(0);
        listener.connected(localIp());
    }

    /// The IP address by which this server is seen there.
    public String localIp() throws IOException {
        return AddressText.host(((InetSocketAddress) channel.getLocalAddress()).getAddress());
    }

    /// The IP address of the other server.
    public String remoteIp() throws IOException {
        return AddressText.host(((InetSocketAddress) channel.getRemoteAddress()).getAddress());
    }

    private void read(ByteBuffer input) throws IOException {
        input.clear();
        if (channel.read(input) < 0) {
            lose("connection lost");
        } else {
            listener.received(input.flip());
        }
    }

    /// The channel cannot say whether this is news: it closes itself when nobody answers.
    public void lose(String reason) {
        if (!isOver) {
            disconnect();
            listener.lost(reason);
        }
    }

    private void write() throws IOException {
        if (!output.isEmpty()) {
            int count = channel.write(output.waiting());
            output.taken(count);
            listener.written(count);
        }
        await(output.isEmpty() ? 0 : SelectionKey.OP_WRITE);
    }

    private void await(int operations) {
        key.interestOps(operations | (isPaused ? 0 : SelectionKey.OP_READ));
    }

    private void awaitWriting() {
        if (isConnected && channel.isOpen()) {
            await(SelectionKey.OP_WRITE);
        }
    }

    public void send(Request request) {
        RequestEncoder.encode(request, output);
        awaitWriting();
    }

    public void send(byte[] bytes) {
        output.write(bytes);
        awaitWriting();
    }

    /// How many bytes have not left yet.
    public long waiting() {
        return output.size();
    }

    /// Reads nothing until it is [to go on][#readOn].
    public void pause() {
        isPaused = true;
        if (channel.isOpen()) {
            await(0);
        }
    }

    public void readOn() {
        isPaused = false;
        awaitWriting();
    }

    /// Closes the connection; the listener is not told.
    public void disconnect() {
        isOver = true;
        try {
            channel.close();
        } catch (IOException ignored) {
            // it is closed all the same
        }
    }
}
