package readis.server.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import readis.server.network.TransportSocket;
import readis.server.process.Log;
import readis.tls.CertificateAuthority;

/// Which certificates a server loads, and what it says of wrong ones.
class TlsConfigurationTest {

    private final List<String> log = new ArrayList<>();

    @TempDir
    private Path folder;

    @Test
    void anOutgoingLinkPresentsTheClientCertificate() throws IOException {
        CertificateAuthority.create("other").issue("foreign").write(folder.resolve("crt"), folder.resolve("key"));
        TlsHost host = new TlsHost("--tls-client-cert-file", file("crt"), "--tls-client-key-file", file("key"));
        TransportSocket link = host.tls.connect(host.connectPlain());

        capture(() -> {
            try {
                host.shakeHands(link);
            } catch (IOException refused) {
                link.close();
            }
        });

        assertThat(host.accepted).isEmpty();
        assertThat(log).anyMatch(line -> line.contains("no trusted CA has signed 'CN=other'"));
    }

    @Test
    void anOutgoingLinkObeysTheProtocolsToo() throws IOException {
        assertThat(new TlsHost("--tls-protocols", "TLSv1.2").tls.current().orElseThrow().clientEngine()
                .getEnabledProtocols()).containsExactly("TLSv1.2");
    }

    @Test
    void aWeakKeyNeedsALowerSecurityLevel() throws IOException, GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
        generator.initialize(1024);
        TlsHost.FILES.authority().issue("weak", generator.generateKeyPair(), Instant.now().plusSeconds(3600))
                .write(folder.resolve("crt"), folder.resolve("key"));
        assertThatThrownBy(() -> new TlsHost("--tls-cert-file", file("crt"), "--tls-key-file", file("key")))
                .hasMessageContaining("has a key that is too small");

        TlsHost host = new TlsHost("--tls-cert-file", file("crt"), "--tls-key-file", file("key"),
                "--tls-ciphers", "DEFAULT@SECLEVEL=1", "--tls-protocols", "TLSv1.2");
        host.connect();

        assertThat(host.accepted).hasSize(1);
    }

    @Test
    void anEncryptedKeyNamesTheSettingForItsPassword() throws IOException {
        Files.writeString(folder.resolve("key"),
                Files.readString(TlsHost.FILES.keyFile()).replace("PRIVATE KEY", "ENCRYPTED PRIVATE KEY"));

        assertThatThrownBy(() -> new TlsHost("--tls-key-file", file("key"))).hasMessageEndingWith("Set tls-key-file-pass");
    }

    @ParameterizedTest
    @CsvSource({"no, no, true", "yes, no, false", "no, yes, false"})
    void aCaIsNeededOnlyIfAPeerIsVerified(String cluster, String replication, boolean starts) {
        assertThat(catchThrowable(() -> new TlsHost("--tls-ca-cert-file", "", "--tls-auth-clients", "no",
                "--tls-cluster", cluster, "--tls-replication", replication)) == null).isEqualTo(starts);
    }

    @Test
    void noFileIsReadUntilALinkOrTheAdminPagesUseTls() throws IOException {
        assertThat(new TlsHost("--tls-port", "0").tls.current()).isEmpty();
        assertThat(new TlsHost("--tls-port", "0", "--admin-port", "1", "--admin-tls", "yes", "--tls-ca-cert-file", "")
                .tls.current()).isPresent();
    }

    @Test
    void anExpiredCertificateAndAFailedReloadAreLogged() throws IOException {
        TlsHost.FILES.authority().issue("old", CertificateAuthority.newKeys(), Instant.EPOCH)
                .write(folder.resolve("crt"), folder.resolve("key"));
        TlsHost host = new TlsHost("--tls-cert-file", file("crt"), "--tls-key-file", file("key"));
        capture(host.tls::reload);
        assertThat(log).singleElement().asString().contains("has expired");

        Files.delete(folder.resolve("key"));
        capture(() -> assertThatThrownBy(host.tls::reload).hasMessageEndingWith("Check server logs."));
        assertThat(log).last().asString().contains("No such file");
    }

    private String file(String name) {
        return folder.resolve(name).toString();
    }

    private void capture(Runnable work) {
        Log.capture((text, values) -> log.add(text + Arrays.toString(values)), work);
    }
}
