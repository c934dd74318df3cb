package readis.server.tls;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import readis.server.config.Configuration;
import readis.server.config.ConfigurationLine;
import readis.server.config.ServerSettings;
import readis.server.network.EventLoop;
import readis.server.network.InMemoryNetwork;
import readis.server.network.InMemorySocket;
import readis.server.network.TransportSocket;
import readis.server.network.TransportSocket.Interest;
import readis.tls.LocalCertificates;

/// A [ServerTls] on an in-memory network, which connects to its own port.
final class TlsHost {

    private static final String IP = "192.0.2.1";
    static final InetSocketAddress ADDRESS = new InetSocketAddress(InetAddress.ofLiteral(IP), 6379);
    static final InetSocketAddress BUS = new InetSocketAddress(InetAddress.ofLiteral(IP), 16379);
    static final LocalCertificates FILES = generate();

    final InMemoryNetwork network = new InMemoryNetwork(() -> { });
    final List<TransportSocket> accepted = new ArrayList<>();
    final ServerTls tls;
    int clients;
    private final InMemoryNetwork.Host host = network.host(IP);
    private final EventLoop loop = new EventLoop(host);

    TlsHost(String... directives) throws IOException {
        ServerSettings settings = ServerSettings.defaults();
        new Configuration(settings.directives()).load(ConfigurationLine.ofArguments(Stream.of(List.of("--tls-port", "6379"),
                FILES.serverArguments(), List.of(directives)).flatMap(List::stream).toList()));
        tls = new ServerTls(settings, () -> Path.of(""), loop, () -> clients);
        tls.start();
        loop.transport().listen(ADDRESS, 0).accept(socket -> tls.acceptClient(socket, this::admit));
        loop.transport().listen(BUS, 0).accept(socket -> tls.acceptNode(socket, this::admit));
    }

    private void admit(TransportSocket established) {
        established.watch(new Interest(false, false));
        accepted.add(established);
    }

    private static LocalCertificates generate() {
        try {
            Path folder = Files.createTempDirectory("tls");
            LocalCertificates files = LocalCertificates.generate(folder);
            Stream.of(folder, files.caFile(), files.certificateFile(), files.keyFile())
                    .forEach(path -> path.toFile().deleteOnExit());
            return files;
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    TransportSocket connectPlain() throws IOException {
        return loop.transport().connect(ADDRESS, Optional.empty());
    }

    /// Returns one end of an established connection; the other is the last of [#accepted].
    TransportSocket connect() throws IOException {
        return encrypt(connectPlain());
    }

    /// Begins a connection with another identity than the server's.
    TransportSocket connectAs(SSLContext peer, InetSocketAddress port) throws IOException {
        TransportSocket plain = loop.transport().connect(port, Optional.empty());
        SSLEngine engine = peer.createSSLEngine();
        engine.setUseClientMode(true);
        return new TlsSocket(plain, new TlsStream(plain, engine, peer, new ArrayDeque<>()), loop, _ -> { });
    }

    TransportSocket encrypt(TransportSocket plain) throws IOException {
        TransportSocket socket = tls.connect(plain);
        shakeHands(socket);
        assertThat(socket.finishConnect()).isTrue();
        return socket;
    }

    void shakeHands(TransportSocket socket) throws IOException {
        for (int flight = 0; flight < 3; flight++) {
            socket.finishConnect();
            rounds(2);
        }
    }

    /// The keepalive time of each open socket.
    List<Integer> keepAliveSeconds() {
        return host.openSockets().stream().map(InMemorySocket::keepAliveSeconds).toList();
    }

    void rounds(int count) throws IOException {
        for (int i = 0; i < count; i++) {
            loop.await(0);
            loop.serveReady();
        }
    }
}
