package readis.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLEngine;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TrustTest {

    private final Instant yesterday = Instant.now().minus(Duration.ofDays(1));
    private final CertificateAuthority authority = CertificateAuthority.create("root");

    @Test
    void usage() {
        assertThat(accepts(authority, authority.issue("client"))).isTrue();
        assertThat(accepts(authority, authority.intermediate("intermediate").issue("client"))).isTrue();
        assertThat(accepts(authority, CertificateAuthority.create("root").issue("client"))).isFalse();
    }

    @Test
    void nothingExpiredIsAccepted() {
        CertificateAuthority expired = CertificateAuthority.create("expired", yesterday);

        assertThat(accepts(authority, authority.issue("client", CertificateAuthority.newKeys(), yesterday))).isFalse();
        assertThat(accepts(expired, expired.issue("client"))).isFalse();
        assertThat(accepts(expired, expired.identity())).isFalse();
    }

    @Test
    void aDirectoryWithHashedNamesTrustsOnlyThose(@TempDir Path folder) throws IOException {
        assertThatThrownBy(() -> Trust.read(Optional.empty(), Optional.of(folder))).hasMessageContaining("no readable");
        authority.identity().write(folder.resolve("ca.crt"), folder.resolve("key.pem"));
        assertThat(Trust.read(Optional.empty(), Optional.of(folder))).isEqualTo(authority.trust());

        CertificateAuthority hashed = CertificateAuthority.create("hashed");
        hashed.identity().writeChain(folder.resolve("0123abcd.0"));
        assertThat(Trust.read(Optional.empty(), Optional.of(folder))).isEqualTo(hashed.trust());
    }

    @Test
    void aCorruptFileIsAnErrorIfItMayHoldTheRootOfAnIntermediate(@TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve("root.crt"), PemFile.Block.of("CERTIFICATE", new byte[] {0x30, 9}).text());
        CertificateAuthority other = CertificateAuthority.create("other");
        other.identity().writeChain(folder.resolve("other.crt"));
        assertThat(Trust.read(Optional.empty(), Optional.of(folder))).isEqualTo(other.trust());

        Identity intermediate = authority.intermediate("intermediate").identity();
        new Identity(intermediate.chain().subList(0, 1), intermediate.key()).writeChain(folder.resolve("team.crt"));
        assertThatThrownBy(() -> Trust.read(Optional.empty(), Optional.of(folder)))
                .hasMessageContaining("root.crt: a certificate is corrupt");
    }

    @Test
    void aRenewedCaIsFoundAmongItsNamesakes() throws CertificateException {
        CertificateAuthority expired = CertificateAuthority.create("root", yesterday);
        X509Certificate peer = authority.issue("client").chain().getFirst();
        List<X509Certificate> listed = List.of(expired.identity().chain().getFirst(),
                CertificateAuthority.create("root").identity().chain().getFirst(), authority.identity().chain().getFirst());

        assertThat(Chain.build(List.of(peer), listed)).containsExactly(peer, listed.getLast());
    }

    @Test
    void everyFormOfTheCheckRefusesAForeignChainUnlessItIsDisabled() {
        X509Certificate[] peer = CertificateAuthority.create("other").issue("peer").chain().toArray(X509Certificate[]::new);
        for (boolean isEnabled : List.of(true, false)) {
            ChainVerifier verifier = new ChainVerifier(authority.identity().chain(), SecurityLevel.DEFAULT, isEnabled);

            assertThat(Stream.of(catchThrowable(() -> verifier.checkClientTrusted(peer, "EC", (Socket) null)),
                    catchThrowable(() -> verifier.checkClientTrusted(peer, "EC", (SSLEngine) null)),
                    catchThrowable(() -> verifier.checkServerTrusted(peer, "EC", (Socket) null)),
                    catchThrowable(() -> verifier.checkServerTrusted(peer, "EC", (SSLEngine) null))))
                    .map(refusal -> refusal instanceof CertificateException).containsOnly(isEnabled);
        }
    }

    @Test
    void aFileThatIsMissingOrTooLargeIsNamed(@TempDir Path folder) throws IOException {
        Path file = folder.resolve("ca.crt");
        assertThatThrownBy(() -> PemFile.read(file)).hasMessage(file + ": No such file or directory");

        Files.write(file, new byte[(4 << 20) + 1]);
        assertThatThrownBy(() -> PemFile.read(file)).hasMessage(file + ": too large for a PEM file");
    }

    private static boolean accepts(CertificateAuthority trusted, Identity peer) {
        try {
            new ChainVerifier(trusted.identity().chain(), SecurityLevel.DEFAULT, true)
                    .checkClientTrusted(peer.chain().toArray(X509Certificate[]::new), "EC");
            return true;
        } catch (CertificateException refused) {
            return false;
        }
    }
}
