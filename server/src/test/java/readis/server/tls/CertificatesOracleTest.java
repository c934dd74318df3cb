package readis.server.tls;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import readis.build.Processes;
import readis.protocol.Reply;
import readis.server.ServerProcess;
import readis.server.ServerProcess.Kind;
import readis.server.nodes.FreePorts;
import readis.tls.LocalCertificates;

/// Readis and Redis accept the same certificates. The peer that presents them is a second Redis, and MIGRATE makes the
/// connections.
@Tag("ci")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class CertificatesOracleTest {

    private static final String CHAINS = "../runtime/certificates/src/test/resources/certificate-chains";

    private final Map<String, String> samples = new TreeMap<>();
    private LocalCertificates files;
    private ServerProcess redis;
    private ServerProcess readis;
    private ServerProcess peer;

    @BeforeAll
    void start(@TempDir Path folder) throws IOException {
        files = LocalCertificates.generate(folder);
        String[] arguments = Stream.concat(files.serverArguments().stream(), Stream.of("--tls-cluster", "yes"))
                .toArray(String[]::new);
        redis = new ServerProcess(Kind.REDIS, folder, arguments);
        peer = new ServerProcess(Kind.REDIS, folder, arguments);
        readis = new ServerProcess(Kind.READIS, folder, arguments);
    }

    @AfterAll
    void stop() {
        Stream.of(redis, peer, readis).filter(server -> server != null).forEach(ServerProcess::close);
    }

    @AfterAll
    void storeSamples() throws IOException {
        if (Boolean.getBoolean("regenerate")) {
            try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(Path.of(CHAINS + ".zip")))) {
                for (Map.Entry<String, String> sample : samples.entrySet()) {
                    zip.putNextEntry(new ZipEntry(sample.getKey()));
                    zip.write(sample.getValue().getBytes(StandardCharsets.US_ASCII));
                }
            }
        }
    }

    @ParameterizedTest(name = "{1}")
    @CsvFileSource(files = CHAINS + ".txt", delimiter = '|')
    void aPeerIsAcceptedInTheListedRoles(String roles, String description, String cause, @TempDir Path folder)
            throws IOException {
        OpenSslChain chain = OpenSslChain.create(folder, description);
        present(chain, "DEFAULT:" + Stream.of(description.split(" ", -1)).filter(word -> word.startsWith("@SECLEVEL"))
                .findFirst().orElse("@SECLEVEL=2"));
        samples.put("ca: " + description, Files.readString(chain.caFile()));
        samples.put("peer: " + description, Files.readString(chain.identityFile()).split("-----BEGIN PRIVATE", -1)[0]);

        List<String> expected = List.of(roles.split("/", -1));
        assertThat(acceptedRoles(redis)).as("Redis").isEqualTo(expected.getFirst());
        assertThat(acceptedRoles(readis)).as(readis::log).isEqualTo(expected.getLast());
    }

    /// The difference `tls-certificates`.
    @ParameterizedTest
    @ValueSource(strings = {"ca > leaf subjectAltName=critical,URI:cache", "leaf subjectAltName=critical,URI:cache",
        "ca rsa:2048 > leaf -sha3-256"})
    void theJdkCannotUseEveryCertificate(String description, @TempDir Path folder) throws IOException {
        present(OpenSslChain.create(folder, description), "DEFAULT");

        assertThat(List.of(acceptedRoles(redis), acceptedRoles(readis))).containsExactly("both", "none");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            true  | leaf / subjectAltName=critical,DNS:cache
            true  | ca > leaf / subjectAltName=DNS:cache
            true  | ca rsa:2048 -sha1
            true  | ca > leaf rsa-pss
            true  | ca > leaf ed25519
            false | ca > leaf rsa:1024
            """)
    void theSameCertificatesCanBeServed(boolean isUsable, String description, @TempDir Path folder) throws IOException {
        OpenSslChain chain = OpenSslChain.create(folder, description);
        for (ServerProcess server : List.of(redis, readis)) {
            reset(server);
            assertThat(server.call(serving(chain.identityFile(), chain.identityFile(), chain.caFile(), "DEFAULT"))
                    .equals(Reply.OK)).as(server::log).isEqualTo(isUsable);
            if (isUsable) {
                assertThat(ping(server, chain.identityFile(), chain.identityFile(), "-noservername")).contains("+PONG");
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"shop_cache_1", "cache.example.com.", "-cache", "::1"})
    void theServerNameIsIgnored(String name) throws IOException {
        for (ServerProcess server : List.of(redis, readis)) {
            reset(server);
            assertThat(ping(server, files.certificateFile(), files.keyFile(), "-servername=" + name)).contains("+PONG");
        }
    }

    /// The CA file also gets an unrelated CA, so that it is never empty.
    private void present(OpenSslChain chain, String ciphers) throws IOException {
        Files.writeString(chain.caFile(), Files.readString(files.caFile()), StandardOpenOption.APPEND);
        assertThat(peer.call(serving(chain.identityFile(), chain.identityFile(), files.caFile(), "DEFAULT:@SECLEVEL=0")))
                .isEqualTo(Reply.OK);
        for (ServerProcess server : List.of(redis, readis)) {
            assertThat(server.call(serving(files.certificateFile(), files.keyFile(), chain.caFile(), ciphers)))
                    .as(server::log).isEqualTo(Reply.OK);
        }
    }

    private void reset(ServerProcess server) {
        assertThat(server.call(serving(files.certificateFile(), files.keyFile(), files.caFile(), "DEFAULT")))
                .isEqualTo(Reply.OK);
    }

    private static String serving(Path certificate, Path key, Path authorities, String ciphers) {
        return "CONFIG SET tls-cert-file '%s' tls-key-file '%s' tls-ca-cert-file '%s' tls-ciphers %s"
                .formatted(certificate, key, authorities, ciphers);
    }

    private String acceptedRoles(ServerProcess judge) {
        boolean asServer = connects(judge, peer);
        return connects(peer, judge) ? (asServer ? "both" : "client") : (asServer ? "server" : "none");
    }

    private boolean connects(ServerProcess client, ServerProcess server) {
        client.call("SET k v");
        return client.call("MIGRATE 127.0.0.1 " + newPort(server) + " k 0 9000 REPLACE").equals(Reply.OK);
    }

    /// MIGRATE would reuse its connection to an earlier port.
    private int newPort(ServerProcess server) {
        int port = FreePorts.next();
        assertThat(server.call("CONFIG SET tls-port " + port)).isEqualTo(Reply.OK);
        return port;
    }

    private String ping(ServerProcess server, Path certificate, Path key, String option) throws IOException {
        Process client = Processes.start(new ProcessBuilder(OpenSslChain.program(), "s_client", "-quiet", option, "-cert",
                certificate.toString(), "-key", key.toString(), "127.0.0.1:" + newPort(server)).redirectErrorStream(true));
        try (Writer input = client.outputWriter()) {
            input.write("PING\r\nQUIT\r\n");
        }
        return new String(client.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
}
