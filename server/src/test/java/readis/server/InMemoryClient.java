package readis.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import readis.protocol.ReplyText;
import readis.protocol.Request;
import readis.protocol.RespClient;
import readis.server.network.TransportSocket;
import readis.server.network.TransportSocket.Interest;

/// A further client of an [InMemoryServer], which may block or subscribe. The servers run while it waits for a reply.
public final class InMemoryClient {

    private final RespClient client;

    public InMemoryClient(TestWorld world, InMemoryServer server) throws IOException {
        this(dial(world, server, Integer.parseInt(server.inspector().setting("port"))));
    }

    public InMemoryClient(TransportSocket socket) throws IOException {
        while (!socket.finishConnect()) {
            ready(socket, Interest.WRITE);
        }
        client = new RespClient(buffer -> ready(socket, Interest.READ).read(buffer), bytes -> bytes.writeTo(socket));
    }

    public static TransportSocket dial(TestWorld world, InMemoryServer server, int port) throws IOException {
        return world.servers.network().host("192.0.2.201")
                .connect(new InetSocketAddress(InetAddress.ofLiteral(server.ip()), port), Optional.empty());
    }

    private static TransportSocket ready(TransportSocket socket, Interest interest) throws IOException {
        assertThat(socket.await(interest, 10_000)).as("whether the server answers").isTrue();
        return socket;
    }

    public void send(String line) throws IOException {
        client.send(List.of(Request.of(line.split(" "))));
    }

    public String receive() throws IOException {
        return ReplyText.of(client.receive());
    }

    public String ask(String line) throws IOException {
        send(line);
        return receive();
    }
}
