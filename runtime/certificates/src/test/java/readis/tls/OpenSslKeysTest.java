package readis.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("ci")
class OpenSslKeysTest {

    private static final String PASSWORD = "größe";

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "RSA PRIVATE KEY       | genrsa -traditional",
        "PRIVATE KEY           | genrsa",
        "RSA PRIVATE KEY       | genrsa -traditional -aes256 -passout file:secret",
        "RSA PRIVATE KEY       | genrsa -traditional -des3 -passout file:secret",
        "ENCRYPTED PRIVATE KEY | genrsa -aes256 -passout file:secret",
        "ENCRYPTED PRIVATE KEY | genpkey -algorithm EC -pkeyopt ec_paramgen_curve:P-384 -des3 -pass file:secret",
        "EC PRIVATE KEY        | ecparam -name prime256v1 -genkey",
        "PRIVATE KEY           | genpkey -algorithm ed25519"})
    void theKeysThatOpenSslWritesAreRead(String label, String command, @TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve("secret"), PASSWORD);
        OpenSsl.run(folder, command + " -out key");
        OpenSsl.run(folder, "req -x509 -key key -passin file:secret -subj /CN=test -out certificate");
        Path key = folder.resolve("key");
        Path certificate = folder.resolve("certificate");
        Files.writeString(key, Files.readString(key).replace("\n", "\r\n"));

        assertThat(key).content().contains("BEGIN " + label);
        assertThat(Identity.read(certificate, key, PASSWORD)).hasToString("CN=test");
        if (command.contains("secret")) {
            assertThatThrownBy(() -> Identity.read(certificate, key, "")).isInstanceOf(MissingPasswordException.class);
            assertThatThrownBy(() -> Identity.read(certificate, key, "wrong"))
                    .hasMessage(key + ": wrong password for the private key");
        }
    }
}
