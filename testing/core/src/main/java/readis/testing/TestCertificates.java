package readis.testing;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import readis.tls.CertificateAuthority;
import readis.tls.Identity;

/// The PEM files of a test server with TLS, for clients that take no [SSLContext]. They last until the server is closed.
///
/// All test servers of a process share one generated CA, and one certificate for `localhost` and `127.0.0.1` that serves
/// both servers and clients.
///
/// @param keyFile the private key, as unencrypted PKCS#8
public record TestCertificates(Path caFile, Path certificateFile, Path keyFile) {

    /// Loaded on first use, so that tests without TLS need no Bouncy Castle.
    private static final class Generated {
        static final CertificateAuthority AUTHORITY = CertificateAuthority.create("Readis test CA");
        static final Identity IDENTITY = AUTHORITY.issue("localhost");
    }

    static TestCertificates in(Path folder) {
        return new TestCertificates(folder.resolve("ca.crt"), folder.resolve("redis.crt"), folder.resolve("redis.key"));
    }

    void write() throws IOException {
        if (TestCertificates.class.getResource("/org/bouncycastle/cert/X509v3CertificateBuilder.class") == null) {
            throw new IOException("tls() generates certificates: add the test dependency org.bouncycastle:bcpkix-jdk18on");
        }
        Generated.AUTHORITY.identity().writeChain(caFile);
        Generated.IDENTITY.write(certificateFile, keyFile);
    }

    SSLContext context() {
        return Generated.AUTHORITY.trust().context(Optional.of(Generated.IDENTITY));
    }
}
