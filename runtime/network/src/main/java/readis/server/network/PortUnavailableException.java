package readis.server.network;

import java.io.IOException;

/// The server cannot listen for clients on a port, usually because another program does.
public final class PortUnavailableException extends IOException {

    private final int port;

    /// @param kind `tcp` or `tls`
    PortUnavailableException(int port, String kind, IOException cause) {
        super("Failed listening on port %s (%s): %s".formatted(port, kind, cause.getMessage()), cause);
        this.port = port;
    }

    public int port() {
        return port;
    }
}
