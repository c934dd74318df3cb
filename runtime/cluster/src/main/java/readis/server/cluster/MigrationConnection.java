package readis.server.cluster;

import java.io.IOException;
import java.net.ConnectException;
import java.nio.ByteBuffer;
import java.util.List;
import readis.cluster.MigrationPool;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.RespClient;
import readis.protocol.WireBuffer;
import readis.server.network.TransportSocket;
import readis.server.network.TransportSocket.Interest;

/// A blocking connection for MIGRATE. It stalls the command thread, so every step has a timeout, including writes.
final class MigrationConnection implements MigrationPool.Connection {

    private final TransportSocket socket;
    private final RespClient client = new RespClient(this::read, this::write);
    private long database = -1;
    private int timeout;

    /// Waits until the connection is established.
    MigrationConnection(TransportSocket connecting, int timeout) throws IOException {
        this.timeout = timeout;
        socket = connecting;
        try {
            while (!socket.finishConnect()) {
                await(Interest.WRITE);
            }
        } catch (ConnectException refused) {
            close();
            throw new MigrationPool.RefusedException(refused);
        } catch (IOException unreachable) {
            close();
            throw unreachable;
        }
    }

    private void await(Interest interest) throws IOException {
        if (!socket.await(interest, timeout)) {
            throw new MigrationPool.TimedOutException();
        }
    }

    /// Sets the timeout of each step, in ms.
    MigrationConnection within(int milliseconds) {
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
        client.send(requests);
    }

    @Override
    public Reply receive() throws IOException {
        return client.receive();
    }

    private void write(WireBuffer pending) throws IOException {
        if (pending.writeTo(socket) == 0) {
            await(Interest.WRITE);
        }
    }

    private int read(ByteBuffer buffer) throws IOException {
        await(Interest.READ);
        return socket.read(buffer);
    }

    @Override
    public void close() {
        socket.close();
    }
}
