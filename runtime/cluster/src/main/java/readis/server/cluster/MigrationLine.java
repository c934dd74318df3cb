package readis.server.cluster;

import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.nio.ByteBuffer;
import java.util.List;
import readis.cluster.Courier;
import readis.protocol.Decoded;
import readis.protocol.Reply;
import readis.protocol.ReplyDecoder;
import readis.protocol.Request;
import readis.protocol.RequestEncoder;
import readis.protocol.WireBuffer;
import readis.server.network.TransportSocket;
import readis.server.network.TransportSocket.Interest;

/// A blocking connection for MIGRATE. It stalls the command thread, so every step has a timeout, including writes.
final class MigrationLine implements Courier.Line {

    private static final int READ_SIZE = 16 * 1024;

    private final TransportSocket socket;
    private final ReplyDecoder decoder = new ReplyDecoder();
    private final ByteBuffer input = ByteBuffer.allocate(READ_SIZE).limit(0);
    private long database = -1;
    private int timeout;

    /// Waits until the connection is established.
    MigrationLine(TransportSocket connecting, int timeout) throws IOException {
        this.timeout = timeout;
        socket = connecting;
        try {
            while (!socket.finishConnect()) {
                await(Interest.WRITE);
            }
        } catch (ConnectException refused) {
            close();
            throw new Courier.RefusedException(refused);
        } catch (IOException unreachable) {
            close();
            throw unreachable;
        }
    }

    private void await(Interest interest) throws IOException {
        if (!socket.await(interest, timeout)) {
            throw new Courier.LateException();
        }
    }

    /// Sets the timeout of each step, in ms.
    MigrationLine within(int milliseconds) {
        timeout = milliseconds;
        return this;
    }

    boolean isClosed() {
        return !socket.isOpen();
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
        while (!encoded.isEmpty()) {
            if (encoded.writeTo(socket) == 0) {
                await(Interest.WRITE);
            }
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
        await(Interest.READ);
        input.clear();
        int length = socket.read(input);
        input.flip();
        if (length < 0) {
            throw new EOFException();
        }
    }

    @Override
    public void close() {
        socket.close();
    }
}
