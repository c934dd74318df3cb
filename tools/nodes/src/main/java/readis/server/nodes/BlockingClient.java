package readis.server.nodes;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import readis.protocol.Decoded;
import readis.protocol.Reply;
import readis.protocol.ReplyDecoder;
import readis.protocol.Request;
import readis.protocol.RequestEncoder;
import readis.protocol.WireBuffer;

/// A minimal synchronous RESP client.
public final class BlockingClient implements AutoCloseable {

    private static final int READ_SIZE = 64 * 1024;

    private final Socket socket;
    private final ReplyDecoder decoder = new ReplyDecoder();
    private final ByteBuffer input = ByteBuffer.allocate(READ_SIZE).limit(0);

    /// Connects to the server at `port` of this machine.
    public BlockingClient(int port) throws IOException {
        this(port, 0);
    }

    /// Connects with a read timeout.
    ///
    /// @param timeoutMillis 0 for none
    public BlockingClient(int port, int timeoutMillis) throws IOException {
        this(InetAddress.getLoopbackAddress(), port, timeoutMillis);
    }

    BlockingClient(InetAddress host, int port, int timeoutMillis) throws IOException {
        socket = new Socket(host, port);
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(timeoutMillis);
    }

    /// Sends one request and returns its reply.
    ///
    /// @throws IOException on an error reply or a closed connection
    public Reply ask(String... words) throws IOException {
        WireBuffer request = new WireBuffer();
        RequestEncoder.encode(Request.of(words), request);
        send(request);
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
        while (true) {
            switch (decoder.decode(input)) {
                case Decoded.Complete<Reply>(Reply.Error(var text)) -> throw new IOException("the server refused: " + text);
                case Decoded.Complete<Reply>(var reply) -> {
                    return reply;
                }
                case Decoded.Incomplete<Reply> _ -> read();
                case Decoded.Malformed<Reply>(var reason) -> throw new IOException("malformed reply: " + reason);
            }
        }
    }

    private void read() throws IOException {
        int length = socket.getInputStream().read(input.array());
        if (length < 0) {
            throw new IOException("the server ended the connection");
        }
        input.clear().limit(length);
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
