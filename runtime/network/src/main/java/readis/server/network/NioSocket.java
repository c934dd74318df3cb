package readis.server.network;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.SocketOption;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import jdk.net.ExtendedSocketOptions;
import readis.server.process.Log;

/// A [TransportSocket] on a non-blocking [SocketChannel] (Redis: `socket.c`).
final class NioSocket implements TransportSocket {

    private static final Log LOG = Log.of(NioSocket.class);
    private static final int KEEPALIVE_PROBES = 3;

    private final NioTransport transport;
    private final SocketChannel channel;

    /// The addresses are kept because a closed channel no longer reports them.
    private final SocketAddress remote;
    private SocketAddress local;

    /// Null until the socket is registered.
    private SelectionKey key;

    NioSocket(NioTransport transport, SocketChannel channel, SocketAddress remote) throws IOException {
        this.transport = transport;
        this.channel = channel;
        this.remote = remote;
        local = channel.getLocalAddress();
        channel.configureBlocking(false);
        tune(StandardSocketOptions.TCP_NODELAY, true);
    }

    @Override
    public void register(Interest interest, Handler handler) throws IOException {
        key = transport.register(channel, operations(interest), isReadable -> {
            if (key.isValid()) {
                handler.ready(isReadable);
            }
        });
    }

    @Override
    public void watch(Interest interest) {
        if (key.isValid()) {
            key.interestOps(operations(interest));
        }
    }

    /// The operating system reports the end of a connection attempt as writability; NIO has a separate operation for it.
    private int operations(Interest interest) {
        int write = channel.isConnectionPending() ? SelectionKey.OP_CONNECT : SelectionKey.OP_WRITE;
        return (interest.read() ? SelectionKey.OP_READ : 0) | (interest.write() ? write : 0);
    }

    @Override
    public boolean await(Interest interest, long timeoutMillis) throws IOException {
        try (Selector selector = Selector.open()) {
            channel.register(selector, operations(interest));
            return selector.select(timeoutMillis) > 0;
        }
    }

    @Override
    public boolean finishConnect() throws IOException {
        boolean isConnected = channel.finishConnect();
        local = channel.getLocalAddress();
        return isConnected;
    }

    @Override
    public int read(ByteBuffer target) throws IOException {
        return channel.read(target);
    }

    @Override
    public int write(ByteBuffer bytes) throws IOException {
        return channel.write(bytes);
    }

    @Override
    public long write(ByteBuffer[] chunks, int offset, int length) throws IOException {
        return channel.write(chunks, offset, length);
    }

    @Override
    public void shutdownOutput() throws IOException {
        channel.shutdownOutput();
    }

    @Override
    public void delaySmallWrites() {
        tune(StandardSocketOptions.TCP_NODELAY, false);
    }

    @Override
    public void keepAlive(int seconds) {
        if (seconds > 0) {
            tune(StandardSocketOptions.SO_KEEPALIVE, true);
            tune(ExtendedSocketOptions.TCP_KEEPIDLE, seconds);
            tune(ExtendedSocketOptions.TCP_KEEPINTERVAL, Math.max(1, seconds / KEEPALIVE_PROBES));
            tune(ExtendedSocketOptions.TCP_KEEPCOUNT, KEEPALIVE_PROBES);
        }
    }

    /// Sets a TCP option. The connection works without it, so an option or value that the system rejects is only logged.
    private <T> void tune(SocketOption<T> option, T value) {
        try {
            if (remote instanceof InetSocketAddress) {
                channel.setOption(option, value);
            }
        } catch (IOException | UnsupportedOperationException rejected) {
            LOG.verbose("Setting {}: {}", option, rejected.getMessage());
        }
    }

    @Override
    public SocketAddress localAddress() {
        return local;
    }

    @Override
    public SocketAddress remoteAddress() {
        return remote;
    }

    @Override
    public boolean isOpen() {
        return channel.isOpen();
    }

    @Override
    public void close() {
        if (key != null) {
            transport.noteClosed();
        }
        try {
            channel.close();
        } catch (IOException failed) {
            LOG.verbose("Closing a connection: {}", failed.getMessage());
        }
    }
}
