package readis.server.network;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import readis.persistence.FileFailure;
import readis.server.config.ServerSettings;

/// All sockets that the server listens on: the [TcpListener] of `bind` and `port`, and the [UnixListener] of `unixsocket`.
///
/// When a setting changes, the sockets change with it (Redis: `changeListener`), and when they cannot, the change is
/// refused (law SRV-12). Clients that are connected stay connected.
///
/// Owned by the event loop's thread.
public final class ListeningSockets {

    private final ServerSettings settings;
    private final Transport transport;
    private final Consumer<TransportSocket> acceptor;
    private TcpListener tcp = TcpListener.NONE;
    private Optional<Transport.Acceptor> unix = Optional.empty();

    private ListeningSockets(ServerSettings settings, Transport transport, Consumer<TransportSocket> acceptor) {
        this.settings = settings;
        this.transport = transport;
        this.acceptor = acceptor;
    }

    /// Listens where `settings` say, and follows them from now on. Port 0 lets the system choose one, which then is the
    /// setting.
    ///
    /// @param folder where relative paths begin
    /// @param connections accept the clients
    /// @throws IOException when an address cannot be had, or when there is none
    public static ListeningSockets open(ServerSettings settings, Path folder, Transport transport,
            ClientConnections connections) throws IOException {
        ListeningSockets sockets = new ListeningSockets(settings, transport, connections::accept);
        try {
            sockets.use(sockets.wanted());
            settings.port().take(String.valueOf(sockets.port()));
            if (!settings.unixSocket().value().isEmpty()) {
                sockets.listenAt(folder.resolve(settings.unixSocket().value()));
            }
            if (!sockets.areOnNetwork() && sockets.unix.isEmpty()) {
                throw new IOException("Configured to not listen anywhere");
            }
        } catch (IOException taken) {
            sockets.close();
            throw taken;
        }
        settings.bind().onChange(_ -> sockets.follow("Failed to bind to specified addresses."));
        settings.port().onChange(_ -> sockets.follow("Unable to listen on this port. Check server logs."));
        return sockets;
    }

    /// Listens where the settings want it now.
    private void follow(String refusal) {
        String addresses = settings.bind().value();
        int port = Math.toIntExact(settings.port().value());
        try {
            if (port == 0) {
                tcp.close();
                tcp = TcpListener.NONE;
            } else if (!tcp.isAt(addresses, port)) {
                move(port);
            }
        } catch (IOException taken) {
            throw new IllegalArgumentException(refusal, taken);
        }
    }

    /// At another port, the new sockets are opened before the old ones are closed. At the same port they could be in each
    /// other's way, so there the old ones are closed first; if it fails, the setting goes back, and opens them again.
    private void move(int port) throws IOException {
        TcpListener old = tcp;
        if (port == old.port()) {
            tcp = TcpListener.NONE;
            old.close();
            use(wanted());
        } else {
            use(wanted());
            old.close();
        }
    }

    private TcpListener wanted() throws IOException {
        int port = Math.toIntExact(settings.port().value());
        try {
            return TcpListener.open(transport, settings.bind().value(), port, backlog());
        } catch (IOException taken) {
            throw new IOException("Failed listening on port %d (tcp): %s".formatted(port, taken.getMessage()), taken);
        }
    }

    private void use(TcpListener opened) throws IOException {
        opened.accept(acceptor);
        tcp = opened;
    }

    private void listenAt(Path path) throws IOException {
        try {
            Transport.Acceptor opened = transport.listen(path, settings.unixSocketMode().value(), backlog());
            unix = Optional.of(opened);
            opened.accept(acceptor);
        } catch (IOException refused) {
            throw new IOException("Failed opening Unix socket %s: %s".formatted(path, FileFailure.reason(refused)),
                    refused);
        }
    }

    private int backlog() {
        return Math.toIntExact(settings.backlog().value());
    }

    /// The port that is listened on; 0 when none is.
    public int port() {
        return tcp.port();
    }

    /// Whether clients can connect over TCP.
    public boolean areOnNetwork() {
        return !tcp.sockets().isEmpty();
    }

    public void close() throws IOException {
        tcp.close();
        if (unix.isPresent()) {
            unix.get().close();
        }
    }
}
