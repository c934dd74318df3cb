package readis.server.nodes;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.List;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.RespClient;
import readis.protocol.WireBuffer;

/// A [RespClient] on a TCP socket, for tools that treat an error reply as a failure.
public final class BlockingClient implements AutoCloseable {

    private final Socket socket;
    private final RespClient client = new RespClient(this::read, this::send);

    /// Connects to the server at `port` of this machine.
    public BlockingClient(int port) throws IOException {
        this(port, 0);
    }

    /// Connects with a read timeout.
    ///
    /// @param timeoutMillis 0 for none
    public BlockingClient(int port, int timeoutMillis) throws IOException {
        this(new Socket(InetAddress.getLoopbackAddress(), port), timeoutMillis);
    }

    BlockingClient(Socket connected, int timeoutMillis) throws IOException {
        socket = connected;
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(timeoutMillis);
    }

    /// Sends one request and returns its reply.
    ///
    /// @throws IOException on an error reply or a closed connection
    public Reply ask(String... words) throws IOException {
        client.send(List.of(Request.of(words)));
        return reply();
    }

    /// Sends pipelined requests.
    public void send(WireBuffer requests) throws IOException {
        socket.getOutputStream().write(requests.takeAll());
    }

    /// Waits for the next reply.
    ///
    /// @throws IOException on an error reply, a timeout or a closed connection
    public Reply reply() throws IOException {
        Reply reply = client.receive();
        if (reply instanceof Reply.Error error) {
            throw new IOException("the server refused: " + error.text());
        }
        return reply;
    }

    private int read(ByteBuffer buffer) throws IOException {
        int length = socket.getInputStream().read(buffer.array(), buffer.arrayOffset(), buffer.remaining());
        buffer.position(Math.max(0, length));
        return length;
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
