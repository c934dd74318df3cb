package readis.server.network;

import java.io.IOException;
import java.util.function.Consumer;
import readis.protocol.command.Directive;
import readis.server.config.ServerSettings;

/// The listener for one port setting, `port` or `tls-port`, on the `bind` addresses (Redis: `changeListener`).
///
/// Owned by the command thread.
final class ClientPort {

    private final String kind;
    private final Directive<Long> setting;
    private final ServerSettings settings;
    private final Transport transport;
    private final Consumer<TransportSocket> acceptor;
    private TcpListener listener = TcpListener.NONE;

    /// @param kind `tcp` or `tls`, for messages
    ClientPort(String kind, Directive<Long> setting, ServerSettings settings, Transport transport,
            Consumer<TransportSocket> acceptor) {
        this.kind = kind;
        this.setting = setting;
        this.settings = settings;
        this.transport = transport;
        this.acceptor = acceptor;
    }

    /// Starts to listen. Port 0 picks a free port and stores it in the setting.
    void open() throws IOException {
        try {
            TcpListener opened = TcpListener.open(transport, settings.bind().value(), wanted(),
                    Math.toIntExact(settings.backlog().value()));
            opened.accept(acceptor);
            listener = opened;
            setting.take(String.valueOf(opened.port()));
        } catch (IOException taken) {
            throw new PortUnavailableException(wanted(), kind, taken);
        }
    }

    /// Applies the current settings; here port 0 means none.
    ///
    /// For a new port, opens the new sockets before closing the old ones. On the same port they could conflict, so the old
    /// ones are closed first; if opening then fails, the rollback of the setting reopens them.
    void follow() throws IOException {
        if (listener.isAt(settings.bind().value(), wanted())) {
            return;
        }
        if (wanted() == 0 || wanted() == port()) {
            close();
        }
        if (wanted() != 0) {
            TcpListener old = listener;
            open();
            old.close();
        }
    }

    /// Closes the listener if its port is about to pass to `other`.
    void yieldTo(ClientPort other) throws IOException {
        if (port() != wanted() && port() == other.wanted()) {
            close();
        }
    }

    private int wanted() {
        return Math.toIntExact(setting.value());
    }

    /// 0 if there is none.
    int port() {
        return listener.port();
    }

    boolean isListening() {
        return !listener.sockets().isEmpty();
    }

    void close() throws IOException {
        TcpListener old = listener;
        listener = TcpListener.NONE;
        old.close();
    }
}
