package readis.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class IdentityTest {

    private final CertificateAuthority authority = CertificateAuthority.create("root");
    private final Identity identity = authority.intermediate("intermediate").issue("server");
    private Path certificate;
    private Path key;

    @BeforeEach
    void write(@TempDir Path folder) throws IOException {
        certificate = folder.resolve("server.crt");
        key = folder.resolve("server.key");
        identity.write(certificate, key);
    }

    @Test
    void usage() throws IOException {
        assertThat(Identity.read(certificate, key, "")).isEqualTo(identity);
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE"})
    void oneFileFromWindowsHoldsKeyAndChain(Charset encoding) throws IOException {
        String text = "\uFEFF" + Files.readString(key) + "Bag Attributes\n" + Files.readString(certificate);
        Files.writeString(key, text.strip().replace("\n", "\r\n"), encoding);

        assertThat(Identity.read(key, key, "")).isEqualTo(identity);
    }

    @Test
    void aWrongFileIsNamed() throws IOException {
        assertThatThrownBy(() -> Identity.read(key, key, "")).hasMessageStartingWith(key + ": contains no certificate");
        assertThatThrownBy(() -> Identity.read(certificate, certificate, ""))
                .hasMessageStartingWith(certificate + ": contains no private key");
        assertThatThrownBy(() -> Identity.read(key.getParent(), key, "")).hasMessageEndingWith("not a regular file");
        authority.issue("other").writeChain(certificate);
        assertThatThrownBy(() -> Identity.read(certificate, key, ""))
                .hasMessage(key + ": the private key does not match the first certificate in " + certificate);
        Files.writeString(key, Files.readString(key).substring(0, 60));
        assertThatThrownBy(() -> Identity.read(certificate, key, "")).hasMessageStartingWith(key + ": truncated");
    }

    @Test
    void aMissingIntermediateComesFromTheAuthorities() {
        Identity alone = new Identity(identity.chain().subList(0, 1), identity.key());

        assertThat(alone.completedFrom(identity.chain().reversed()).chain()).isEqualTo(identity.chain().subList(0, 2));
    }
}
