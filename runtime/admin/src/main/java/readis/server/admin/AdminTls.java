package readis.server.admin;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsParameters;
import java.security.SecureRandom;
import java.util.function.Supplier;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLContextSpi;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLServerSocketFactory;
import javax.net.ssl.SSLSessionContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;
import readis.server.tls.TlsConfiguration;

/// HTTPS with the server's current certificate, protocols and ciphers. Callers authenticate with the token, so no client
/// certificate is requested.
final class AdminTls extends HttpsConfigurator {

    private final Supplier<TlsConfiguration> current;

    AdminTls(Supplier<TlsConfiguration> current) {
        super(new SSLContext(new CurrentContext(() -> current.get().serverContext()), null, "TLS") { });
        this.current = current;
    }

    @Override
    public void configure(HttpsParameters connection) {
        connection.setSSLParameters(current.get().serverParameters("no"));
    }

    /// The JDK's server keeps one context for its lifetime. This one delegates, so that CONFIG SET can rotate certificates.
    private static final class CurrentContext extends SSLContextSpi {

        private final Supplier<SSLContext> context;

        CurrentContext(Supplier<SSLContext> context) {
            this.context = context;
        }

        @Override
        protected void engineInit(KeyManager[] keys, TrustManager[] trust, SecureRandom random) {
            throw new UnsupportedOperationException("initialized by the tls-* settings");
        }

        @Override
        protected SSLEngine engineCreateSSLEngine() {
            return context.get().createSSLEngine();
        }

        @Override
        protected SSLEngine engineCreateSSLEngine(String host, int port) {
            return context.get().createSSLEngine(host, port);
        }

        @Override
        protected SSLSocketFactory engineGetSocketFactory() {
            return context.get().getSocketFactory();
        }

        @Override
        protected SSLServerSocketFactory engineGetServerSocketFactory() {
            return context.get().getServerSocketFactory();
        }

        @Override
        protected SSLSessionContext engineGetServerSessionContext() {
            return context.get().getServerSessionContext();
        }

        @Override
        protected SSLSessionContext engineGetClientSessionContext() {
            return context.get().getClientSessionContext();
        }
    }
}
