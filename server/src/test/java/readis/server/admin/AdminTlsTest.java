package readis.server.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import readis.protocol.Request;
import readis.tls.LocalCertificates;

/// The admin pages over HTTPS.
class AdminTlsTest {

    @TempDir
    private Path folder;

    private static AdminHarness start(LocalCertificates files) {
        return new AdminHarness("--admin-tls", "yes", "--tls-cert-file", files.certificateFile().toString(),
                "--tls-key-file", files.keyFile().toString());
    }

    private static int health(AdminHarness pages, LocalCertificates trusted) throws IOException, InterruptedException {
        SSLContext anonymous = trusted.authority().trust().context(Optional.empty());
        try (HttpClient client = HttpClient.newBuilder().sslContext(anonymous).build()) {
            URI address = URI.create("https://127.0.0.1:" + pages.port() + "/health");
            return client.send(HttpRequest.newBuilder(address).build(), HttpResponse.BodyHandlers.discarding()).statusCode();
        }
    }

    @Test
    void plainTextAndAStalledHandshakeAffectOnlyTheirConnection() throws Exception {
        LocalCertificates files = LocalCertificates.generate(folder);
        try (AdminHarness pages = start(files);
                Socket stalled = new Socket(InetAddress.getLoopbackAddress(), pages.port())) {
            stalled.getOutputStream().write(new byte[] {22, 3, 3});
            assertThatThrownBy(() -> pages.get("/health")).isInstanceOf(UncheckedIOException.class);
            assertThat(health(pages, files)).isEqualTo(200);
        }
    }

    @Test
    void configSetRotatesTheCertificate() throws Exception {
        LocalCertificates old = LocalCertificates.generate(folder.resolve("old"));
        LocalCertificates next = LocalCertificates.generate(folder.resolve("next"));
        try (AdminHarness pages = start(old)) {
            assertThat(health(pages, old)).isEqualTo(200);
            pages.call(Request.of("CONFIG", "SET", "tls-cert-file", next.certificateFile().toString(),
                    "tls-key-file", next.keyFile().toString()));
            assertThat(health(pages, next)).isEqualTo(200);
            assertThatThrownBy(() -> health(pages, old)).isInstanceOf(IOException.class);
        }
    }

    @Test
    void aMissingCertificateIsNamedAtStartUp() {
        assertThatThrownBy(() -> new AdminHarness("--admin-tls", "yes").close()).hasMessageContaining("tls-cert-file");
    }
}
