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

/// A connection to another server, whose replies are waited for.
public final class BlockingClient implements AutoCloseable {

    private static final int READ_SIZE = 64 * 1024;

    private final Socket socket;
    private final ReplyDecoder decoder = new ReplyDecoder();
    private final ByteBuffer input = ByteBuffer.allocate(READ_SIZE).limit(0);

    /// Connects to the server at `port` of this machine.
    public BlockingClient(int port) throws IOException {
        this(port, 0);
    }

    /// The same, but each reply has to come soon.
    ///
    /// @param longestWait for anything from the server, in ms; 0 is for ever
    public BlockingClient(int port, int longestWait) throws IOException {
        socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(longestWait);
    }

    /// Sends one request, and gives the reply to it.
    ///
    /// @throws IOException when the server refuses the request, or goes away
    public Reply ask(String... words) throws IOException {
        WireBuffer request = new WireBuffer();
        RequestEncoder.encode(Request.of(words), request);
        send(request);
        return reply();
    }

    /// Sends `requests`, however many they are.
    public void send(WireBuffer requests) throws IOException {
        socket.getOutputStream().write(requests.takeAll());
    }

    /// Waits for the next reply.
    ///
    /// @throws IOException when it is an error, or never comes
    public Reply reply() throws IOException {
        while (true) {
            switch (decoder.decode(input)) {
                case Decoded.Complete<Reply>(Reply.Error(var text)) -> throw new IOException("the server refused: " + text);
                case Decoded.Complete<Reply>(var reply) -> {
                    return reply;
                }
                case Decoded.Incomplete<Reply> _ -> read();
                case Decoded.Malformed<Reply>(var reason) -> throw new IOException("the server answers nonsense: " + reason);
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
