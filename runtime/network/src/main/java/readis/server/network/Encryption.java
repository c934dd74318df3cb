package readis.server.network;

import java.util.function.Consumer;

/// Wraps sockets of the [Transport] in TLS. The result is again a [TransportSocket], so its owner needs no code for TLS.
public interface Encryption {

    /// Reads the certificates again if any link uses TLS.
    ///
    /// @throws IllegalArgumentException with the reason for CONFIG SET; the previous certificates stay in use
    void reload();

    /// Passes a client's connection to `handler` once its handshake has succeeded; otherwise closes it.
    void acceptClient(TransportSocket accepted, Consumer<TransportSocket> handler);

    /// The same for the cluster bus. It has no password, so a certificate is required whatever `tls-auth-clients` says.
    void acceptNode(TransportSocket accepted, Consumer<TransportSocket> handler);

    /// Wraps an outgoing connection. [TransportSocket#finishConnect] then includes the handshake.
    TransportSocket connect(TransportSocket connecting);
}
