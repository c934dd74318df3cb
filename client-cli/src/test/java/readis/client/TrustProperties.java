package readis.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.math.BigInteger;
import java.net.InetAddress;
import java.nio.file.Files;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.SSLServerSocket;
import javax.security.auth.x500.X500Principal;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.lifecycle.AfterProperty;
import net.jqwik.api.lifecycle.BeforeProperty;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import readis.client.LoopbackServer.Run;
import readis.laws.Law;
import readis.tls.CertificateAuthority;
import readis.tls.Identity;

/// Which TLS servers get a request. The test replaces the JDK's public CAs with one of its own.
class TrustProperties {

    private static final String TRUST_STORE = "javax.net.ssl.trustStore";
    private static final CertificateAuthority PUBLIC_CA = CertificateAuthority.create("public");
    private static final CertificateAuthority PRIVATE_CA = CertificateAuthority.create("private");

    /// Who issued the server's certificate, and whether it names the host.
    enum Certificate { PUBLIC, PUBLIC_WITHOUT_THE_HOST, PRIVATE_WITHOUT_THE_HOST }

    /// @param caFile the value of `SSL_CERT_FILE`
    record Setup(String options, String caFile, Set<Certificate> trusted) {
    }

    private TestFolder folder;
    private Optional<String> previousTrustStore;

    @BeforeProperty
    void installTheAuthorities() throws IOException, GeneralSecurityException {
        folder = new TestFolder();
        PUBLIC_CA.identity().writeChain(folder.file("public.crt"));
        PRIVATE_CA.identity().writeChain(folder.file("private.crt"));
        folder.write("both.crt", folder.read("private.crt") + folder.read("public.crt"));
        PRIVATE_CA.issue("client").write(folder.file("client.crt"), folder.file("client.key"));
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, null);
        store.setCertificateEntry("public", PUBLIC_CA.identity().chain().getFirst());
        try (OutputStream file = Files.newOutputStream(folder.file("store"))) {
            store.store(file, new char[0]);
        }
        previousTrustStore = Optional.ofNullable(System.setProperty(TRUST_STORE, folder.file("store").toString()));
    }

    @AfterProperty
    void restoreTheAuthorities() throws IOException {
        System.clearProperty(TRUST_STORE);
        previousTrustStore.ifPresent(file -> System.setProperty(TRUST_STORE, file));
        folder.close();
    }

    @Property
    @Law("CLI-21")
    void onlyATrustedServerGetsARequest(@ForAll("setups") Setup setup, @ForAll Certificate certificate) throws Exception {
        List<String> arguments = Inputs.words("--cert client.crt --key client.key " + setup.options()).stream()
                .map(this::inTheFolder).toList();
        try (LoopbackServer server = serverWith(certificate)) {
            Run run = server.runClient(Map.of("SSL_CERT_FILE", inTheFolder(setup.caFile())), "", arguments);
            assertThat(run.requests()).as(run.err()).hasSize(setup.trusted().contains(certificate) ? 1 : 0);
        }
    }

    private String inTheFolder(String word) {
        return word.equals(".") || word.matches(".*[.](crt|key)") ? folder.file(word).toString() : word;
    }

    private static LoopbackServer serverWith(Certificate certificate) throws Exception {
        Identity identity = switch (certificate) {
            case PUBLIC -> PUBLIC_CA.issue("localhost");
            case PUBLIC_WITHOUT_THE_HOST -> issueForAnotherHost(PUBLIC_CA.identity());
            case PRIVATE_WITHOUT_THE_HOST -> issueForAnotherHost(PRIVATE_CA.identity());
        };
        SSLServerSocket listener = (SSLServerSocket) PRIVATE_CA.trust().context(Optional.of(identity))
                .getServerSocketFactory().createServerSocket(0, 0, InetAddress.getLoopbackAddress());
        listener.setNeedClientAuth(true);
        return new LoopbackServer(listener, LoopbackServer::acceptAll);
    }

    /// [CertificateAuthority] would add the loopback addresses to the names.
    private static Identity issueForAnotherHost(Identity authority) throws Exception {
        X509Certificate issuer = authority.chain().getFirst();
        KeyPair keys = CertificateAuthority.newKeys();
        X509CertificateHolder signed = new JcaX509v3CertificateBuilder(issuer, BigInteger.ONE, issuer.getNotBefore(),
                issuer.getNotAfter(), new X500Principal("CN=other.test"), keys.getPublic())
                .build(new JcaContentSignerBuilder(issuer.getSigAlgName()).build(authority.key()));
        return new Identity(List.of(new JcaX509CertificateConverter().getCertificate(signed)), keys.getPrivate());
    }

    @Provide
    Arbitrary<Setup> setups() {
        return Arbitraries.of(
                new Setup("-u rediss://127.0.0.1 PING", "", Set.of(Certificate.PUBLIC)),
                new Setup("--tls PING", "both.crt", Set.of(Certificate.PUBLIC)),
                new Setup("--tls PING", "private.crt", Set.of(Certificate.PUBLIC, Certificate.PRIVATE_WITHOUT_THE_HOST)),
                new Setup("--tls --cacert private.crt PING", "public.crt", Set.of(Certificate.PRIVATE_WITHOUT_THE_HOST)),
                new Setup("--tls --cacertdir . PING", "", Set.of(Certificate.values())),
                new Setup("--tls --insecure --scan", "", Set.of(Certificate.values())));
    }
}
