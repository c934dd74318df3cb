package readis.server.cluster;

import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.channels.UnresolvedAddressException;
import java.util.List;
import readis.cluster.Courier;
import readis.protocol.Decoded;
import readis.protocol.Reply;
import readis.protocol.ReplyDecoder;
import readis.protocol.Request;
import readis.protocol.RequestEncoder;
import readis.protocol.WireBuffer;

/// A connection to another server for MIGRATE. All clients wait for it, so each step has a time limit: writing too, for
/// which a plain socket has none.
///
/// Owned by the command thread.
final class MigrationLine implements Courier.Line {

    private static final int READ_SIZE = 16 * 1024;

    private final SocketChannel channel;
    private final Selector selector;
    private final ReplyDecoder decoder = new ReplyDecoder();
    private final ByteBuffer input = ByteBuffer.allocate(READ_SIZE).limit(0);
    private long database = -1;
    private int timeout;
    private boolean isClosed;

    /// Connects.
    MigrationLine(String host, int port, int timeout) throws IOException {
        this.timeout = timeout;
        channel = SocketChannel.open();
        selector = Selector.open();
        try {
            channel.configureBlocking(false);
            channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
            SelectionKey key = channel.register(selector, SelectionKey.OP_CONNECT);
            if (!channel.connect(new InetSocketAddress(host, port))) {
                await(key.interestOps());
                channel.finishConnect();
            }
        } catch (ConnectException refused) {
            close();
            throw new Courier.RefusedException(refused);
        } catch (IOException unreachable) {
            close();
            throw unreachable;
        } catch (UnresolvedAddressException unknown) {
            close();
            throw new IOException(unknown);
        }
    }

    private void await(int operation) throws IOException {
        channel.keyFor(selector).interestOps(operation);
        if (selector.select(timeout) == 0) {
            throw new Courier.LateException();
        }
        selector.selectedKeys().clear();
    }

    /// From now on each step has so many ms.
    MigrationLine within(int milliseconds) {
        timeout = milliseconds;
        return this;
    }

    boolean isClosed() {
        return isClosed;
    }

    @Override
    public long database() {
        return database;
    }

    @Override
    public void selected(long number) {
        database = number;
    }

    @Override
    public void send(List<Request> requests) throws IOException {
        WireBuffer encoded = new WireBuffer();
        requests.forEach(request -> RequestEncoder.encode(request, encoded));
        ByteBuffer bytes = ByteBuffer.wrap(encoded.takeAll());
        while (bytes.hasRemaining()) {
            await(SelectionKey.OP_WRITE);
            channel.write(bytes);
        }
    }

    @Override
    public Reply receive() throws IOException {
        while (true) {
            switch (decoder.decode(input)) {
                case Decoded.Complete<Reply>(Reply reply) -> {
                    return reply;
                }
                case Decoded.Incomplete<Reply> _ -> read();
                case Decoded.Malformed<Reply>(var reason) -> throw new IOException(reason.toString());
            }
        }
    }

    private void read() throws IOException {
        await(SelectionKey.OP_READ);
        input.clear();
        int length = channel.read(input);
        input.flip();
        if (length < 0) {
            throw new EOFException();
        }
    }

    @Override
    public void close() {
        isClosed = true;
        try {
            selector.close();
            channel.close();
        } catch (IOException gone) {
            // that is what was wanted
        }
    }
}
