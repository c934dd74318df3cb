package readis.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.security.Provider;
import java.time.Instant;
import java.util.List;
import org.bouncycastle.jce.provider.BouncyCastleProvider;
import org.bouncycastle.openssl.PKCS8Generator;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.openssl.jcajce.JcaPKCS8Generator;
import org.bouncycastle.openssl.jcajce.JceOpenSSLPKCS8EncryptorBuilder;
import org.bouncycastle.openssl.jcajce.JcePEMEncryptorBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The key formats, as Bouncy Castle writes them. `OpenSslKeysTest` has OpenSSL write them.
class KeyFormatsTest {

    private static final String PASSWORD = "größe";
    private static final Provider PROVIDER = new BouncyCastleProvider();
    private static final CertificateAuthority AUTHORITY = CertificateAuthority.create("root");
    private static final Identity IDENTITY = rsaIdentity();

    private Path certificate;
    private Path key;

    @BeforeEach
    void writeCertificate(@TempDir Path folder) throws IOException {
        certificate = folder.resolve("server.crt");
        key = folder.resolve("server.key");
        IDENTITY.writeChain(certificate);
    }

    @Test
    void aTraditionalKeyIsReadIfItMatches() throws IOException {
        try (JcaPEMWriter writer = new JcaPEMWriter(Files.newBufferedWriter(key))) {
            writer.writeObject(IDENTITY.key());
        }
        assertThat(key).content().startsWith("-----BEGIN RSA PRIVATE KEY");
        assertThat(Identity.read(certificate, key, "")).isEqualTo(IDENTITY);

        for (Identity other : List.of(rsaIdentity(), AUTHORITY.issue("elliptic"))) {
            other.writeChain(certificate);
            assertThatThrownBy(() -> Identity.read(certificate, key, "")).hasMessageContaining("does not match");
        }
    }

    @Test
    void anEncryptedTraditionalKeyNeedsItsPassword() throws IOException {
        try (JcaPEMWriter writer = new JcaPEMWriter(Files.newBufferedWriter(key))) {
            writer.writeObject(IDENTITY.key(),
                    new JcePEMEncryptorBuilder("AES-256-CBC").setProvider(PROVIDER).build(PASSWORD.toCharArray()));
        }

        assertNeedsThePassword();
    }

    @Test
    void anEncryptedPkcs8KeyNeedsItsPassword() throws IOException, OperatorCreationException {
        try (JcaPEMWriter writer = new JcaPEMWriter(Files.newBufferedWriter(key))) {
            writer.writeObject(new JcaPKCS8Generator(IDENTITY.key(),
                    new JceOpenSSLPKCS8EncryptorBuilder(PKCS8Generator.AES_256_CBC).setProvider(PROVIDER)
                            .setPRF(PKCS8Generator.PRF_HMACSHA256).setPassword(PASSWORD.toCharArray()).build()));
        }

        assertNeedsThePassword();
    }

    private void assertNeedsThePassword() throws IOException {
        assertThat(Identity.read(certificate, key, PASSWORD)).isEqualTo(IDENTITY);
        assertThatThrownBy(() -> Identity.read(certificate, key, "")).isInstanceOf(MissingPasswordException.class);
        assertThatThrownBy(() -> Identity.read(certificate, key, "wrong"))
                .hasMessage(key + ": wrong password for the private key");
    }

    /// A small key is quick to generate.
    private static Identity rsaIdentity() {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
            generator.initialize(512);
            return AUTHORITY.issue("server", generator.generateKeyPair(), Instant.now());
        } catch (GeneralSecurityException unsupported) {
            throw new IllegalStateException(unsupported);
        }
    }
}
