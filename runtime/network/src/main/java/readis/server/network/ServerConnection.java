package readis.server.network;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import readis.protocol.Request;
import readis.protocol.RequestEncoder;
import readis.protocol.WireBuffer;
import readis.server.network.TransportSocket.Interest;

/// A connection between this server and another one, opened by [PeerNetwork]. Output is buffered until the connection is
/// established and the socket is writable.
///
/// Owned by the command thread.
public final class ServerConnection {

    /// Receives the events of a connection.
    public interface Listener {

        /// An outgoing connection is established.
        ///
        /// @param localAddress the IP address of this end
        void connected(String localAddress);

        /// Bytes have arrived. The buffer is reused after the call.
        void received(ByteBuffer bytes);

        /// `count` bytes of the output were written to the socket.
        default void written(int count) {
        }

        /// The connection has ended or could not be established. No event follows.
        void lost(String reason);
    }

    /// How many bytes one round may read. A master sends the writes of all its clients through one connection.
    private static final int TURN = 1 << 20;

    /// A smaller read has emptied the socket. TLS yields one record of at most 16 KB per read.
    private static final int LARGE_READ = 8 * 1024;

    private final TransportSocket socket;
    private final EventLoop loop;
    private final Listener listener;
    private final WireBuffer output = new WireBuffer();
    private boolean isConnected;
    private boolean isClosed;
    private boolean isPaused;
    private boolean endsWithKeepalive;

    ServerConnection(TransportSocket socket, boolean isConnected, EventLoop loop, Listener listener) throws IOException {
        this.socket = socket;
        this.isConnected = isConnected;
        this.loop = loop;
        this.listener = listener;
        socket.register(interest(), this::ready);
    }

    private Interest interest() {
        return isConnected ? new Interest(!isPaused, !output.isEmpty()) : Interest.WRITE;
    }

    private void ready(boolean isReadable) {
        try {
            if (!isConnected && socket.finishConnect()) {
                isConnected = true;
                listener.connected(localIp());
            } else if (isReadable && !isPaused) {
                read();
            }
            if (isConnected && !isClosed) {
                write();
            }
            socket.watch(interest());
        } catch (IOException gone) {
            lose(gone.getMessage());
        }
    }

    private void read() throws IOException {
        int count = LARGE_READ;
        for (int total = 0; total < TURN && count >= LARGE_READ && !isPaused && !isClosed; total += count) {
            ByteBuffer input = loop.input().clear();
            count = socket.read(input);
            if (count < 0) {
                lose("closed by the peer");
            } else if (count > 0) {
                listener.received(input.flip());
            }
        }
    }

    private void write() throws IOException {
        try {
            if (!output.isEmpty()) {
                listener.written(Math.clamp(output.writeTo(socket), 0, Integer.MAX_VALUE));
            }
        } catch (IOException broken) {
            if (!isPaused || !endsWithKeepalive) {
                throw broken;
            }
            output.clear();
        }
    }

    /// The address of this end of an established connection.
    public InetSocketAddress localAddress() {
        return (InetSocketAddress) socket.localAddress();
    }

    public InetSocketAddress remoteAddress() {
        return (InetSocketAddress) socket.remoteAddress();
    }

    public String localIp() {
        return AddressText.host(localAddress().getAddress());
    }

    public String remoteIp() {
        return AddressText.host(remoteAddress().getAddress());
    }

    public void send(Request request) {
        RequestEncoder.encode(request, output);
        endsWithKeepalive = false;
        socket.watch(interest());
    }

    /// Sends `bytes`, which must not change afterwards: several links may share them.
    public void send(byte[] bytes) {
        output.share(bytes, 0, bytes.length);
        endsWithKeepalive = false;
        socket.watch(interest());
    }

    /// Sends `bytes`. If that fails, a paused connection reports its loss only once it reads again.
    public void sendKeepalive(byte[] bytes) {
        send(bytes);
        endsWithKeepalive = true;
    }

    /// How many bytes have not been written yet.
    public long waiting() {
        return output.length();
    }

    /// Stops reading until [#readOn], which makes TCP slow the sender down.
    public void pause() {
        isPaused = true;
        socket.watch(interest());
    }

    public void readOn() {
        isPaused = false;
        socket.watch(interest());
    }

    /// Closes the connection and notifies the listener, unless it is closed already.
    public void lose(String reason) {
        if (!isClosed) {
            disconnect();
            listener.lost(reason);
        }
    }

    /// Closes the connection without notifying the listener.
    public void disconnect() {
        isClosed = true;
        socket.close();
    }
}
