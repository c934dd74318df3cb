package readis.server;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import readis.server.network.TransportSocket;

/// A client of the in-memory server that reads only when the test says so.
final class RawClient {

    static final String SERVER = "192.0.2.1";
    private static final Duration A_FEW_ROUNDS = Duration.ofMillis(10);

    private final InMemoryServers world;
    private final TransportSocket socket;

    RawClient(InMemoryServers world) throws IOException {
        this.world = world;
        socket = world.network().host("192.0.2.100")
                .connect(new InetSocketAddress(InetAddress.ofLiteral(SERVER), 6379), Optional.empty());
        world.runFor(A_FEW_ROUNDS);
    }

    /// Writes without letting the server run.
    void write(String text) throws IOException {
        socket.write(StandardCharsets.ISO_8859_1.encode(text));
    }

    void send(String text) throws IOException {
        write(text);
        world.runFor(A_FEW_ROUNDS);
    }

    /// Reads until the server is silent. Line ends become spaces, and the end of the connection becomes `EOF`.
    String read() throws IOException {
        StringBuilder text = new StringBuilder();
        ByteBuffer input = ByteBuffer.allocate(64 * 1024);
        int count;
        do {
            world.runFor(A_FEW_ROUNDS);
            count = socket.read(input.clear());
            text.append(StandardCharsets.ISO_8859_1.decode(input.flip()));
        } while (count > 0);
        return text.append(count < 0 ? "EOF" : "").toString().replace("\r\n", " ").strip();
    }

    String call(String requests) throws IOException {
        write(requests + "\n");
        return read();
    }
}
