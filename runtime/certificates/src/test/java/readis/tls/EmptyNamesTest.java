package readis.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Security;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A certificate with an empty subject, which the JDK's own parser refuses.
class EmptyNamesTest {

    private X509Certificate unnamed;

    @BeforeEach
    void readSample(@TempDir Path folder) throws IOException {
        try (ZipFile samples = new ZipFile("src/test/resources/certificate-chains.zip");
                InputStream content = samples.getInputStream(samples.getEntry("peer: ca > leaf /"))) {
            unnamed = PemFile.read(Files.write(folder.resolve("peer"), content.readAllBytes())).certificates().getFirst();
        }
    }

    @Test
    void itsSessionsAreNotResumed() {
        CertificateAuthority authority = CertificateAuthority.create("root");
        Identity named = authority.issue("server");

        assertThat(authority.trust().allowsResumption(named)).isTrue();
        assertThat(authority.trust().allowsResumption(new Identity(List.of(unnamed), named.key()))).isFalse();
        assertThat(new Trust.Authorities(List.of(unnamed)).allowsResumption(named)).isFalse();
    }

    @Test
    void handshakesCanReadItOnlyOnceAProgramHasAskedForThat() throws CertificateException, ReflectiveOperationException {
        assertThatThrownBy(this::parseAsInAHandshake).isInstanceOf(CertificateException.class);

        Properties before = (Properties) System.getProperties().clone();
        try {
            LenientHandshakes.enableInThisJvm();

            assertThat(System.getProperty("jdk.tls.server.disableExtensions")).startsWith("server_name,");
            assertThat(System.getProperty("jdk.tls.maxCertificateChainLength")).isEqualTo("32");
            assertThat(parseAsInAHandshake()).isEqualTo(unnamed);
        } finally {
            System.setProperties(before);
            disableLenientHandshakes();
        }
    }

    private X509Certificate parseAsInAHandshake() throws CertificateException {
        assertThat(new Trust.Insecure().context(Optional.empty()).getProtocol()).isEqualTo("TLS");
        return (X509Certificate) CertificateFactory.getInstance("X.509")
                .generateCertificate(new ByteArrayInputStream(unnamed.getEncoded()));
    }

    /// No program needs this, but the other tests share the JVM.
    private static void disableLenientHandshakes() throws ReflectiveOperationException {
        Field isWanted = LenientHandshakes.class.getDeclaredField("isWanted");
        isWanted.setAccessible(true);
        isWanted.set(null, false);
        Security.removeProvider("Readis");
    }
}
