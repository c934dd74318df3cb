package readis.server.network;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import readis.persistence.FileFailure;
import readis.server.config.ServerSettings;

/// The sockets on which clients connect: TCP for `bind` and `port`, and a Unix socket for `unixsocket`.
///
/// The sockets follow CONFIG SET (Redis: `changeListener`), and a change that cannot be applied is rejected (law SRV-12).
/// Existing connections stay open.
///
/// Owned by the command thread.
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

    /// Listens on the configured addresses and follows later changes. Port 0 picks a free port and stores it in the setting.
    ///
    /// @param folder the base of a relative `unixsocket` path
    /// @throws IOException when an address cannot be bound, or there is none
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

    /// Applies the current `bind` and `port`.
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

    /// For a new port, opens the new sockets before closing the old ones. On the same port they could conflict, so the old
    /// ones are closed first; if opening then fails, the rollback of the setting reopens them.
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

    /// The TCP port; 0 if there is none.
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
