package readis.server.tls;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import readis.protocol.command.Subsystem;
import readis.server.config.ConfigurationException;
import readis.server.config.ServerSettings;
import readis.server.config.TlsSettings;
import readis.server.network.Encryption;
import readis.server.network.EventLoop;
import readis.server.network.TransportSocket;
import readis.server.process.Log;

/// A server's TLS: keeps the current [TlsConfiguration] and wraps sockets with it. A connection keeps the configuration that
/// it began with, so CONFIG SET disturbs none. A server without TLS loads none of the libraries.
///
/// Owned by the command thread; only [#current] may be called from others.
public final class ServerTls implements Encryption, Subsystem {

    private static final Log LOG = Log.of(ServerTls.class);
    private static final long MS_PER_SECOND = 1000;

    private final ServerSettings server;
    private final TlsSettings settings;
    private final Supplier<Path> folder;
    private final EventLoop loop;
    private final Handshakes handshakes;
    private final Deque<ByteBuffer> spareBuffers = new ArrayDeque<>();
    private volatile Optional<TlsConfiguration> current = Optional.empty();

    /// @param folder the base of relative paths
    /// @param clients the number of connected clients
    public ServerTls(ServerSettings server, Supplier<Path> folder, EventLoop loop, IntSupplier clients) {
        this.server = server;
        this.settings = server.tls();
        this.folder = folder;
        this.loop = loop;
        handshakes = new Handshakes(() -> server.maxClients().value() - clients.getAsInt());
    }

    /// Loads the certificates, once all settings have been read, and follows CONFIG SET from then on. Further calls change
    /// nothing.
    ///
    /// @throws ConfigurationException naming the wrong setting or file
    public void start() {
        try {
            if (current.isEmpty()) {
                load();
            }
        } catch (IllegalArgumentException wrong) {
            throw new ConfigurationException("Failed to configure TLS. " + wrong.getMessage());
        }
        settings.reloading().forEach(setting -> setting.onChange(_ -> reload()));
    }

    /// Only the log gives the reason, because it would let a client probe the server's files.
    @Override
    public void reload() {
        try {
            load();
        } catch (IllegalArgumentException wrong) {
            LOG.warning("{}", Handshakes.printable(wrong.getMessage()));
            throw new IllegalArgumentException("Unable to update TLS configuration. Check server logs.", wrong);
        }
    }

    private void load() {
        if (!settings.isEnabled() && !server.admin().useTls()) {
            return;
        }
        if (ServerTls.class.getResource("/tlschannel/TlsChannel.class") == null) {
            throw new IllegalArgumentException("TLS needs com.github.marianobarrios:tls-channel on the class path");
        }
        TlsConfiguration loaded = new TlsConfiguration(settings, folder.get());
        current = Optional.of(loaded);
        if (!settings.dhParameters().value().isEmpty()) {
            LOG.notice("tls-dh-params-file is ignored: {}", settings.dhParameters().whyWithoutEffect().orElseThrow());
        }
        try {
            loaded.identity().chain().getFirst().checkValidity();
        } catch (CertificateException invalid) {
            LOG.warning("The certificate in tls-cert-file has expired or is not valid yet ({})", invalid.getMessage());
        }
    }

    /// The configuration for new connections; empty if TLS has never been enabled.
    public Optional<TlsConfiguration> current() {
        return current;
    }

    @Override
    public void acceptClient(TransportSocket accepted, Consumer<TransportSocket> handler) {
        accept(accepted, settings.authClients().value(), handler);
    }

    @Override
    public void acceptNode(TransportSocket accepted, Consumer<TransportSocket> handler) {
        accept(accepted, "yes", handler);
    }

    private void accept(TransportSocket accepted, String authClients, Consumer<TransportSocket> handler) {
        accepted.keepAlive(Math.toIntExact(server.keepAlive().value()));
        handshakes.begin(wrap(accepted, current.orElseThrow().serverEngine(authClients)), handler);
    }

    @Override
    public TransportSocket connect(TransportSocket connecting) {
        return wrap(connecting, current.orElseThrow().clientEngine());
    }

    private TlsSocket wrap(TransportSocket socket, SSLEngine engine) {
        TlsStream stream = new TlsStream(socket, engine, current.orElseThrow().clientContext(), spareBuffers);
        return new TlsSocket(socket, stream, loop, reason -> handshakes.logFailure(socket, reason));
    }

    @Override
    public void tick() {
        handshakes.advance(MS_PER_SECOND / server.ticksPerSecond().value());
    }
}
