package readis.server.network;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import readis.build.Await;
import readis.server.client.ClientConnection;

/// The event loop, on the operating system's sockets.
class EventLoopTest {

    private static final long TIMEOUT_MS = 30_000;

    private final NetworkedServer server = new NetworkedServer();
    private final NioTransport transport = new NioTransport();
    private final EventLoop loop = new EventLoop(transport);

    @AfterEach
    void close() throws IOException {
        transport.close();
    }

    @Test
    void aScheduledEventRunsOnceAndWithoutWaiting() throws IOException {
        List<String> events = new ArrayList<>();
        loop.schedule(() -> events.add("scheduled"));
        loop.await(TIMEOUT_MS);
        loop.serveReady();
        loop.serveReady();
        loop.await(1);
        loop.serveReady();
        transport.wakeup();
        loop.await(TIMEOUT_MS);
        loop.serveReady();
        assertThat(events).containsExactly("scheduled");
    }

    @Test
    void aUnixSocketIsNamedByItsPathAndRemovedAtTheEnd(@TempDir Path folder) throws IOException {
        server.set("bind", "");
        server.set("unixsocket", "s");
        ListeningSockets sockets = ListeningSockets.open(server.settings, folder, transport, server.encryption,
                server.connections);
        assertThat(sockets.kinds()).containsExactly("unix");
        try (SocketChannel _ = SocketChannel.open(UnixDomainSocketAddress.of(folder.resolve("s")))) {
            Await.await(() -> {
                loop.serveNested();
                return server.clients.count() == 1;
            });
            ClientConnection connection = server.clients.find(1).orElseThrow().connection();
            assertThat(List.of(connection.address(), connection.localAddress())).containsOnly("s:0");
            assertThat(connection.isUnixSocket()).isTrue();
            assertThat(connection.isTls()).isFalse();
        }
        sockets.close();
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void aBlockingCallerCanWaitForOneSocket() throws IOException {
        InetAddress loopback = InetAddress.ofLiteral("127.0.0.1");
        try (Transport.Acceptor acceptor = transport.listen(new InetSocketAddress(transport.resolve("127.0.0.1"), 0), 1);
                TransportSocket socket =
                        transport.connect(new InetSocketAddress(loopback, acceptor.port()), Optional.of(loopback))) {
            assertThat(socket.await(TransportSocket.Interest.WRITE, TIMEOUT_MS)).isTrue();
            assertThat(socket.finishConnect()).isTrue();
            assertThat(socket.write(ByteBuffer.allocate(3))).isEqualTo(3);
            assertThat(transport.descriptorLimit()).isPositive();
        }
    }
}
