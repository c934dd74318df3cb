package readis.server.network;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import readis.server.config.ServerSettings;
import readis.server.process.Log;

/// Opens the connections between servers, for replication, Sentinel, the cluster bus and MIGRATE. It resolves the host on
/// every attempt, and applies `bind-source-addr`, `tcp-keepalive`, `tls-replication` and `tls-cluster`.
///
/// Owned by the command thread.
public final class PeerNetwork {

    private static final Log LOG = Log.of(PeerNetwork.class);
    private static final int MAX_PORT = 65_535;

    private final EventLoop loop;
    private final Transport transport;
    private final ServerSettings settings;
    private final Encryption encryption;
    private final Set<String> warnings = new HashSet<>();

    public PeerNetwork(EventLoop loop, ServerSettings settings, Encryption encryption) {
        this.loop = loop;
        this.transport = loop.transport();
        this.settings = settings;
        this.encryption = encryption;
    }

    /// Starts to connect to a master, or for a sentinel; `listener` receives the result in a later round.
    ///
    /// @throws IOException when the address is invalid, unknown or unreachable
    public ServerConnection connect(String host, int port, ServerConnection.Listener listener) throws IOException {
        return connect(address(host, port), settings.tls().replication().value(), listener);
    }

    /// The same for the cluster bus.
    public ServerConnection connectBus(String host, int port, ServerConnection.Listener listener) throws IOException {
        return connect(address(host, port), settings.tls().cluster().value(), listener);
    }

    private ServerConnection connect(InetSocketAddress address, boolean isTls, ServerConnection.Listener listener)
            throws IOException {
        TransportSocket socket = keptAlive(connectFromSource(address));
        return new ServerConnection(isTls ? encryption.connect(socket) : socket, false, loop, listener);
    }

    /// As in Redis, the source address is best effort: if it cannot be used, the system picks one.
    private TransportSocket connectFromSource(InetSocketAddress address) throws IOException {
        String source = settings.sourceAddress().value();
        if (!source.isEmpty()) {
            try {
                return transport.connect(address, Optional.of(transport.resolve(source)));
            } catch (IOException unusable) {
                LOG.verbose("Connecting without bind-source-addr {}: {}", source, unusable.getMessage());
            }
        }
        return transport.connect(address, Optional.empty());
    }

    /// Starts to connect a socket that MIGRATE will [block on][TransportSocket#await], outside the event loop.
    public TransportSocket connectBlocking(String host, int port) throws IOException {
        TransportSocket socket = transport.connect(address(host, port), Optional.empty());
        return settings.tls().cluster().value() ? encryption.connect(socket) : socket;
    }

    private InetSocketAddress address(String host, int port) throws IOException {
        if (port < 0 || port > MAX_PORT) {
            throw new SocketException("Invalid port " + port);
        }
        return new InetSocketAddress(transport.resolve(host), port);
    }

    /// Warns, once, if peers are given an address on which this node does not listen; see [AnnouncedAddress].
    public void checkAnnounced(String configured, String localAddress) {
        new AnnouncedAddress(configured, localAddress).problem(settings.bind().value()).filter(warnings::add)
                .ifPresent(problem -> LOG.warning("{}", problem));
    }

    /// Listens on the `bind` addresses at `port`.
    public TcpListener listen(int port) throws IOException {
        return TcpListener.open(transport, settings.bind().value(), port, Math.toIntExact(settings.backlog().value()));
    }

    /// Starts passing the new connections of the cluster bus to `handler`; with TLS, after their handshake.
    public void acceptBus(TcpListener listener, Consumer<TransportSocket> handler) throws IOException {
        listener.accept(socket -> {
            if (settings.tls().cluster().value()) {
                encryption.acceptNode(socket, handler);
            } else {
                handler.accept(socket);
            }
        });
    }

    /// Serves a connection that another server has opened.
    public ServerConnection adopt(TransportSocket accepted, ServerConnection.Listener listener) throws IOException {
        return new ServerConnection(keptAlive(accepted), true, loop, listener);
    }

    private TransportSocket keptAlive(TransportSocket socket) {
        socket.keepAlive(Math.toIntExact(settings.keepAlive().value()));
        return socket;
    }

    /// Returns the current address of `host`, or empty if it has none.
    public Optional<InetAddress> resolve(String host) {
        try {
            return Optional.of(transport.resolve(host));
        } catch (UnknownHostException unknown) {
            return Optional.empty();
        }
    }
}
